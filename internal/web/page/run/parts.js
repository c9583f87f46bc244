// @ts-check
// Packets that carry a part of a message. See packets.go for what their kinds mean.
import { kinds, refusals } from './recording.js';

/** @typedef {import('../picture/links.js').Recording} Recording */
/** @typedef {import('../picture/looks.js').Packets} Packets */

/**
 * @param {Packets} packets
 * @param {number} i
 * @returns {number | undefined} how many parts like that of the packet rebuild its message, if it has a part
 */
export function neededOf({ type, types }, i) {
  return types?.[type[i]]?.needed;
}

/**
 * @param {Packets} packets
 * @param {number} i
 * @returns {boolean} whether it is a part that arrives while its receiver lacks the message, and may help to rebuild it
 */
export function isCollected(packets, i) {
  return neededOf(packets, i) > 0 && [kinds.first, refusals.ignored].includes(packets.kind[i]);
}

/** @type {WeakMap<Recording, Map<number, number[]>>} the collected parts, by receiver */
const collected = new WeakMap();

/**
 * @param {Recording} recording
 * @param {number} node
 * @param {number} t
 * @returns {{message: number, count: number, needed: number}[]} for each message that the node lacks, how many
 *   different parts it has received since its last start
 */
export function collectionsOf(recording, node, t) {
  const { lostAt, packets, packets: { part = [], to, end, message } } = recording;
  if (!collected.has(recording)) {
    collected.set(recording, Map.groupBy([...part.keys()].filter((i) => isCollected(packets, i)), (i) => to[i]));
  }
  const held = (collected.get(recording).get(node) ?? [])
    .filter((i) => end[i] <= t && t < recording.nextCrash(node, end[i]));
  return [...Map.groupBy(held, (i) => message[i])]
    .filter(([each]) => !(t < lostAt[recording.deliveryOf(node, each, t)]))
    .map(([each, list]) =>
      ({ message: each, count: new Set(list.map((i) => part[i])).size, needed: neededOf(packets, list.at(-1)) }));
}
