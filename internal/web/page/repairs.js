// @ts-check
// Repairs: an announcement, a request and then the copy bring a message that no peer has pushed.
import { Pace } from './pace.js';
import { ascending, kinds } from './recording.js';

/** @typedef {import('./recording.js').Recording & {overlay?: object, round?: number, pace?: object}} Recording */

const maxPacedPackets = 20_000; // among more, nobody can follow one repair

/** @type {WeakMap<Recording, Set<number>>} */
const repairsOf = new WeakMap();

/**
 * repairedDeliveries returns the deliveries at honest nodes that had requested the message. There are none if the
 * protocol requests every message anyway.
 * @param {Recording} recording
 * @returns {Set<number>}
 */
export function repairedDeliveries(recording) {
  if (!repairsOf.has(recording)) {
    const { overlay, audience, deliveries, packets: { requested = [], kind, to, end, message } } = recording;
    const copies = requested.filter((i) => kind[i] === kinds.first);
    const isUsual = !overlay && copies.length === deliveries.from.filter((from) => from >= 0).length;
    const repairs = isUsual ? [] : copies.filter((i) => audience.counts(to[i]));
    repairsOf.set(recording, new Set(repairs.map((i) => recording.deliveryOf(to[i], message[i], end[i]))));
  }
  return repairsOf.get(recording);
}

/**
 * paceRepairs gives recordings with repairs one pace. A repair takes milliseconds after a wait of up to seconds, so
 * its packets play slowly and the wait quickly. It does nothing if a recording has a pace or rounds.
 * @param {Recording[]} recordings that play on one clock
 * @returns {void}
 */
export function paceRepairs(recordings) {
  const fits = ({ pace, round, packets }) => !pace && !round && packets.kind.length <= maxPacedPackets;
  if (!recordings.every(fits) || recordings.every((recording) => repairedDeliveries(recording).size === 0)) {
    return;
  }
  const flights = recordings.flatMap(flightsToWatch);
  const typical = flights.map(([from, to]) => to - from).sort(ascending)[flights.length >> 1];
  if (typical > 0) {
    const pace = new Pace(flights, typical, 0, Math.max(...recordings.map(({ end }) => end)));
    recordings.forEach((recording) => recording.pace = pace);
  }
}

/**
 * @param {Recording} recording
 * @returns {number[][]} when the packets start and end that bring the messages to honest nodes, or prepare that
 */
function flightsToWatch({ audience, packets: { from, to, start, end, kind, type, types, news = [] } }) {
  const brings = (i) => kind[i] === kinds.first && audience.counts(to[i]);
  const asks = (i) => types?.[type[i]]?.role === 'request' && audience.counts(from[i]);
  const watched = [...kind.keys()].filter((i) => brings(i) || asks(i));
  return [...watched, ...news.filter((i) => audience.counts(to[i]))].map((i) => [start[i], end[i]]);
}
