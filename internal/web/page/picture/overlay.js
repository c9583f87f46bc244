// @ts-check
// What explains a protocol's use of its links: the eager and lazy peers of one node, and the steps of repairs.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { amount, nodeText } from '../base/words.js';
import { eagerPeersOf } from '../run/eager.js';
import { repairsOf } from '../run/repairs.js';
import { placeOnLink } from './curves.js';
import { dotted, peersOf, strokeLinks, workingLinks } from './links.js';
import { lookOf } from './looks.js';
import { fill } from './nodes.js';
import { paintAlike } from './packets.js';

/** @typedef {import('./view.js').Context} Context */
/** @typedef {import('./links.js').Recording} Recording */
/** @typedef {import('./links.js').View} View */

const maxListedPeers = 24;
const maxLabels = 6; // of packets in flight

/**
 * focusOf returns the node whose eager links stand out. A picture of a mesh always has one, because nobody could count
 * the links of a node among those of all others.
 * @param {Pick<View, 'recording' | 'chosen' | 'marks'>} view
 * @returns {number} the selected node, or else the origin; -1 if there is none
 */
export function focusOf({ recording, chosen, marks }) {
  const peers = eagerPeersOf(recording);
  if (!peers) {
    return -1;
  }
  if (chosen < 0 && marks.has('eager') && peers.isMesh && peers.isDrawn) {
    return recording.messages[0]?.origin ?? -1;
  }
  return chosen;
}

/**
 * paintFocusedLinks paints the eager links of one node, and if that is selected, its lazy links.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintFocusedLinks(c, view) {
  const { recording, chosen, time, radius } = view;
  const node = focusOf(view);
  if (node < 0) {
    return;
  }
  const { eager, lazy } = splitPeers(recording, node, time);
  const color = inks[view.theme].selected;
  const width = Math.max(1, radius / 12);
  /** @type {(peers: number[]) => number[][]} */
  const linksTo = (peers) => peers.map((peer) => [node, peer]);
  c.setLineDash(dotted(width));
  strokeLinks(c, view, linksTo(chosen < 0 ? [] : lazy), inks[view.theme].lazy, width);
  c.setLineDash([]);
  strokeLinks(c, view, linksTo(eager), themes[view.theme].background, width * 1.5 + 4);
  strokeLinks(c, view, linksTo(eager), color, width * 1.5);
}

/**
 * @param {View} view
 * @param {number} t
 * @returns {string} how many peers the mesh that stands out has, or "" if there is none
 */
export function describeMesh(view, t) {
  const { recording } = view;
  const node = focusOf(view);
  if (!view.marks.has('eager') || !eagerPeersOf(recording)?.isMesh || !eagerPeersOf(recording).isDrawn || node < 0) {
    return '';
  }
  const { eager, lazy } = splitPeers(recording, node, t);
  return `Mesh of node ${recording.ids[node]}: ${eager.length} of its ${amount(eager.length + lazy.length, 'peer')}`;
}

/**
 * paintRepairs highlights the packets of repairs and their links, and names the packets if there are few.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintRepairs(c, view) {
  const { recording, time, radius, recording: { packets: { from, to, start, end, type, types, message } } } = view;
  const flying = repairsOf(recording).packets.filter((i) => start[i] <= time && time < end[i]);
  if (flying.length > maxLabels || !view.marks.has('repairs')) {
    return;
  }
  const width = Math.max(1.5, radius / 9);
  for (const i of flying) {
    const look = lookOf(recording, i, time);
    const ink = inks[view.theme][look.ink];
    const color = look.isCopy ? view.signalColor(message[i], ink) : ink;
    strokeLinks(c, view, [[from[i], to[i]]], themes[view.theme].background, width + 4);
    strokeLinks(c, view, [[from[i], to[i]]], color, width);
    paintAlike(c, view, [i], color, look);
  }
  const labeled = new Map(flying.map((i) => [`${from[i]} ${to[i]}`, i])); // one label for each link
  for (const i of labeled.values()) {
    const place = placeOnLink(view, from[i], to[i], (time - start[i]) / (end[i] - start[i]));
    paintLabel(c, view, types[type[i]]?.verb ?? 'message', place, inks[view.theme][lookOf(recording, i, time).ink]);
  }
}

/**
 * paintLabel writes a text on a colored box above a place.
 * @param {Context} c
 * @param {View} view
 * @param {string} text
 * @param {number[]} place x and y
 * @param {string} color
 * @returns {void}
 */
function paintLabel(c, view, text, [x, y], color) {
  const size = Math.max(11, Math.min(18, view.radius * 0.5 + 6));
  const font = view.context.font = `700 ${size.toFixed(1)}px system-ui, sans-serif`;
  const width = view.context.measureText(text).width + 0.7 * size;
  const middle = y - 1.6 * size;
  fill(c, color, () => c.rect(x - width / 2, middle - 0.7 * size, width, 1.4 * size));
  Object.assign(c, { font, fillStyle: themes[view.theme].background, textAlign: 'center' });
  c.fillText(text, x, middle + 0.36 * size);
}

/**
 * @param {Recording} recording
 * @param {number} t
 * @returns {number} it changes whenever the drawn links do
 */
export function overlayVersion(recording, t) {
  const peers = eagerPeersOf(recording);
  return (peers?.isDrawn ? peers.version(t) : 0) + recording.audience.version(t);
}

/**
 * @param {import('../stage/side.js').Side} side
 * @param {number} node
 * @returns {string} a line with its eager peers and one with its lazy peers, or nothing
 */
export function describeLinks(side, node) {
  const { recording, t } = side;
  const { ids, names } = side.data;
  if (!eagerPeersOf(recording) || recording.down(t).includes(node)) {
    return '';
  }
  const { eager, lazy } = splitPeers(recording, node, t);
  /** @type {(peers: number[]) => string} */
  const list = (peers) => {
    const named = peers.slice(0, maxListedPeers).map((peer) => nodeText({ ids, names }, peer)).join(', ') || 'none';
    return peers.length > maxListedPeers ? `${named} and ${peers.length - maxListedPeers} more` : named;
  };
  return `eager peers (${eagerPeersOf(recording).name}): ${list(eager)}\nlazy peers: ${list(lazy)}`;
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @param {number} t
 * @returns {{eager: number[], lazy: number[]}} the peers to which it has a working link, ascending
 */
function splitPeers(recording, node, t) {
  const { audience } = recording;
  const links = peersOf(recording, node, t).map((peer) => [node, peer]);
  const peers = workingLinks(recording, links, t).map(([, peer]) => peer).sort((a, b) => a - b);
  const eager = eagerPeersOf(recording).at(t)[node];
  return {
    eager: peers.filter((peer) => eager.has(peer)),
    lazy: peers.filter((peer) => !eager.has(peer) && audience.subscribes(node) && audience.subscribes(peer)),
  };
}
