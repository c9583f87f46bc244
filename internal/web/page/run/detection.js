// @ts-check
// The history of failure detection in a recording: who was suspected and declared dead, when, and after which
// probes. The metrics follow detection.Meter, and a browser test compares the two.
import { ascending, countUntil } from '../base/search.js';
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

/**
 * Episode is the time in which a node is down, or in which some node does not consider it alive. A time is absent
 * if that did not happen. After a restart, further suspicions and declarations do not count.
 * @typedef {object} Episode
 * @property {number} node
 * @property {number} [crashed]
 * @property {number} [restarted]
 * @property {number} [noticed] when it was first suspected or declared dead
 * @property {number} [accuser] the node that did so
 * @property {number} [suspected] when it was first suspected
 * @property {number} [lastSuspected]
 * @property {number} [declared] when it was first declared dead
 * @property {number} [lastDeclared]
 * @property {number} [knownToAll] when all live nodes considered it dead
 * @property {number} [refuted] when a node first considered it alive again
 * @property {number} [cleared] when all did
 */

/** @typedef {{node: number, lowest: number[], highest: number[]}} PhiSeries */

const usualFlight = 10_000; // µs, for a run in which no probe arrives

export class Detection {
  /** @type {Episode[]} */
  episodes = [];
  /** @type {Map<number, Episode>} by node */
  #open = new Map();

  /** @param {import('./recording.js').Recording} recording with its members and its outages */
  constructor(recording) {
    const { members, members: { probes, phi }, round } = recording;
    this.recording = recording;
    const crashes = [...recording.crashes.values()].flat();
    const downtimes = [...recording.downtimes.values()].flat();
    this.downTimes = downtimes.map(({ from }) => from).sort(ascending);
    this.upTimes = downtimes.map(({ to }) => to).sort(ascending);
    this.opinions = members.history();
    this.times = this.opinions.map(({ at }) => at);
    this.#findEpisodes(crashes.toSorted((a, b) => a.from - b.from));
    const ofCrashes = this.episodes.filter(({ crashed }) => crashed !== undefined);
    const paused = new Set(members.pauses.flatMap(({ nodes }) => nodes));
    const ofPauses = this.episodes.filter(({ node }) => paused.has(node));
    /** The episodes that the page tells of: those of crashes, or else those of pauses, or else all. */
    this.main = [ofCrashes, ofPauses].find((episodes) => episodes.length > 0) ?? this.episodes;
    this.subjects = [...new Set(this.main.map(({ node }) => node))];
    /** @type {Episode | undefined} the first one that was noticed */
    this.lead = this.main.filter(({ noticed }) => noticed >= 0).sort((a, b) => a.noticed - b.noticed)[0];
    this.falseSuspicions = this.#mistakes('suspect');
    this.falsePositives = this.#mistakes('dead');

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
   * @param {{node: number, from: number, to: number}[]} crashes ascending
   * @returns {void}
   */
  #findEpisodes(crashes) {
    let next = 0;
    const crashUntil = (/** @type {number} */ t) => {
      for (; crashes[next]?.from <= t; next++) {
        const { node, from, to } = crashes[next];
        this.#begin({ node, crashed: from, restarted: Number.isFinite(to) ? to : undefined });
      }
    };
    for (const opinion of this.opinions) {
      crashUntil(opinion.at);
      const isAccused = opinion.state !== 'alive';
      const episode = this.#open.get(opinion.member) ?? (isAccused && this.#begin({ node: opinion.member }));
      if (episode && isAccused) {
        this.#accuse(episode, opinion);
      } else if (episode) {
        this.#acquit(episode, opinion);
      }
    }
    crashUntil(Infinity);
  }

  /**
   * @param {Episode} episode
   * @returns {Episode} the same
   */
  #begin(episode) {
    this.episodes.push(episode);
    this.#open.set(episode.node, episode);
    return episode;
  }

  /**
   * @param {Episode} episode
   * @param {import('./members.js').Opinion} opinion that the node is suspect or gone
   * @returns {void}
   */
  #accuse(episode, { at, node, member, state, before, gone }) {
    if (at >= episode.restarted) {
      return;
    }
    episode.noticed ??= at;
    episode.accuser ??= node;
    if (state === 'suspect') {
      episode.suspected ??= at;
      episode.lastSuspected = before === 'alive' ? at : episode.lastSuspected ?? at;
      return;
    }
    episode.declared ??= at;
    episode.lastDeclared = at;
    if (gone === this.observers(member, at)) {
      episode.knownToAll ??= at;
    }
  }

  /**
   * @param {Episode} episode
   * @param {import('./members.js').Opinion} opinion that the node is alive
   * @returns {void}
   */
  #acquit(episode, { at, member, before, isForgotten, suspect, gone }) {
    if (before === 'alive' || this.isDown(member, at)) {
      return;
    }
    if (!isForgotten) {
      episode.refuted ??= at;
    }
    if (suspect + gone === 0) {
      episode.cleared = at;
      this.#open.delete(member);
    }
  }

  /**
   * @param {string} state
   * @returns {number[]} when nodes gave a live member that state without being told
   */
  #mistakes(state) {
    return this.opinions.filter((opinion) => opinion.state === state && opinion.by === opinion.node &&
      !this.isDown(opinion.member, opinion.at)).map(({ at }) => at);
  }

  /**
   * @param {Probe} probe
   * @returns {boolean} whether its timeout passed without an answer, before the end of the run
   */
  isUnanswered({ sent, answered = this.recording.runEnd }) {
    return answered - sent > this.timeout;
  }

  /**
   * @returns {number | undefined} when the most nodes consider a live node dead, or else when the most suspect the last
   *   live node that they do; undefined if no node errs
   */
  worstMistake() {
    const wrong = this.opinions.filter(({ state, member, at }) => state !== 'alive' && !this.isDown(member, at));
    const deaths = wrong.filter(({ state }) => state === 'dead');
    const since = this.episodes.findLast(({ crashed, noticed }) => crashed === undefined && noticed >= 0)?.noticed;
    const candidates = deaths.length > 0 ? deaths : wrong.filter(({ at }) => at >= since);
    const count = (/** @type {import('./members.js').Opinion} */ { gone, suspect }) => gone || suspect;
    return candidates.reduce((worst, each) => count(each) > count(worst) ? each : worst, candidates[0])?.at;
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
   * @returns {number[]} the nodes that are paused; a crash ends a pause
   */
  paused(t) {
    const { recording } = this;
    return recording.members.pauses.filter(({ from, to = Infinity }) => from <= t && t < to)
      .flatMap(({ nodes, from }) => nodes.filter((node) => recording.nextCrash(node, from) > t));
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
   * @param {'noticed' | 'declared' | 'lastDeclared'} step
   * @param {number} t
   * @returns {number} the mean time from a crash to a step, of the crashes that have had it by then; or NaN
   */
  meanDelay(step, t) {
    const delays = this.main.filter((episode) => episode.crashed >= 0 && episode[step] <= t)
      .map((episode) => episode[step] - episode.crashed);
    return delays.reduce((sum, delay) => sum + delay, 0) / delays.length;
  }

  /**
   * @param {number[]} times ascending
   * @returns {{suspect: number, gone: number}[]} at each time, the opinions about all subjects together
   */
  totals(times) {
    const subjects = new Set(this.subjects);
    const total = { alive: 0, suspect: 0, dead: 0, left: 0 };
    let next = 0;
    return times.map((t) => {
      for (; this.times[next] <= t; next++) {
        const { member, state, before } = this.opinions[next];
        if (subjects.has(member)) {
          total[state]++;
          total[before]--;
        }
      }
      return { suspect: total.suspect, gone: total.dead + total.left };
    });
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
