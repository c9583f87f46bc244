// @ts-check
// The recording of a user's program, from gossip judge: one value, at the times of a much longer run. Senders
// may be unknown, and the final reads decide which nodes lack the value.
import { ascending, countUntil } from '../base/search.js';
import { Pace } from './pace.js';
import { kinds, Recording } from './recording.js';

const shortestFlight = 50; // µs; the pace needs a typical flight also in a run without latency

export class JudgedRecording extends Recording {
  /** @param {object} data as the server sends it */
  constructor(data) {
    const { packets, typical } = withVisibleFlights(data);
    super({ ...data, packets, end: data.end + typical });
    this.judged = data.judged;
    this.ids = data.judged.nodes; // the page shows the program's names in place of the IDs
    const { judged, deliveries: { node } } = this;
    this.reasons = new Map(judged.missing.map((missing) => [missing.node, missing]));
    this.pauses = judged.faults.filter(({ paused }) => paused.length > 0)
      .map(({ paused, from, until }) => ({ nodes: paused, from, to: until }));
    this.dropTimes = judged.drops.map((drop) => drop.at);
    const flights = this.#flightsToWatch(typical);
    const margin = Math.ceil(typical / 2);
    this.start = Math.max(0, this.messages[0].at - margin);
    const ends = [...flights.map(([, to]) => to), ...judged.acks.map(({ end }) => end)];
    this.end = this.spreadEnd = ends.reduce((last, to) => Math.max(last, to), data.end) + margin;
    this.pace = new Pace(flights, typical, this.start, this.end);
    this.decimals = Math.min(6, Math.max(3, Math.ceil(7 - Math.log10(typical))));
    this.#keepInFlight();
    // A node may have had the value, and lack it in its final read.
    this.lostAt = this.lostAt.map((t, i) => this.reasons.has(node[i]) ? Math.min(t, this.end) : t);
    [0, -1].forEach((message) => this.losses.set(message, this.lostAt.toSorted(ascending)));
    const faultTimes = judged.faults.flatMap(({ from, until }) => [from, until]);
    this.turns = [...this.turns, ...faultTimes, this.end].sort(ascending);
  }

  /**
   * @param {number} typical the length of a typical flight
   * @returns {number[][]} the first copies, the first and last other packet to each node that does not
   *   get the value by it, and the moments of crashes and of arrivals from unknown senders
   */
  #flightsToWatch(typical) {
    const { packets: { to, start, end, kind }, deliveries: { at }, judged: { sources, in_flight } } = this;
    const unfinished = new Set(in_flight);
    const failed = [...kind.keys()].filter((i) => kind[i] !== kinds.first && kind[i] !== kinds.duplicate &&
      !unfinished.has(i));
    const watched = [...Map.groupBy(failed, (i) => to[i]).values()].flatMap((list) => [list[0], list.at(-1)]);
    const crashes = this.outages.filter(({ peer }) => peer < 0).flatMap((outage) => [outage.from, outage.to]);
    const moments = [...at.filter((_, i) => sources[i].packet < 0), ...crashes.filter(Number.isFinite)];
    const firstCopies = sources.map(({ packet }) => packet).filter((i) => i >= 0);
    return [
      ...[...firstCopies, ...watched].map((i) => [start[i], end[i]]),
      ...moments.map((t) => [t, t + Math.ceil(typical / 4)]),
    ];
  }

  /**
   * keepInFlight places the packets that never arrived halfway along their links at the end.
   * @returns {void}
   */
  #keepInFlight() {
    const { start, end } = this.packets;
    for (const i of this.judged.in_flight) {
      end[i] = 2 * this.end - start[i];
      this.longestFlight = Math.max(this.longestFlight, end[i] - start[i]);
    }
    this.landings = Float64Array.from(end).sort();
  }

  /**
   * path lists the nodes over which the value came, as far back as the senders are known.
   * @param {number} node
   * @param {number} t
   * @returns {number[]}
   */
  path(node, t) {
    const { deliveries, judged: { sources } } = this;
    let i = this.deliveryOf(node, 0, t);
    const nodes = i < 0 ? [] : [node];
    for (; i >= 0 && deliveries.from[i] >= 0; i = sources[i].parent) {
      nodes.unshift(deliveries.from[i]);
    }
    return nodes;
  }

  /**
   * @param {number} t
   * @returns {{packet: number, at: number, cause: number}[]} the losses of packets until then
   */
  dropsUntil(t) {
    return this.judged.drops.slice(0, countUntil(this.dropTimes, t));
  }
}

/**
 * withVisibleFlights shows a packet that was dropped at once for as long as others take to arrive.
 * @param {object} data as the server sends it
 * @returns {{packets: object, typical: number}} typical is the median time to arrive, or else to be lost, in µs
 */
function withVisibleFlights({ packets, messages, judged, end: last }) {
  const { start, end, kind } = packets;
  const unfinished = new Set(judged.in_flight);
  const lengths = (start ?? []).map((at, i) => end[i] - at);
  const arrived = lengths.filter((_, i) => kind[i] !== kinds.lost && !unfinished.has(i));
  const flights = (arrived.length > 0 ? arrived : lengths.filter((length) => length > 0)).sort(ascending);
  const withoutPackets = Math.max(1000, Math.round((last - messages[0].at) / 20));
  const typical = Math.max(shortestFlight, flights[flights.length >> 1] ?? withoutPackets);
  const ends = end?.map((at, i) => kind[i] === kinds.lost ? Math.max(at, start[i] + typical) : at);
  return { packets: { ...packets, end: ends }, typical };
}
