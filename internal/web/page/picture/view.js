// The picture of a recording at any time: draw(t) paints it on a canvas, toSVG(t) writes the same as a file.
// CSS gives the canvas its size. All lengths are in CSS pixels.
import { maxHues, messageColor, themes } from '../base/colors.js';
import { countUntil } from '../base/search.js';
import { SVGContext } from '../base/svg.js';
import { nodeText } from '../base/words.js';
import { kinds, range } from '../run/recording.js';
import { paintAudience } from './byzantine.js';
import { Camera } from './camera.js';
import { paintEarth } from './geo.js';
import { paintFormerNodes, paintPeerLinks, paintPointedPath } from './inspection.js';
import { paintNames, placeNames } from './labels.js';
import { paintBrokenLinks, paintLinks, paintOwnLinks, paintPath, paintTree } from './links.js';
import { paintDrops, paintLossLabels, paintMarks } from './marks.js';
import { paintArrivals, paintEstimates, paintHalos, paintPauses, paintSpreaders, paintWaitingNodes } from './nodes.js';
import { paintOpinions, paintSuspicions } from './opinions.js';
import { overlayVersion, paintFocusedLinks, paintRepairs } from './overlay.js';
import { paintPackets, visiblePackets } from './packets.js';
import { paintAreaLabels, paintAreas, paintGroups } from './partitions.js';
import { maxLabeled, Placement } from './placement.js';
import { paintProbes } from './probes.js';
import { paintNumbers, paintRings } from './tags.js';

/** @typedef {CanvasRenderingContext2D | SVGContext} Context */

/**
 * Places are the positions of a layout, about 10,000 apart on the longer side, with y downward.
 * @typedef {object} Places
 * @property {ArrayLike<number>} x
 * @property {ArrayLike<number>} y
 * @property {'rings' | 'circle'} [shape] each side of a partition gets that shape too
 * @property {import('./geo.js').Projection} [projection] if they are on a map of the Earth
 * @property {import('./partitions.js').Box} [world] the edges of that map, if it shows the whole world
 */

const minLabelRadius = 6.5; // of a node whose number can be read

export class View {
  theme = 'dark';
  late = 1; // how long after a message was sent the colors for times end, in µs
  chosen = -1; // a node
  /** @type {number[]} the peers that the chosen node of a running network reports */
  peers = [];
  /** @type {number[]} the nodes that the text of a lesson points at, or that are on pointedPath */
  pointed = [];
  /** @type {number[]} the IDs on the path that the user points at; the picture may lack some of them */
  pointedPath = [];
  /** @type {number[]} the nodes that a student has picked for the task of a lesson */
  picked = [];
  /** @type {Set<import('./selection.js').Mark>} the optional marks that the picture has */
  marks = new Set();
  hasLabels = false; // all nodes have their numbers or their estimates
  reserved = { width: 0, height: 0 }; // the upper left corner, which stays free; call resize after a change
  /** @type {(node: number) => void} is called with the node that somebody clicks, or -1 */
  onchoose = () => {};
  time = 0; // of the last picture
  /** @type {import('./labels.js').PlacedName[]} */
  names = [];
  /** @type {import('./partitions.js').Arrangement['areas']} of the sides of a partition */
  areas = [];
  apart = 0; // how far these have separated, from 0 to 1
  /** @type {import('./geo.js').Projection | undefined} */
  projection;
  /** @type {{middle: number, width: number} | undefined} on a map of the world, its x and the length of 360° */
  world;
  /** @type {{width: number, height: number} | undefined} the size of a torus, whose outer links wrap around */
  torus;
  #moment; // that the nodes are arranged for

  constructor(canvas, recording) {
    Object.assign(this, { canvas, several: recording.finals.length > 1 });
    this.recording = recording;
    this.context = canvas.getContext('2d', { alpha: false });
    this.links = new Layer((c) => {
      paintLinks(c, this);
      paintEarth(c, this);
      paintAreas(c, this);
      paintGroups(c, this);
    }, paintTree, () => [recording.members?.linkChanges, overlayVersion(recording, this.time)].join());
    this.nodes = new Layer((c) => {
      // The many links across a partition would hide its sides.
      c.globalAlpha = this.apart > 0 ? Math.min(0.8, 12 / recording.brokenLinks(this.time).length ** 0.75) : 1;
      paintBrokenLinks(c, this);
      c.globalAlpha = 1;
      paintWaitingNodes(c, this);
    }, paintArrivals);
    this.camera = new Camera(canvas, {
      moved: () => this.#redraw(),
      clicked: (x, y) => this.onchoose(this.#nodeAt(x, y)),
      focus: () => this.chosen < 0 ? this.camera.middle : { x: this.x[this.chosen], y: this.y[this.chosen] },
    });
    canvas.addEventListener('pointermove', ({ offsetX, offsetY }) => {
      const node = this.x ? this.#nodeAt(offsetX, offsetY) : -1;
      canvas.title = node < 0 ? '' : `Node ${nodeText(recording, node)}`;
      canvas.classList.toggle('over-node', node >= 0);
    });
  }

  /**
   * @param {Places} places
   * @param {string} layout 'rings' or 'map'
   * @returns {void}
   */
  place(places, layout) {
    this.placement = new Placement(this.recording, places);
    this.wraps = layout === 'map' && this.recording.kind === 'torus' && !this.recording.members;
    this.#fit();
  }

  /**
   * @param {Set<import('./selection.js').Mark>} marks
   * @returns {void}
   */
  setMarks(marks) {
    this.marks = marks;
    this.#moment = undefined; // invalidates the cached layers
  }

  /**
   * @param {number} node
   * @returns {number} its radius, which is larger than the usual one if it is a hub
   */
  radiusOf(node) {
    return this.radius * (this.placement.sizes?.[node] ?? 1);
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

  /** @returns {void} */
  #fit() {
    if (this.placement && this.width && this.height) {
      this.placement.fit(this, this.reserved);
      this.camera.middle = this.placement.middle;
      this.#redraw();
    }
  }

  /** @returns {void} */
  #redraw() {
    this.#moment = undefined;
    this.canvas.classList.toggle('zoomed', this.camera.zoom > 1);
    this.draw(this.time);
  }

  /**
   * arrange puts the nodes where they are at the current time, as the camera sees them.
   * @returns {void}
   */
  #arrange() {
    const { placement, camera, camera: { zoom } } = this;
    const moment = placement.momentAt(this.time);
    if (this.#moment && ['before', 'now', 'progress'].every((name) => moment[name] === this.#moment[name])) {
      return;
    }
    this.#moment = moment;
    const { x, y, radius, areas, apart } = placement.arrange(moment, zoom);
    const seenX = (value) => camera.middle.x + camera.x + value * zoom;
    const seenY = (value) => camera.middle.y + camera.y + value * zoom;
    this.x = x.map(seenX);
    this.y = y.map(seenY);
    this.radius = placement.radiusAt(radius, zoom);
    this.apart = apart;
    this.areas = areas.map(({ left, top, width, height, count }) =>
      ({ left: seenX(left), top: seenY(top), width: width * zoom, height: height * zoom, count }));
    const { projection, extent } = placement;
    this.projection = projection && {
      x: seenX(projection.x), y: seenY(projection.y), east: projection.east * zoom, north: projection.north * zoom,
    };
    const isWhole = apart === 0;
    this.world = placement.world && isWhole ? { middle: seenX(0), width: 360 * this.projection.east } : undefined;
    this.torus = this.wraps && isWhole ? { width: extent.width * zoom, height: extent.height * zoom } : undefined;

    const isInView = (/** @type {number} */ right, /** @type {number} */ node) =>
      right > 0 && right < this.width && this.y[node] > 0 && this.y[node] < this.height;
    const isReadable = this.radius >= minLabelRadius * (placement.world ? 2 : 1); // on a map, the names matter more
    this.hasLabels = isReadable && this.x.filter(isInView).length <= maxLabeled;
    this.names = moment.progress === 1 ? placeNames(this) : [];
    this.links.key = this.nodes.key = null;
  }

  #nodeAt(x, y) {
    const distances = Array.from(this.x, (nodeX, i) => Math.hypot(nodeX - x, this.y[i] - y) - this.radiusOf(i));
    const nearest = Math.min(...distances);
    return nearest < Math.max(16 - this.radius, this.radius * 0.5) ? distances.indexOf(nearest) : -1;
  }

  // deliveriesAfter leaves out the first ones, and those to nodes that lost the message again.
  deliveriesAfter(first) {
    const { deliveries: { message }, lostAt } = this.recording;
    return range(first, this.count).filter((i) => message[i] >= this.oldest && this.time < lostAt[i]);
  }

  // signalColor is the message's color if there are several, else the other one.
  signalColor(message, color) {
    const { messages } = this.recording;
    return messages[message]?.color?.[this.theme] ?? (messages.length > 1 ? messageColor(message, this.theme) : color);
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
    if (this.placement?.whole && this.width && this.height) {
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
    this.#arrange();
    const sent = this.recording.messages.filter((message) => message.at <= this.time).length;
    this.oldest = this.several ? Math.max(0, sent - maxHues) : 0;
    this.count = countUntil(this.recording.deliveries.at, this.time);
    const { members, judged } = this.recording;
    members?.go(this.time);
    paintLayer(this.links);
    paintFocusedLinks(c, this);
    paintOwnLinks(c, this);
    paintPeerLinks(c, this);
    paintFormerNodes(c, this);
    if (members) {
      paintSuspicions(c, this);
      paintProbes(c, this);
    }

    // Packets pass below nodes. But small nodes would hide first copies, and broken links the losses of a judged run.
    const { kind } = this.recording.packets;
    const isOnTop = (i) => kind[i] === kinds.first && this.radius < minLabelRadius ||
      kind[i] === kinds.lost && Boolean(judged);
    const packets = Map.groupBy(visiblePackets(this), isOnTop);
    paintPackets(c, this, packets.get(false) ?? []);

    paintSpreaders(c, this);
    paintLayer(this.nodes);
    paintEstimates(c, this);
    paintAudience(c, this);
    paintRepairs(c, this);
    if (members) {
      paintOpinions(c, this);
    }
    paintPackets(c, this, packets.get(true) ?? []);
    paintHalos(c, this);

    paintPath(c, this);
    paintPointedPath(c, this);
    paintRings(c, this);
    paintPauses(c, this);
    if (judged) { // the path and the ring of the selected node would hide these
      paintDrops(c, this);
      paintMarks(c, this);
    }

    paintNames(c, this);
    paintNumbers(c, this);
    paintAreaLabels(c, this);
    if (judged) {
      paintLossLabels(c, this);
    }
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
