// @ts-check
// The entries of the legend for packets, links and Byzantine nodes.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { eagerPeersOf } from '../run/eager.js';
import { repairsOf } from '../run/repairs.js';
import { byzantineLegend } from './byzantine.js';
import { hasEagerLinks, hasTree } from './links.js';
import { lookOf, packetFilter } from './looks.js';
import { focusOf } from './overlay.js';

/** @typedef {import('./links.js').Recording} Recording */
/** @typedef {import('./links.js').View} View */
/** @typedef {import('./looks.js').Look} Look */
/** @typedef {import('../stage/legend.js').Entry} Entry */

/**
 * packetLegend names the packets, the links and the Byzantine nodes that some pictures have at any time.
 * @param {View[]} views
 * @param {number} [node] the selected one
 * @returns {Entry[]}
 */
export function packetLegend(views, node = -1) {
  const [{ theme }] = views;
  const audiences = views.map(({ recording }) => recording.audience);
  return [
    ...packetEntries(views, node), ...views.flatMap((view) => linkEntries(view, node)),
    ...byzantineLegend(audiences, theme),
  ];
}

/**
 * @param {View[]} views
 * @param {number} node
 * @returns {Entry[]}
 */
function packetEntries(views, node) {
  const ink = inks[views[0].theme];
  const hasHues = views.some(({ recording }) => recording.messages.length > 1);
  const drawn = new Set(views.flatMap((view) => [...drawnLooks(view, node)]));

  /** @type {Entry[]} */
  const entries = [...drawn].sort((a, b) => a.rank - b.rank)
    .map(({ shape, label, isCopy, ink: own }) => ({ shape, label, color: ink[hasHues && isCopy ? 'first' : own] }));
  if (views.some(({ recording }) => recording.packets.urgent_messages)) {
    entries.push({ shape: 'ring', color: ink.first, label: 'urgent message' });
  }
  return entries;
}

/**
 * @param {View} view
 * @param {number} node
 * @returns {Set<Look>} those of the packets that its picture has at any time
 */
function drawnLooks({ recording, marks }, node) {
  const { start, end } = recording.packets;
  const isDrawn = packetFilter(recording, marks, node);
  const repairs = marks.has('repairs') ? repairsOf(recording).packets : [];
  const packets = [...start.keys()].filter((i) => start[i] <= recording.end && isDrawn(i));
  return new Set([...packets, ...repairs].map((i) => lookOf(recording, i, end[i])));
}

/**
 * @param {View} view
 * @param {number} node
 * @returns {Entry[]}
 */
function linkEntries(view, node) {
  const { recording, marks, theme } = view;
  const ink = inks[theme];
  const overlay = eagerPeersOf(recording);
  const hasFocus = focusOf({ ...view, chosen: node }) >= 0;
  const hasLazyLinks = hasEagerLinks(view) && overlay.showsLazy || hasFocus && node >= 0;
  const hasRepairs = marks.has('repairs') && repairsOf(recording).deliveries.size > 0;

  /** @type {[boolean, Entry['shape'], string, string][]} */
  const all = [
    [hasEagerLinks(view), 'line', ink.eager, `eager link (${overlay?.name})`],
    [hasFocus, 'line', ink.selected, `${overlay?.name} link of the ${node < 0 ? 'origin' : 'selected node'}`],
    [hasLazyLinks, 'dotted-line', ink.lazy, 'lazy link'],
    [hasCutLinks(recording), 'dashed-line', themes[theme].fault, 'cut link'],
    [hasTree(recording) && hasRepairs, 'dashed-line', ink.request, 'delivered on request'],
    [hasTree(recording) && recording.audience.has('drop'), 'thin-line', ink.dropLine, 'delivered to a dropper'],
  ];
  return all.filter(([isDrawn]) => isDrawn).map(([, shape, color, label]) => ({ shape, color, label }));
}

/**
 * @param {Recording} recording
 * @returns {boolean} whether a link between two live nodes ever breaks
 */
function hasCutLinks(recording) {
  return recording.outages.some(({ node, peer, from }) =>
    peer >= 0 && [node, peer].every((end) => recording.nextCrash(end, from) > from));
}
