// @ts-check
// The events of one node, in words.
import { ascending } from '../base/search.js';
import { arrowsOf } from './arrows.js';
import { bandsOf, notesOf } from './notes.js';

/** @typedef {import('./arrows.js').Recording} Recording */
/** @typedef {{at: number, lines: string[]}} NodeEvent all that happens at a node at one time */
/** @typedef {{at: number, text: string}} Line */

const maxNamed = 8; // nodes in one line

/** @type {WeakMap<Recording, {node: number, end: number, events: NodeEvent[]}>} those that were asked for last */
const latest = new WeakMap();

/**
 * @param {Recording} recording
 * @param {number} node
 * @returns {NodeEvent[]} ascending by time
 */
export function eventsOf(recording, node) {
  const { start, end } = recording;
  const known = latest.get(recording);
  if (known?.node !== node || known.end !== end) {
    const lines = Map.groupBy(linesOf(recording, node), ({ at }) => at);
    const times = [...lines.keys()].filter((at) => start <= at && at <= end).sort(ascending);
    const events = times.map((at) => ({ at, lines: lines.get(at).map(({ text }) => text) }));
    latest.set(recording, { node, end, events });
  }
  return latest.get(recording).events;
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @returns {Line[]} those of one time with the causes first
 */
function linesOf(recording, node) {
  const crash = recording.isOfRunningNetwork ? 'has crashed earlier' : 'crashes';
  const faults = bandsOf(recording).filter(({ nodes }) => nodes?.includes(node)).flatMap(({ from, to, text }) => [
    { at: from, text: { crash, absent: 'is absent' }[text] ?? `fault: ${text}` },
    { at: to, text: { crash: 'restarts', absent: 'joins' }[text] ?? `end of the fault: ${text}` },
  ]);
  const own = arrowsOf(recording, node).filter(({ from, to }) => from === node || to === node);
  const notes = notesOf(recording, [node], node);
  const packets = (/** @type {typeof own} */ arrows) => packetLines(recording, node, arrows);
  if (recording.round) { // a whole exchange has one time, and the state is that after it
    return [...faults, ...notes.filter((note) => note.isDelivery), ...packets(own),
      ...notes.filter((note) => !note.isDelivery)];
  }
  return [...faults, ...packets(own.filter(({ to }) => to === node)), ...notes,
    ...packets(own.filter(({ to }) => to !== node))];
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @param {import('./arrows.js').Arrow[]} arrows from it or to it
 * @returns {Line[]} like packets of one time share a line
 */
function packetLines({ ids }, node, arrows) {
  const lines = arrows.map((arrow) => seenFrom(arrow, node));
  return [...Map.groupBy(lines, ({ at, write }) => `${at} ${write('')}`).values()].map((alike) => {
    const peers = [...new Set(alike.map(({ peer }) => ids[peer]))];
    const named = peers.length > maxNamed ? `${peers.length} nodes`
      : `${peers.length > 1 ? 'nodes' : 'node'} ${peers.join(', ')}`;
    return { at: alike[0].at, text: alike[0].write(named) };
  });
}

/**
 * @param {import('./arrows.js').Arrow} arrow
 * @param {number} node one of its ends
 * @returns {{at: number, peer: number, write: (peers: string) => string}} the arrow as that node sees it
 */
function seenFrom({ from, to, start, end, noun, sending, arriving, loss }, node) {
  if (from === node) {
    const outcome = loss ? `, but that ${loss}` : '';
    return { at: start, peer: to, write: (peers) => (sending?.(peers) ?? `sends ${noun} to ${peers}`) + outcome };
  }
  if (loss) {
    return { at: end, peer: from, write: (peers) => `misses ${noun} from ${peers}, which ${loss}` };
  }
  return { at: end, peer: from, write: arriving ?? ((peers) => `receives ${noun} from ${peers}`) };
}
