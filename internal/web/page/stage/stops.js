// @ts-check
// The moments at which "Next event" and "Previous event" stop.
import { ascending } from '../base/search.js';
import { kinds, range } from '../run/recording.js';
import { repairsOf } from '../run/repairs.js';
import { eventsOf } from '../sequence/events.js';
import { bandsOf } from '../sequence/notes.js';
import { memberHeadline } from './headline.js';

/** @typedef {import('./side.js').Side & {recording: import('../sequence/arrows.js').Recording}} Side */

const maxCompared = 5000; // captions; with more changes of opinion, each is a stop
const maxLosses = 100; // with more, a single one explains nothing
const phiSteps = 8; // from a crash until the first node notices it

/** @type {WeakMap<Side, number[]>} */
const found = new WeakMap();

/**
 * @param {Side} side
 * @param {number} node the selected one, or -1
 * @returns {number[]} its events, or without one each step of the mechanisms of the run; in any order
 */
export function stopsOf(side, node) {
  if (node >= 0) {
    return node < side.recording.n ? eventsOf(side.recording, node).map(({ at }) => at) : [];
  }
  if (!found.has(side)) {
    found.set(side, [...spreadStops(side.recording), ...memberStops(side)]);
  }
  return found.get(side);
}

/**
 * @param {Side} side
 * @returns {number[]} when all have the message that ever get it over one hop, over two, and so on; or the rounds
 */
export function hopsOf({ recording: { deliveries: { at, hop }, round, end } }) {
  if (round) {
    return range(0, Math.floor(end / round) + 1).map((i) => i * round);
  }
  const known = hop.map((count, i) => [count, at[i]]).filter(([count]) => count >= 0);
  return Object.values(Object.fromEntries(known)); // the last one of each
}

/**
 * @param {Side['recording']} recording
 * @returns {number[]} the deliveries, the faults, and the decisions of the protocol. Packets that are lost or that
 *   repair are shown in flight.
 */
function spreadStops(recording) {
  const { deliveries, states, packets: { kind, start, end } } = recording;
  const losses = [...kind.keys()].filter((i) => kind[i] === kinds.lost);
  const flights = [...repairsOf(recording).packets, ...losses.length <= maxLosses ? losses : []];
  return [
    deliveries.at, states?.stopTimes ?? [], recording['overlay']?.at ?? [],
    bandsOf(recording).flatMap(({ from, to }) => [from, to]),
    flights.map((i) => Math.round(start[i] + (end[i] - start[i]) / (kind[i] === kinds.lost ? 4 : 2))),
  ].flat();
}

/**
 * @param {Side} side
 * @returns {number[]} the changes of the links of a membership, and the moments at which the caption changes
 */
function memberStops(side) {
  const { members, detection, showsDetection } = side.recording;
  if (!showsDetection) {
    return members?.turns ?? [];
  }
  const { crashed, noticed } = detection.lead ?? {};
  const rising = detection.phi.size > 0 && crashed >= 0
    ? range(1, phiSteps).map((i) => Math.round(crashed + (noticed - crashed) * i / phiSteps)) : [];
  const probing = detection.probing?.steps.map(({ shown }) => shown) ?? [];
  const times = [...new Set([...members.turns, ...probing, ...rising])];
  if (members.showsLinks || times.length > maxCompared) {
    return times;
  }
  const faults = new Set(bandsOf(side.recording).flatMap(({ from, to }) => [from, to]));
  let caption = JSON.stringify(memberHeadline(side, 0));
  return [...times, ...faults].filter(Number.isFinite).sort(ascending).filter((t) => {
    const before = caption;
    return (caption = JSON.stringify(memberHeadline(side, t))) !== before;
  });
}
