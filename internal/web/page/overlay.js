// @ts-check
// What explains links and packets: the eager and lazy links of the selected node, and the entries of the legend.
import { byzantineLegend } from './byzantine.js';
import { themes } from './colors.js';
import { eagerPeersOf } from './eager.js';
import { inks } from './inks.js';
import { dotted, hasTree, strokeLinks, workingLinks } from './links.js';
import { looks, refusals } from './looks.js';
import { nodeText } from './names.js';
import { kinds } from './recording.js';
import { repairedDeliveries } from './repairs.js';

/** @typedef {import('./recording.js').Recording & {edges?: number[], ids?: number[], judged?: object}} Recording */
/** @typedef {import('./legend.js').Entry} Entry */

const maxListedPeers = 24;

/**
 * paintOverlay highlights the eager and the lazy links of the selected node.
 * @param {CanvasRenderingContext2D | import('./svg.js').SVGContext} c
 * @param {import('./links.js').View} view
 * @returns {void}
 */
export function paintOverlay(c, view) {
  const { recording, chosen, time, radius } = view;
  if (chosen < 0 || !eagerPeersOf(recording)) {
    return;
  }
  const { eager, lazy } = splitPeers(recording, chosen, time);
  const color = inks[view.theme].selected;
  const width = Math.max(1.2, radius / 9);
  strokeLinks(c, view, eager.map((peer) => [chosen, peer]), color, width * 1.2);
  c.setLineDash(dotted(width));
  strokeLinks(c, view, lazy.map((peer) => [chosen, peer]), color, width);
  c.setLineDash([]);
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
 * @param {import('./side.js').Side} side
 * @param {number} node
 * @returns {string} a line with its eager peers and one with its lazy peers, or nothing
 */
export function describeLinks({ recording, t }, node) {
  if (!eagerPeersOf(recording) || recording.down(t).includes(node)) {
    return '';
  }
  const { eager, lazy } = splitPeers(recording, node, t);
  /** @type {(peers: number[]) => string} */
  const list = (peers) => {
    const named = peers.slice(0, maxListedPeers).map((peer) => nodeText(recording, peer)).join(', ') || 'none';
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
  const { members, edges, audience } = recording;
  members?.go(t);
  const links = members?.linksOf(node) ?? [];
  for (let i = members ? -1 : edges.indexOf(node); i >= 0; i = edges.indexOf(node, i + 1)) {
    links.push([node, edges[i % 2 === 0 ? i + 1 : i - 1]]);
  }
  const peers = workingLinks(recording, links, t).map(([, peer]) => peer).sort((a, b) => a - b);
  const eager = eagerPeersOf(recording).at(t)[node];
  return {
    eager: peers.filter((peer) => eager.has(peer)),
    lazy: peers.filter((peer) => !eager.has(peer) && audience.subscribes(node) && audience.subscribes(peer)),
  };
}

/**
 * packetLegend names the packets, the links and the Byzantine nodes that the runs have.
 * @param {Recording[]} recordings
 * @param {string} theme
 * @returns {Entry[]}
 */
export function packetLegend(recordings, theme) {
  const audiences = recordings.map(({ audience }) => audience);
  return [
    ...copyEntries(recordings, theme), ...controlEntries(recordings, theme), ...linkEntries(recordings, theme),
    ...byzantineLegend(audiences, theme),
  ];
}

/**
 * @param {Recording[]} recordings
 * @param {string} theme
 * @returns {Entry[]} for the packets that carry a message, and for lost ones
 */
function copyEntries(recordings, theme) {
  const ink = inks[theme];
  const hasHues = recordings.some(({ messages }) => messages.length > 1);
  /** @type {[number, import('./looks.js').Look, string][]} */
  const all = [
    [kinds.first, looks.first, 'first copy'],
    [kinds.duplicate, looks.duplicate, 'duplicate'],
    [refusals.rejected, looks.refused, 'copy with an invalid signature'],
    [refusals.ignored, looks.refused, 'ignored copy'],
    [kinds.lost, looks.lost, 'lost packet'],
  ];
  const entries = all.filter(([kind]) => recordings.some(({ packets }) => packets.kind.includes(kind)))
    .map(([, look, label]) => ({ shape: look.shape, color: ink[hasHues && look.isCopy ? 'first' : look.ink], label }));
  if (recordings.some(({ packets }) => packets.urgent_messages)) {
    entries.push({ shape: 'ring', color: ink.first, label: 'urgent message' });
  }
  return entries;
}

/**
 * @param {Recording[]} recordings
 * @param {string} theme
 * @returns {Entry[]} one for each role of control packets, with their verbs
 */
function controlEntries(recordings, theme) {
  const types = recordings.flatMap(({ packets }) => packets.types ?? []);
  const nouns = { announcement: 'announcement', digest: 'digest', request: 'request', other: 'control' };
  /** @type {(role: string, label: string) => Entry} */
  const entry = (role, label) => ({ shape: looks[role].shape, color: inks[theme][looks[role].ink], label });
  const entries = Object.entries(nouns).flatMap(([role, noun]) => {
    const verbs = new Set(types.filter((type) => type.role === role).map(({ verb }) => verb));
    return verbs.size > 0 ? [entry(role, `${noun} (${[...verbs].sort().join(', ')})`)] : [];
  });
  if (recordings.some(({ judged, packets }) => judged && packets.kind.includes(kinds.control))) {
    entries.push(entry('other', 'no delivery'));
  }
  return entries;
}

/**
 * @param {Recording[]} recordings
 * @param {string} theme
 * @returns {Entry[]}
 */
function linkEntries(recordings, theme) {
  const ink = inks[theme];
  const overlays = recordings.map(eagerPeersOf).filter(Boolean);
  /** @type {Entry[]} */
  const entries = [];
  if (overlays.length > 0) {
    const names = [...new Set(overlays.map(({ name }) => name))].join(', ');
    const isDrawn = overlays.some((overlay) => overlay.isDrawn);
    const scope = isDrawn ? '' : ' of the selected node';
    entries.push(
      { shape: 'line', color: isDrawn ? ink.eager : ink.selected, label: `eager link${scope} (${names})` },
      { shape: 'dotted-line', color: isDrawn ? ink.lazy : ink.selected, label: `lazy link${scope}` });
  }
  if (recordings.some(hasCutLinks)) {
    entries.push({ shape: 'dashed-line', color: themes[theme].fault, label: 'cut link' });
  }
  const trees = recordings.filter(hasTree);
  if (trees.some((recording) => repairedDeliveries(recording).size > 0)) {
    entries.push({ shape: 'dashed-line', color: ink.request, label: 'delivered on request' });
  }
  if (trees.some(({ audience }) => audience.has('drop'))) {
    entries.push({ shape: 'thin-line', color: ink.dropLine, label: 'delivered to a dropper, not passed on' });
  }
  return entries;
}

/**
 * @param {Recording} recording
 * @returns {boolean} whether a link between two live nodes ever breaks
 */
function hasCutLinks(recording) {
  return recording.outages.some(({ node, peer, from }) =>
    peer >= 0 && [node, peer].every((end) => recording.nextCrash(end, from) > from));
}
