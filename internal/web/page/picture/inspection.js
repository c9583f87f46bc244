// @ts-check
// What only the picture of a running network has: the links to the peers of the selected node, the path that the user
// points at, and the nodes that can no longer report their events.
import { themes } from '../base/colors.js';
import { range } from '../run/recording.js';
import { placeOnLink } from './curves.js';
import { hasTree, strokeLinks } from './links.js';
import { disc, fill, paintLabels, stroke } from './nodes.js';
import { paintTag } from './tags.js';

/** @typedef {import('./view.js').Context} Context */
/** @typedef {import('./links.js').View} View */

/**
 * Stop is a node of a path. Its index is -1 if the picture lacks it.
 * @typedef {{id: number, index: number, x: number, y: number}} Stop
 */

const peerOpacity = 0.45;
const tagSize = 12; // of its font
const placesTried = 24; // for a node that the picture lacks
const goldenAngle = 2.4; // steps of this angle spread points evenly on a spiral

/**
 * paintPeerLinks highlights the links of the selected node. It belongs below the packets and the nodes.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintPeerLinks(c, view) {
  const { chosen, peers, radius, theme } = view;
  if (chosen < 0 || peers.length === 0) {
    return;
  }

  const width = Math.max(2, radius * Math.min(0.5, 4 / peers.length)); // many wide links would merge
  c.globalAlpha = peerOpacity;
  strokeLinks(c, view, peers.map((peer) => [chosen, peer]), themes[theme].cursor, width);
  c.globalAlpha = 1;
}

/**
 * paintFormerNodes paints the removed nodes of a replay, with their links. It also paints the links over
 * which these and the crashed nodes got the message, which the tree of the first copies leaves out.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintFormerNodes(c, view) {
  const { recording, recording: { removed, lostAt, edges, packets, deliveries: { node, from, at } } } = view;
  if (!recording.traces && removed.length === 0) {
    return;
  }

  if (removed.length > 0 && view.marks.has('links')) {
    const used = packets.from.map((sender, i) => [sender, packets.to[i]]);
    const standing = recording.members ? [] : range(0, edges.length / 2).map((i) => edges.slice(2 * i, 2 * i + 2));
    const links = [...used, ...standing].filter((ends) => ends.some((end) => removed.includes(end)));
    const distinct = new Map(links.map((ends) => [String(ends.toSorted()), ends])); // two dashed lines look solid
    c.setLineDash([4, 4]);
    strokeLinks(c, view, [...distinct.values()], themes[view.theme].waitingOutline, 1);
    c.setLineDash([]);
  }

  const atFormerNodes = range(0, view.count).filter((i) => from[i] >= 0 && lostAt[i] === at[i]);
  for (const i of hasTree(recording) ? atFormerNodes : []) {
    strokeLinks(c, view, [[from[i], node[i]]], view.colorOf(i), Math.max(1.3, view.radius / 5));
  }

  removed.forEach((i) => paintOutline(c, view, { x: view.x[i], y: view.y[i] }));
  paintLabels(c, view, removed, themes[view.theme].waitingText);
}

/**
 * paintOutline paints a removed node as a dashed circle.
 * @param {Context} c
 * @param {View} view
 * @param {{x: number, y: number}} center
 * @returns {void}
 */
function paintOutline(c, { radius, theme }, { x, y }) {
  const { background, waitingText } = themes[theme];
  const trace = () => disc(c, x, y, 0.9 * radius);
  fill(c, background, trace);
  c.setLineDash([radius / 4, radius / 5]);
  stroke(c, waitingText, Math.max(1, radius / 12), trace);
  c.setLineDash([]);
}

/**
 * paintPointedPath paints the path that the user points at, with an arrow for each hop.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintPointedPath(c, view) {
  const { pointer, name } = themes[view.theme];
  const stops = stopsOf(view);
  const width = Math.max(2.5, view.radius * 0.26);
  for (const [i, to] of stops.slice(1).entries()) {
    const placeAt = courseOf(view, stops[i], to);
    if (stops[i].index >= 0 && to.index >= 0) {
      strokeLinks(c, view, [[stops[i].index, to.index]], pointer, width);
    } else {
      stroke(c, pointer, width, () => {
        c.moveTo(...placeAt(0));
        c.lineTo(...placeAt(1));
      });
    }
    fill(c, pointer, () => traceArrowhead(c, placeAt(0.6), placeAt(0.62), 2.2 * width));
  }

  for (const stop of stops.filter(({ index }) => index < 0)) {
    paintOutline(c, view, stop);
    paintTag(c, `${stop.id}, removed`, stop.x, stop.y + view.radius + tagSize, tagSize, name, false);
  }
}

/**
 * @param {View} view
 * @param {Stop} from
 * @param {Stop} to
 * @returns {(progress: number) => [number, number]} the places on their link, from the rim of one to that of the other
 */
function courseOf(view, from, to) {
  if (from.index >= 0 && to.index >= 0) {
    return (progress) => placeOnLink(view, from.index, to.index, progress);
  }

  const rim = Math.min(0.4, 0.8 * view.radius / Math.hypot(to.x - from.x, to.y - from.y));
  return (progress) => {
    const along = rim + progress * (1 - 2 * rim);
    return [from.x + along * (to.x - from.x), from.y + along * (to.y - from.y)];
  };
}

/**
 * @param {Context} c
 * @param {number[]} place x and y of its middle
 * @param {number[]} ahead x and y of a point in its direction
 * @param {number} size
 * @returns {void}
 */
function traceArrowhead(c, [x, y], [aheadX, aheadY], size) {
  const direction = Math.atan2(aheadY - y, aheadX - x);
  /** @type {(turn: number) => [number, number]} */
  const corner = (turn) => [x + size * Math.cos(direction + turn), y + size * Math.sin(direction + turn)];
  c.moveTo(...corner(0));
  c.lineTo(...corner(0.75 * Math.PI));
  c.lineTo(...corner(-0.75 * Math.PI));
}

/**
 * stopsOf places the nodes of the pointed path. One that the picture lacks gets a free place between its neighbors.
 * @param {View} view
 * @returns {Stop[]}
 */
function stopsOf(view) {
  const stops = view.pointedPath.map((id) => {
    const index = view.recording.ids.indexOf(id);
    return { id, index, x: view.x[index], y: view.y[index] };
  });
  if (stops.every(({ index }) => index < 0)) {
    return [];
  }

  const gap = Math.max(50, 4 * view.radius); // leaves room for the label and for an arrow
  const taken = Array.from(view.x, (x, i) => ({ x, y: view.y[i] }));
  stops.forEach((stop, i) => {
    if (stop.index >= 0) {
      return;
    }
    const next = stops.slice(i).find(({ index }) => index >= 0) ?? stops[i - 1];
    const previous = stops[i - 1] ?? next;
    const middle = { x: (previous.x + next.x) / 2, y: (previous.y + next.y) / 2 };
    const earlierVisit = stops.slice(0, i).find(({ id }) => id === stop.id);
    const { x, y } = earlierVisit ?? freePlace(middle, taken, gap);
    Object.assign(stop, { x, y });
    taken.push(stop);
  });
  return stops;
}

/**
 * @param {{x: number, y: number}} wanted
 * @param {{x: number, y: number}[]} taken
 * @param {number} gap the distance that is enough
 * @returns {{x: number, y: number}} the first place on a spiral around the wanted one that has that distance from all
 *   taken places, or else the one with the most room
 */
export function freePlace(wanted, taken, gap) {
  const places = range(0, placesTried).map((i) => {
    const distance = 0.4 * gap * Math.sqrt(i);
    const x = wanted.x + distance * Math.cos(i * goldenAngle);
    const y = wanted.y + distance * Math.sin(i * goldenAngle);
    const room = Math.min(gap, ...taken.map((other) => Math.hypot(other.x - x, other.y - y)));
    return { x, y, room };
  });
  return places.reduce((best, place) => place.room > best.room ? place : best);
}
