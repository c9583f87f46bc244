// @ts-check
// The coverage of a recording at any of its moments, and when it reaches a level. Both follow the definitions of the Go
// package spread, and a browser test compares them with the simulator's: times are those of the first deliveries.
import { ascending, countUntil } from '../base/search.js';

const afterAll = Number.MAX_VALUE; // unlike Infinity, it is before the end of an outage that never ends

export class Spread {
  constructor(recording) {
    const { deliveries, lostAt, judged, hasKeys, audience, counted } = recording;
    this.recording = recording;
    const crashes = recording.outages.filter((outage) => outage.peer < 0 && audience.counts(outage.node));
    this.crashed = new Intervals(crashes.map(({ from }) => from), crashes.map(({ to }) => to));

    // Shared state and a judged value must be at the nodes in the end, so a delivery that is lost does not count.
    const mustLast = judged || hasKeys;
    const first = firstDeliveries(recording);
    const finals = new Set(recording.finals);
    const isKept = (i) => lostAt[i] === Infinity && finals.has(deliveries.message[i]);
    this.deliveredAt = (mustLast ? counted.filter(isKept) : first).map((i) => deliveries.at[i]);
    this.population = mustLast ? this.#wanted(afterAll) : first.length + this.#missed(first);
  }

  // at returns the figures of a moment.
  at(t) {
    const wanted = this.#wanted(t);
    const has = this.recording.upToDate(t);
    return { has, wanted, coverage: wanted > 0 ? has / wanted : 0 };
  }

  // coverageOf returns the fraction of the live nodes that have one message.
  coverageOf(message, t) {
    return this.recording.holders(t, message) / Math.max(this.#live(t), 1);
  }

  // timeTo returns when a percentage of the nodes had received the messages, or undefined.
  timeTo(percent) {
    return this.deliveredAt[Math.ceil(this.population * percent / 100) - 1];
  }

  #live(t) {
    return this.recording.audience.size - this.crashed.count(t);
  }

  // wanted returns the number of deliveries that full coverage needs.
  #wanted(t) {
    return this.#live(t) * this.recording.finals.length;
  }

  /**
   * @param {number} node
   * @returns {number} from when the node is down until the end, or Infinity
   */
  #finalCrash(node) {
    return this.recording.downtimes.get(node)?.find(({ to }) => to === Infinity)?.from ?? Infinity;
  }

  /**
   * @param {number[]} first the result of firstDeliveries
   * @returns {number} how often a message has missed a node that is live at the end
   */
  #missed(first) {
    const atLiveNodes = first.filter((i) => this.#finalCrash(this.recording.deliveries.node[i]) === Infinity);
    return this.#wanted(afterAll) - atLiveNodes.length;
  }
}

/**
 * @param {import('../run/recording.js').Recording} recording
 * @returns {number[]} the deliveries in the audience, without those that a restart has made necessary again, and
 *   without the estimated ones at removed nodes
 */
function firstDeliveries({ n, counted, removed, deliveries: { node, message } }) {
  const reported = counted.filter((i) => !removed.includes(node[i]));
  const byMessageAndNode = Map.groupBy(reported, (i) => message[i] * n + node[i]);
  return [...byMessageAndNode.values()].map(([first]) => first);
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
