// @ts-check
// Repairs: an announcement, a request and then the copy bring a message that no peer has pushed.
import { ascending } from '../base/search.js';
import { Pace } from './pace.js';
import { kinds } from './recording.js';

/** @typedef {import('../picture/links.js').Recording} Recording */

/**
 * Repairs are those of honest nodes.
 * @typedef {object} Repairs
 * @property {Set<number>} deliveries none if the protocol requests every message anyway
 * @property {number[]} packets the announcement, the request and the copy of each; none if there are too many
 */

// Among more, nobody can follow a single repair.
const maxRepairs = 30;
const maxPackets = 50_000;

/** @type {WeakMap<Recording, Repairs>} */
const found = new WeakMap();

/**
 * @param {Recording} recording
 * @returns {Repairs}
 */
export function repairsOf(recording) {
  if (!found.has(recording)) {
    const { overlay, audience, deliveries, packets, packets: { requested = [], kind, to, end, message } } = recording;
    /** @type {(i: number) => number} */
    const deliveryBy = (i) => recording.byNode.get(to[i])
      .find((each) => deliveries.message[each] === message[i] && deliveries.at[each] >= end[i]);
    const firsts = kind.length > maxPackets ? [] : requested.filter((i) => kind[i] === kinds.first);
    const count = new Set(firsts.map(deliveryBy)).size; // several parts lead to one delivery
    const isUsual = !overlay && count === deliveries.from.filter((from) => from >= 0).length;
    const copies = firsts.filter((i) => audience.counts(to[i]));
    found.set(recording, {
      deliveries: new Set(isUsual ? [] : copies.map(deliveryBy)),
      packets: copies.length > 0 && copies.length <= maxRepairs ? withCauses(copies, packets) : [],
    });
  }
  return found.get(recording);
}

/**
 * @param {number[]} copies requested ones
 * @param {import('../picture/looks.js').Packets} packets
 * @returns {number[]} them, the last request that arrived before each, and the last announcement before that
 */
function withCauses(copies, { from, to, end, kind, type, types, news = [] }) {
  /** @type {(list: number[]) => (reply: number) => number[]} */
  const finder = (list) => {
    const byWay = Map.groupBy(list, (i) => `${from[i]} ${to[i]}`);
    return (reply) => (byWay.get(`${to[reply]} ${from[reply]}`) ?? [])
      .filter((i) => i < reply && end[i] <= end[reply]).slice(-1);
  };
  const controls = [...kind.keys()].filter((i) => kind[i] === kinds.control);
  const requests = copies.flatMap(finder(controls.filter((i) => types[type[i]].role === 'request')));
  return [...new Set([...requests.flatMap(finder(news)), ...requests, ...copies])];
}

/**
 * paceRepairs gives recordings with repairs or another long wait one pace. A repair takes milliseconds after a wait
 * of up to seconds, so its packets play slowly and the wait quickly. It does nothing if a recording has a pace or
 * rounds.
 * @param {Recording[]} recordings that play on one clock
 * @returns {void}
 */
export function paceRepairs(recordings) {
  /** @type {(recording: Recording) => boolean} */
  const fits = ({ pace, round, packets }) => !pace && !round && packets.kind.length <= maxPackets;
  if (!recordings.every(fits)) {
    return;
  }
  const flights = recordings.flatMap(flightsToWatch);
  if (recordings.every((recording) => repairsOf(recording).packets.length === 0) && !hasLongWait(recordings, flights)) {
    return;
  }
  const typical = flights.map(([from, to]) => to - from).sort(ascending)[flights.length >> 1];
  if (typical > 0) {
    const pace = new Pace(flights, typical, 0, Math.max(...recordings.map(({ end }) => end)));
    recordings.forEach((recording) => recording.pace = pace);
  }
}

/**
 * @param {Recording[]} recordings
 * @param {number[][]} flights
 * @returns {boolean} whether no message moves for a quarter of the run, before one moves again
 */
function hasLongWait(recordings, flights) {
  const longest = Math.max(...recordings.map(({ end }) => end)) / 4;
  let landed = 0;
  return recordings.every(({ members }) => !members) && flights.toSorted(([a], [b]) => a - b).some(([from, to]) => {
    const wait = from - landed;
    landed = Math.max(landed, to);
    return wait > longest;
  });
}

/**
 * @param {Recording} recording
 * @returns {number[][]} from when to when the packets of repairs fly, and the first copies to honest nodes
 */
function flightsToWatch(recording) {
  const { audience, packets: { to, start, end, kind } } = recording;
  const firsts = [...kind.keys()].filter((i) => kind[i] === kinds.first && audience.counts(to[i]));
  return [...firsts, ...repairsOf(recording).packets].map((i) => [start[i], end[i]]);
}
