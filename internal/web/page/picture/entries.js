// @ts-check
// The entries of the legend for packets, links and Byzantine nodes.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { eagerPeersOf } from '../run/eager.js';
import { neededOf } from '../run/parts.js';
import { kinds, refusals } from '../run/recording.js';
import { repairsOf } from '../run/repairs.js';
import { byzantineLegend } from './byzantine.js';
import { hasTree } from './links.js';
import { looks } from './looks.js';

/** @typedef {import('./links.js').Recording} Recording */
/** @typedef {import('../stage/legend.js').Entry} Entry */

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
 * @returns {Entry[]} for the packets that carry a message or a part, and for lost ones
 */
function copyEntries(recordings, theme) {
  const ink = inks[theme];
  const hasHues = recordings.some(({ messages }) => messages.length > 1);
  const verbs = new Set(recordings.flatMap(({ packets }) => packets.types ?? [])
    .filter(({ needed }) => needed).map(({ verb }) => verb));
  /** @type {(kind: number, isPart: boolean) => boolean} */
  const occurs = (kind, isPart) => recordings.some(({ packets }) =>
    packets.kind.some((each, i) => each === kind && Boolean(neededOf(packets, i)) === isPart));
  const hasCopy = (/** @type {number} */ kind) => occurs(kind, false);
  const hasPart = (/** @type {number} */ kind) => verbs.size > 0 && occurs(kind, true);
  /** @type {[boolean, import('./looks.js').Look, string][]} */
  const all = [
    [hasCopy(kinds.first), looks.first, 'first copy'],
    [hasCopy(kinds.duplicate), looks.duplicate, 'duplicate'],
    [hasCopy(refusals.rejected), looks.rejected, 'copy with an invalid signature'],
    [hasCopy(refusals.ignored), looks.ignored, 'ignored copy'],
    [verbs.size > 0, looks.part, `part (${[...verbs].sort().join(', ')})`],
    [hasPart(refusals.ignored), looks.unusedPart, 'unused part'],
    [hasPart(kinds.duplicate), looks.duplicatePart, 'duplicate part'],
    [hasPart(refusals.rejected), looks.rejected, 'forged part'],
    [hasCopy(kinds.lost) || hasPart(kinds.lost), looks.lost, 'lost packet'],
  ];
  const entries = all.filter(([isUsed]) => isUsed)
    .map(([, look, label]) => ({ shape: look.shape, color: ink[hasHues && look.isCopy ? 'first' : look.ink], label }));
  if (recordings.some(({ packets }) => packets.urgent_messages)) {
    entries.push({ shape: 'ring', color: ink.first, label: 'urgent message' });
  }
  return entries;
}

/**
 * @param {Recording[]} recordings
 * @param {string} theme
 * @returns {Entry[]} one for each shape of control packets, with their verbs
 */
function controlEntries(recordings, theme) {
  const types = recordings.flatMap(({ packets }) => packets.types ?? []);
  /** @type {(role: string, label: string) => Entry} */
  const entry = (role, label) => ({ shape: looks[role].shape, color: inks[theme][looks[role].ink], label });
  /** @type {(role: string) => string[]} */
  const labelOf = (role) => {
    const verbs = new Set(types.filter((type) => type.role === role).map(({ verb }) => verb));
    const name = { other: 'control', feedback: 'reply to a copy' }[role] ?? role;
    return verbs.size > 0 ? [`${name} (${[...verbs].sort().join(', ')})`] : [];
  };
  const entries = [['announcement', 'digest'], ['request'], ['other', 'feedback']] // those in one list look alike
    .map((roles) => entry(roles[0], roles.flatMap(labelOf).join(', '))).filter(({ label }) => label);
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
    const showsLazy = overlays.some((overlay) => overlay.showsLazy);
    const scope = (/** @type {boolean} */ isOfAll) => isOfAll ? '' : ' of the selected node';
    entries.push(
      { shape: 'line', color: isDrawn ? ink.eager : ink.selected, label: `eager link${scope(isDrawn)} (${names})` },
      { shape: 'dotted-line', color: ink.lazy, label: `lazy link${scope(showsLazy)}` });
  }
  if (recordings.some(hasCutLinks)) {
    entries.push({ shape: 'dashed-line', color: themes[theme].fault, label: 'cut link' });
  }
  const trees = recordings.filter(hasTree);
  if (trees.some((recording) => repairsOf(recording).deliveries.size > 0)) {
    entries.push({ shape: 'dashed-line', color: ink.request, label: 'delivered on request' });
  }
  if (trees.some(({ audience }) => audience.has('drop'))) {
    entries.push({ shape: 'thin-line', color: ink.dropLine, label: 'delivered to a dropper' });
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
