// @ts-check
// What a sequence diagram shows, and in which row. Time runs downward, but not evenly: each arrival and each note has
// a row, so that a probe of 10 ms is as easy to read as the wait of 500 ms after it.
import { amount } from '../base/words.js';
import { peersOf } from '../picture/links.js';
import { arrowsOf, maxArrows } from './arrows.js';
import { bandsOf, notesOf } from './notes.js';

/** @typedef {import('./arrows.js').Recording} Recording */
/** @typedef {import('./arrows.js').Arrow} Arrow */
/** @typedef {import('./notes.js').Note} Note */
/** @typedef {{first: number, last: number}} Rows */

/**
 * @typedef {object} Layout
 * @property {string} about what the diagram shows of the run
 * @property {number[]} lanes nodes, from left to right
 * @property {number} focus the node whose packets are shown, or -1 for all
 * @property {number[]} times by row
 * @property {(Arrow & Rows)[]} arrows
 * @property {(Note & Rows)[]} notes
 * @property {(import('./notes.js').Band & Rows)[]} bands
 */

const maxFocusedLanes = 12;
const maxPathLanes = 7;

/**
 * @param {Recording} recording
 * @param {number} selected a node, or -1
 * @param {number} maxLanes for which there is space
 * @returns {Layout}
 */
export function layOut(recording, selected, maxLanes) {
  const isLarge = recording.n > maxLanes;
  const focus = selected < 0 && isLarge ? usualFocus(recording) : selected;
  const path = focus < 0 ? [] : pathTo(recording, focus).slice(-maxPathLanes);
  const all = arrowsOf(recording, focus, path);
  const lanes = isLarge ? lanesAround(recording, focus, path, all) : [...recording.ids.keys()];
  const hasLane = new Set(lanes);
  const arrows = all.filter(({ from, to }) => hasLane.has(from) && hasLane.has(to));
  const notes = [...notesOf(recording, lanes, focus), ...otherDeliveries(recording, lanes, arrows)]
    .filter((note) => focus < 0 || note.node === focus || !recording.showsDetection || note.isDelivery ||
      note.isRebuilt);
  const bands = bandsOf(recording).filter(({ nodes }) => nodes?.some((node) => hasLane.has(node)) ?? true);
  const about = [
    focus < 0 ? 'All nodes.' : `The packets of node ${recording.ids[focus]}${path.length > 1 ? ' and its path' : ''}.`,
    all.length > arrows.length && `Nodes without a lane have ${amount(all.length - arrows.length, 'more packet')}.`,
    all.length >= maxArrows && 'Later packets are left out.',
    focus < 0 && recording.detection?.probing && 'Probes that succeed are left out.',
    selected < 0 && `Select ${focus < 0 ? 'a' : 'another'} node to see its packets.`,
  ].filter(Boolean).join(' ');
  return { about, lanes, focus, ...assignRows(recording, arrows, notes, bands) };
}

/**
 * @param {import('../run/recording.js').Recording} recording
 * @param {number} node
 * @returns {number[]} the nodes over which the first message reaches it
 */
function pathTo(recording, node) {
  return recording.path(node, recording.end, 0);
}

/**
 * @param {Recording} recording
 * @returns {number} the node whose packets a large run shows while none is selected
 */
function usualFocus({ detection, showsDetection, judged, messages }) {
  const accuser = showsDetection ? detection.probing?.asker ?? detection.lead?.accuser : undefined;
  return accuser ?? judged?.missing[0]?.node ?? Math.max(0, messages[0]?.origin ?? 0);
}

/**
 * @param {Recording} recording
 * @param {number} focus
 * @param {number[]} path to it
 * @param {Arrow[]} arrows that concern it
 * @returns {number[]} its path, itself and its peers, as many as fit; those with a failure come first
 */
function lanesAround(recording, focus, path, arrows) {
  const showsFailure = (/** @type {Arrow} */ { loss, ink }) => loss || ink === 'indirect';
  const ends = [...arrows.filter(showsFailure), ...arrows].flatMap(({ from, to }) => [from, to]);
  return [...new Set([...path, focus, ...ends, ...peersOf(recording, focus, 0)])].slice(0, maxFocusedLanes);
}

/**
 * @param {Recording} recording
 * @param {number[]} lanes
 * @param {Arrow[]} arrows
 * @returns {Note[]} for the first copies that have no arrow, in a run with one message
 */
function otherDeliveries({ byNode, deliveries: { from, at, routes }, ids, messages }, lanes, arrows) {
  const shown = new Set(arrows.filter(({ isFirstCopy }) => isFirstCopy).map(({ to, end }) => `${to} ${end}`));
  return lanes.flatMap((node) => (messages.length === 1 && byNode.get(node) || [])
    .filter((i) => from[i] >= 0 && !routes?.[i]?.parts && !shown.has(`${node} ${at[i]}`))
    .map((i) => ({ node, at: at[i], text: `gets it from ${ids[from[i]]}`, ink: 'first', isDelivery: true })));
}

/**
 * assignRows gives each thing its rows. A packet leaves in the row of its cause, if that is at the same time.
 * @param {Recording} recording
 * @param {Arrow[]} allArrows
 * @param {Note[]} allNotes
 * @param {import('./notes.js').Band[]} allBands
 * @returns {Pick<Layout, 'times' | 'arrows' | 'notes' | 'bands'>}
 */
function assignRows({ start, end }, allArrows, allNotes, allBands) {
  const unplaced = { first: 0, last: Infinity };
  const arrows = allArrows.map((arrow) => ({ ...arrow, ...unplaced }));
  const notes = allNotes.map((note) => ({ ...note, ...unplaced }));
  const bands = allBands.map((band) => ({ ...band, ...unplaced }));
  /** @type {{at: number, order: number, node?: number, of: Rows, sets: (keyof Rows)[], isSending?: boolean}[]} */
  const points = [];
  for (const of of bands) {
    points.push({ at: Math.max(start, of.from), order: 0, of, sets: ['first'] });
    if (of.to <= end) {
      points.push({ at: of.to, order: 0, of, sets: ['last'] });
    }
  }
  notes.forEach((of) =>
    points.push({ at: of.at, order: of.isDelivery ? 1 : 3, node: of.node, of, sets: ['first', 'last'] }));
  for (const of of arrows) {
    const isInstant = of.start === of.end;
    points.push({ at: of.end, order: 2, node: of.to, of, sets: isInstant ? ['first', 'last'] : ['last'] });
    if (!isInstant) {
      points.push({ at: of.start, order: 4, node: of.from, of, sets: ['first'], isSending: true });
    }
  }
  const times = [];
  const lastRows = new Map(); // by node
  for (const { at, node, of, sets, isSending } of points.sort((a, b) => a.at - b.at || a.order - b.order)) {
    if (!isSending || times[lastRows.get(node)] !== at) {
      lastRows.set(node, times.push(at) - 1);
    }
    sets.forEach((name) => of[name] = lastRows.get(node));
  }
  return { times, arrows, notes, bands };
}
