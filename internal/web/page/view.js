// The picture of a recording at any time: draw(t) paints it on a canvas, toSVG(t) writes the same as a file.
// CSS gives the canvas its size. All lengths are in CSS pixels.
import { paintAudience } from './byzantine.js';
import { Camera } from './camera.js';
import { maxHues, messageColor, themes } from './colors.js';
import { paintBrokenLinks, paintLinks, paintPackets, paintPath, paintTree, paintView } from './links.js';
import { paintDrops, paintMarks } from './marks.js';
import { nodeText, paintNames, placeNames } from './names.js';
import { paintArrivals, paintHalos, paintSuspicions, paintWaitingNodes } from './nodes.js';
import { overlayVersion, paintOverlay } from './overlay.js';
import { paintOpinions, paintProbes } from './probes.js';
import { countUntil, kinds, range } from './recording.js';
import { makeRoom } from './spacing.js';
import { SVGContext } from './svg.js';

export class View {
  theme = 'dark';
  late = 1; // how long after a message was sent the colors for times end, in µs
  chosen = -1; // a node
  reserved = { width: 0, height: 0 }; // the upper left corner, which stays free; call resize after a change
  onchoose = () => {}; // is called with the node that somebody clicks, or -1
  time = 0; // of the last picture
  /** @type {import('./names.js').PlacedName[]} */
  names = [];

  constructor(canvas, recording) {
    Object.assign(this, { canvas, recording, several: recording.finals.length > 1 });
    this.context = canvas.getContext('2d', { alpha: false });
    this.links = new Layer(paintLinks, paintTree,
      () => [recording.members?.linkChanges, overlayVersion(recording, this.time)].join());
    this.nodes = new Layer((c) => {
      paintBrokenLinks(c, this);
      paintWaitingNodes(c, this);
    }, paintArrivals);
    this.camera = new Camera(canvas, () => this.#fit(), (x, y) => this.onchoose(this.#nodeAt(x, y)));
    canvas.addEventListener('pointermove', ({ offsetX, offsetY }) => {
      const node = recording.names && this.x ? this.#nodeAt(offsetX, offsetY) : -1;
      canvas.title = node < 0 ? '' : `Node ${nodeText(recording, node)}`;
    });
  }

  // place takes positions as POST /map and rings return them. The layout is 'rings' or 'map'.
  place({ x, y }, layout) {
    this.places = { x: Float64Array.from(x), y: Float64Array.from(y) };
    this.wraps = layout === 'map' && this.recording.kind === 'torus' && !this.recording.members;
    this.gap = makeRoom(this.places.x, this.places.y);
    this.#fit();
  }

  resize() {
    this.width = this.canvas.clientWidth;
    this.height = this.canvas.clientHeight;
    const scale = this.recording.n > 3000 ? 1 : devicePixelRatio; // more pixels would take too long
    for (const { canvas, context } of [this, this.links, this.nodes]) {
      canvas.width = this.width * scale;
      canvas.height = this.height * scale;
      context.scale(scale, scale);
    }
    this.#fit();
  }

  // The network fills the room beside the reserved corner or below it, whichever is larger for it.
  #fit() {
    const { places, camera, reserved } = this;
    if (!places || !this.width || !this.height) {
      return;
    }
    const [left, right] = [Math.min(...places.x), Math.max(...places.x)];
    const [top, bottom] = [Math.min(...places.y), Math.max(...places.y)];
    const margin = Math.min(this.width, this.height) * Math.min(1 / 12, 0.01 + this.gap / 12000);
    const scaleIn = (width, height) => Math.max(0.001,
      Math.min(1, (width - 2 * margin) / (right - left), (height - 2 * margin) / (bottom - top)));
    const beside = scaleIn(this.width - reserved.width, this.height);
    const below = scaleIn(this.width, this.height - reserved.height);
    const corner = beside >= below ? { x: reserved.width, y: 0 } : { x: 0, y: reserved.height };
    const scale = Math.max(beside, below) * camera.zoom;
    camera.middle = { x: (this.width + corner.x) / 2, y: (this.height + corner.y) / 2 };
    this.x = places.x.map((x) => camera.middle.x + camera.x + (x - (left + right) / 2) * scale);
    this.y = places.y.map((y) => camera.middle.y + camera.y + (y - (top + bottom) / 2) * scale);
    this.longestLink = this.wraps ? 0.6 * Math.min(right - left, bottom - top) * scale : Infinity;
    this.radius = Math.min(0.53 * margin, 0.41 * this.gap * scale / camera.zoom) * camera.zoom ** 0.7;
    this.radius *= this.recording.names ? 0.72 : 1; // leaves space for the names
    this.names = placeNames(this);
    this.links.key = this.nodes.key = null;
    this.draw(this.time);
  }

  #nodeAt(x, y) {
    const distances = Array.from(this.x, (nodeX, i) => Math.hypot(nodeX - x, this.y[i] - y));
    const nearest = Math.min(...distances);
    return nearest < Math.max(12, this.radius * 1.5) ? distances.indexOf(nearest) : -1;
  }

  // deliveriesAfter leaves out the first ones, and those to nodes that lost the message again.
  deliveriesAfter(first) {
    const { deliveries: { message }, lostAt } = this.recording;
    return range(first, this.count).filter((i) => message[i] >= this.oldest && this.time < lostAt[i]);
  }

  // signalColor is the message's color if there are several, else the other one.
  signalColor(message, color) {
    return this.recording.messages.length > 1 ? messageColor(message, this.theme) : color;
  }

  // colorOf says when a node got the message, or which one.
  colorOf(delivery) {
    const { deliveries: { at, message }, messages } = this.recording;
    const { ramp } = themes[this.theme];
    const part = (at[delivery] - messages[message[delivery]].at) / this.late;
    return this.signalColor(message[delivery], ramp[Math.floor(part * ramp.length)] ?? ramp.at(-1));
  }

  draw(t) {
    this.time = t;
    if (this.x && this.width && this.height) {
      this.#paint(this.context, (layer) => {
        layer.update(this);
        this.context.drawImage(layer.canvas, 0, 0, this.width, this.height);
      });
    }
  }

  toSVG(t) {
    this.time = t;
    const c = new SVGContext(this.width, this.height);
    this.#paint(c, (layer) => {
      layer.start(c, this);
      layer.add(c, this, this.deliveriesAfter(0));
    });
    return c.toString();
  }

  // What comes later lies on top. Of many messages only the last ones are shown, since there are few colors.
  #paint(c, paintLayer) {
    const sent = this.recording.messages.filter((message) => message.at <= this.time).length;
    this.oldest = this.several ? Math.max(0, sent - maxHues) : 0;
    this.count = countUntil(this.recording.deliveries.at, this.time);
    const { members, judged } = this.recording;
    members?.go(this.time);
    paintLayer(this.links);
    if (members) {
      paintView(c, this);
      paintSuspicions(c, this);
      paintProbes(c, this);
    }
    // These bring nothing new, and must not hide nodes.
    paintPackets(c, this, [kinds.control, kinds.duplicate, ...judged ? [] : [kinds.lost]]);
    paintLayer(this.nodes);
    if (judged) {
      paintPackets(c, this, [kinds.lost]); // broken links would hide them
      paintDrops(c, this);
    }
    paintAudience(c, this);
    paintOverlay(c, this);
    if (members) {
      paintOpinions(c, this);
    }
    paintPackets(c, this, [kinds.first]);
    paintHalos(c, this);
    paintPath(c, this);
    if (judged) {
      paintMarks(c, this); // the path and the ring of the selected node would hide them
    }
    paintNames(c, this);
  }
}

// Layer is a picture that only grows while time goes on. start paints what is there before the first
// delivery, and add paints deliveries. It begins anew when version returns something else.
class Layer {
  canvas = new OffscreenCanvas(1, 1);
  context = this.canvas.getContext('2d');

  constructor(start, add, version = () => '') {
    Object.assign(this, { start, add, version });
  }

  // update adds what is new. After a fault, or back in time, the old picture is wrong.
  update(view) {
    const key = [view.theme, view.oldest, countUntil(view.recording.turns, view.time), this.version()].join();
    if (key !== this.key || view.count < this.count) {
      this.context.clearRect(0, 0, view.width, view.height);
      this.start(this.context, view);
      this.count = 0;
    }
    if (view.count > this.count) {
      this.add(this.context, view, view.deliveriesAfter(this.count));
    }
    Object.assign(this, { key, count: view.count });
  }
}
