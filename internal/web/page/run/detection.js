// @ts-check
// What the picture needs to draw failure detection at a moment: the opinions of the nodes, their probes and phi. The
// results of the run come from the program; see findings.js.
import { ascending, countUntil } from '../base/search.js';
import { findLead } from './lead.js';
import { findProbing, indirectAnswers } from './probing.js';

/**
 * Probe is one test of whether a node is alive; see probes.go. A time is absent if that step did not happen.
 * @typedef {object} Probe
 * @property {number} from
 * @property {number} to
 * @property {number} sent
 * @property {number} [arrived]
 * @property {number} [answered]
 * @property {{from: number, sent: number, answered?: number}} [request] of an indirect probe
 * @property {boolean} [checks_link] its failure leads to no suspicion
 */

/** @typedef {{node: number, lowest: number[], highest: number[]}} PhiSeries */

const usualFlight = 10_000; // µs, for a run in which no probe arrives

export class Detection {
  /** @param {import('./recording.js').Recording} recording with its members and its outages */
  constructor(recording) {
    const { members, members: { probes, phi }, round } = recording;
    this.recording = recording;
    const downtimes = [...recording.downtimes.values()].flat();
    this.downTimes = downtimes.map(({ from }) => from).sort(ascending);
    this.upTimes = downtimes.map(({ to }) => to).sort(ascending);
    this.opinions = members.history();
    this.times = this.opinions.map(({ at }) => at);
    const firstCrash = recording.outages.find((outage) => outage.peer < 0 && !recording.absences.has(outage));
    const firstAccusation = this.opinions.find(({ state }) => state !== 'alive');
    /** When a node first crashes or is accused; Infinity if that never happens. */
    this.firstFailure = Math.min(firstCrash?.from ?? Infinity, firstAccusation?.at ?? Infinity);
    this.lead = findLead(this);

    /** @type {Probe[]} */
    this.probes = probes?.list ?? [];
    this.probeTimes = this.probes.map(({ sent }) => sent);
    this.timeout = probes?.timeout ?? 0;
    const flights = this.probes.filter(({ arrived }) => arrived >= 0).map(({ sent, arrived }) => arrived - sent);
    /** The median time that a probe takes to arrive. Packets that have no such time are shown for as long. */
    this.flight = flights.sort(ascending)[flights.length >> 1] || round / 4 || usualFlight;
    this.probing = findProbing(this);
    this.indirectAnswers = indirectAnswers(this.probes);
    /** @type {Map<number, PhiSeries>} by node */
    this.phi = new Map(phi?.series.map((series) => [series.node, series]));
  }

  /**
   * @param {Probe} probe
   * @returns {boolean} whether its timeout passed without an answer, before the end of the run
   */
  isUnanswered({ sent, answered = this.recording.runEnd }) {
    return answered - sent > this.timeout;
  }

  /**
   * @returns {number | undefined} the last moment at which the most nodes consider a live node dead, or else suspect
   *   one; undefined if no node errs
   */
  worstMistake() {
    const wrong = this.opinions.filter(({ state, member, at }) => state !== 'alive' && !this.isDown(member, at));
    const deaths = wrong.filter(({ state }) => state === 'dead');
    const candidates = deaths.length > 0 ? deaths : wrong;
    const count = (/** @type {import('./members.js').Opinion} */ { gone, suspect }) => gone || suspect;
    return candidates.reduce((worst, each) => count(each) >= count(worst) ? each : worst, candidates[0])?.at;
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {boolean}
   */
  isDown(node, t) {
    return this.recording.downtimes.get(node)?.some(({ from, to }) => from <= t && t < to) ?? false;
  }

  /**
   * @param {number} t
   * @returns {number} how many nodes are neither crashed nor absent
   */
  live(t) {
    return this.recording.n - countUntil(this.downTimes, t) + countUntil(this.upTimes, t);
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {number} how many other nodes are live
   */
  observers(node, t) {
    return this.live(t) - (this.isDown(node, t) ? 0 : 1);
  }

  /**
   * @param {number} node
   * @param {'lowest' | 'highest'} which of the values that the running nodes have
   * @param {number} t
   * @returns {number | null} the phi of a node, if it was read
   */
  phiAt(node, which, t) {
    const values = this.phi.get(node)?.[which];
    if (!values) {
      return null;
    }
    const place = Math.min(values.length - 1, t / this.recording.members.phi.interval);
    const [last, next] = [values[Math.floor(place)], values[Math.ceil(place)]];
    // Phi rises steadily between two samples, unless a heartbeat makes it drop.
    return last >= 0 ? last + Math.max(0, next - last) * (place % 1) : null;
  }
}
