// @ts-check
// The spread metrics of a recording, for any of its moments. They follow the definitions of the Go package
// spread, and a browser test compares them with the simulator's: only live nodes of the audience count, a
// restarted one with what it has received since its restart. In a judged run, the hops and the duplicates of
// nodes that lose the value still count, as in the judge's report and in the text of gossip replay.
import { ascending, countUntil } from '../base/search.js';
import { neededOf } from '../run/parts.js';
import { kinds, range, refusals } from '../run/recording.js';

const afterAll = Number.MAX_VALUE; // unlike Infinity, it is before the end of an outage that never ends

export class Spread {
  constructor(recording) {
    const { deliveries, packets, lostAt, judged, audience, counted } = recording;
    this.recording = recording;
    const crashes = recording.outages.filter((outage) => outage.peer < 0 && audience.counts(outage.node));
    this.crashed = new Intervals(crashes.map(({ from }) => from), crashes.map(({ to }) => to));
    const redundant = [kinds.duplicate, refusals.ignored]; // the simulator counts both
    const duplicates = range(0, packets.kind.length)
      .filter((i) => redundant.includes(packets.kind[i]) && audience.counts(packets.to[i]));
    this.duplicates = new Copies(packets, duplicates, packets.end,
      (i) => judged ? Infinity : recording.nextCrash(packets.to[i], packets.end[i]));
    // A lost packet keeps no other sign of its kind than its message.
    const isCopy = (i) => packets.kind[i] !== kinds.control && packets.message[i] >= 0;
    this.copiesSent = new Copies(packets, range(0, packets.kind.length).filter(isCopy), packets.start, () => Infinity);
    this.holdersByHop = new Map([...Map.groupBy(counted, (i) => deliveries.hop[i])].map(([hop, list]) =>
      [hop, new Intervals(list.map((i) => deliveries.at[i]), list.map((i) => lostAt[i]))]));
    let highest = 0;
    this.highestHopSoFar = deliveries.hop.map((hop) => highest = Math.max(highest, hop));
    const finals = new Set(recording.finals);
    const isKept = (i) => lostAt[i] === Infinity && finals.has(deliveries.message[i]);
    this.keptAt = counted.filter(isKept).map((i) => deliveries.at[i]); // the deliveries that count at the end
  }

  // at returns the figures of a moment.
  at(t) {
    const wanted = this.#wanted(t);
    const has = this.recording.upToDate(t);
    return {
      has, wanted, coverage: wanted > 0 ? has / wanted : 0, hops: this.#lastHop(t),
      sent: countUntil(this.recording.packets.start, t), duplicates: this.duplicates.count(t),
      copies: this.copiesSent.count(t),
    };
  }

  // coverageOf returns the fraction of the live nodes that have one message.
  coverageOf(message, t) {
    return this.recording.holders(t, message) / Math.max(this.#live(t), 1);
  }

  // timeTo returns when a percentage of the nodes that are live at the end had the messages, or undefined.
  timeTo(percent) {
    return this.keptAt[Math.ceil(this.#wanted(afterAll) * percent / 100) - 1];
  }

  #live(t) {
    return this.recording.audience.size - this.crashed.count(t);
  }

  // wanted returns the number of deliveries that full coverage needs.
  #wanted(t) {
    return this.#live(t) * this.recording.finals.length;
  }

  #lastHop(t) {
    let hop = this.highestHopSoFar[countUntil(this.recording.deliveries.at, t) - 1] ?? 0;
    while (hop > 0 && !this.recording.judged && !this.holdersByHop.get(hop)?.count(t)) {
      hop--;
    }
    return hop;
  }
}

// Copies counts packets as copies of their messages, so a part is a fraction. Packet i counts from starts[i] until
// endOf(i).
class Copies {
  constructor(packets, list, starts, endOf) {
    const byNeeded = Map.groupBy(list, (i) => neededOf(packets, i) ?? 1);
    this.groups = [...byNeeded].map(([needed, group]) =>
      ({ needed, intervals: new Intervals(group.map((i) => starts[i]), group.map(endOf)) }));
  }

  count(t) {
    return this.groups.reduce((sum, { needed, intervals }) => sum + intervals.count(t) / needed, 0);
  }
}

// Intervals counts how many intervals contain a moment. Each includes its start and excludes its end.
class Intervals {
  constructor(starts, ends) {
    this.starts = starts.sort(ascending);
    this.ends = ends.filter(Number.isFinite).sort(ascending);
  }

  count(t) {
    return countUntil(this.starts, t) - countUntil(this.ends, t);
  }
}
