// One side of the picture: a network, and in large figures how many of its nodes have the message.
import { ask } from '../base/backend.js';
import { element } from '../base/dom.js';
import { amount } from '../base/words.js';
import { catalog } from '../catalog.js';
import { placeInWorld, placeOnEarth } from '../picture/geo.js';
import { circle, rings } from '../picture/rings.js';
import { isComplete, isDense, packetMarks, selectMarks } from '../picture/selection.js';
import { View } from '../picture/view.js';
import { JudgedRecording } from '../run/judged.js';
import { Recording } from '../run/recording.js';
import { Diagram } from '../sequence/diagram.js';
import { Caption } from './caption.js';
import { Spread } from './spread.js';

const maps = new Map(); // by network: two sides often have the same one, and so has the next run
const regular = ['grid', 'torus', 'tree', 'line', 'circular', 'star', 'smallworld'];
const maxOnCircle = 100; // nodes
const maxOnMap = 500; // nodes of a graph that is not regular

export class Side {
  color = ''; // that tells it from the other side
  /** @type {{figure: string, text: string, hidesRun: boolean} | undefined} a task, in place of the usual caption */
  prompt;

  constructor(data) {
    this.data = data;
    this.recording = data.judged ? new JudgedRecording(data) : new Recording(data);
    const topology = data.topology ?? catalog.topologyNames[data.kind] ?? data.kind;
    this.about = `${topology}, ${amount(data.ids.length, 'node')}, seed ${data.seed}`;
    const canvas = element('canvas', { role: 'img', tabIndex: 0 });
    this.texts = new Caption(this, canvas);
    this.caption = this.texts.box;
    this.box = element('figure', {}, canvas, this.texts.alternative, this.caption);
    this.view = new View(canvas, this.recording);
    this.diagram = new Diagram(this);
    this.spread = new Spread(this.recording);
    this.all = this.spread.timeTo(100);
    this.resized = new ResizeObserver(() => {
      const { offsetLeft, offsetTop, offsetWidth, offsetHeight } = this.caption;
      this.view.reserved = { width: offsetLeft + offsetWidth, height: offsetTop + offsetHeight };
      this.view.resize();
    });
    this.resized.observe(this.box);
    this.resized.observe(this.caption);
  }

  // usualLayout is a map on the Earth, and for a graph that is regular, or small and sparse.
  get usualLayout() {
    const { recording, data: { kind, coordinates } } = this;
    if (coordinates || regular.includes(kind)) {
      return 'map';
    }
    if (isComplete(recording) || recording.members) {
      return recording.n <= maxOnCircle ? 'map' : 'rings';
    }
    return recording.n <= maxOnMap && !isDense(recording) ? 'map' : 'rings';
  }

  /**
   * chooseMarks decides what the picture has beside the nodes and the first copies.
   * @param {boolean} isDetailed
   * @param {string} [lessonText]
   * @returns {void}
   */
  chooseMarks(isDetailed, lessonText) {
    const isByArrival = this.layout === 'rings';
    this.view.setMarks(selectMarks(this.recording, { isDetailed, isByArrival, lessonText }));
  }

  /** @returns {number} when the picture changes for the last time, or a little later */
  get quietFrom() {
    const { recording, view: { marks } } = this;
    const hasLaterMarks = packetMarks.some((mark) => marks.has(mark)) || marks.has('spreading') && recording.states ||
      marks.has('eager') && recording.overlay || recording.members;
    if (hasLaterMarks && !recording.estimates) {
      return Infinity;
    }
    const moves = recording.estimates?.moveTimes.length > 0 || recording.deliveries.at.at(-1) > 0;
    return moves ? 1.05 * recording.lastChange : 0;
  }

  // place puts the nodes where they were before, or else where the layout wants them.
  async place(layout, places) {
    this.layout = layout;
    this.places = places ?? (layout === 'map' ? await mapOf(this.data) : rings(this.recording));
    this.view.place(this.places, layout);
  }

  // time writes a moment: rounds where the run has them, and in a judged run as its reasons and faults do. An exact
  // time has milliseconds also after the first second.
  time(t, isExact = false) {
    const { round, judged, decimals } = this.recording;
    if (round) {
      return `round ${Math.floor(t / round)}`;
    }
    return judged ? `${(t / 1e6).toFixed(decimals)}s` : timeText(t, isExact ? 3 : 2);
  }

  draw(t) {
    this.t = t;
    this.now = this.spread.at(t);
    this.view.draw(this.prompt?.hidesRun ? -1 : t);
    this.texts.draw(t);
    this.diagram.draw();
  }

  remove() {
    this.resized.disconnect();
    this.box.remove();
    this.diagram.remove();
  }
}

const timeText = (t, decimals) => t < 1e6 ? `${(t / 1e3).toFixed(1)} ms` : `${(t / 1e6).toFixed(decimals)} s`;

/**
 * mapOf puts the nodes at their coordinates, on a circle if each knows all others, or else where gossip plot does.
 * That it asks the server, and makes a part of the data: a saved page needs it.
 * @param {object} data a recording as the server sends it
 * @returns {Promise<import('../picture/view.js').Places>}
 */
export async function mapOf(data) {
  const { kind, seed, groups, ids, edges, coordinates, members } = data;
  if (coordinates) {
    return data.in_cities ? placeInWorld(coordinates) : placeOnEarth(coordinates, edges ?? []);
  }
  if (members?.full_view && ids.length <= maxOnCircle) {
    return circle(ids.length);
  }
  const network = { kind, seed, groups, ids, edges };
  if (members && kind === 'line') {
    network.kind = 'circular'; // on a line all links would lie on each other
  }
  const key = JSON.stringify(network);
  if (!data.map && !maps.has(key)) {
    maps.set(key, ask('/map', network));
    maps.get(key).catch(() => maps.delete(key)); // to ask again
  }
  return data.map ??= await maps.get(key);
}
