// A recorded run, with quick answers about any of its moments. Times are in µs since its start. Nodes,
// messages, packets and deliveries are indexes. Message -1 means all messages together.
import { ascending, countUntil } from '../base/search.js';
import { withNamedColors } from '../base/value_colors.js';
import { Audience } from './audience.js';
import { Detection } from './detection.js';
import { Estimates } from './estimates.js';
import { withoutIgnoredMessage } from './findings.js';
import { Members } from './members.js';
import { sharePace } from './scenes.js';
import { States } from './states.js';

const maxFlying = 2000; // packets in the picture
const maxWait = 3; // how many times as long as the spread a run plays, to show its nodes stop and its packets land
const gapFactor = 4; // a delivery that takes so many times as long as the one before it is late

// What packets meant to their receivers. Control packets carry no message.
export const kinds = { first: 0, duplicate: 1, lost: 2, control: 3 };
// Further kinds, for copies and parts that were neither the first nor a duplicate.
export const refusals = { rejected: 4, ignored: 5 };

export class Recording {
  start = 0; // of the playback
  // These are absent from the data of most runs; see byzantine.go.
  conducts;
  texts;
  byzantine;
  subscribers;
  topic;
  /** @type {number[]} by node */
  ids;
  round = 0; // its length; 0 if the run has no rounds
  /** @type {Detection | undefined} only if the run has a membership and comes from a trace */
  detection;
  showsDetection = false; // it is the subject of the run, alone or beside the messages
  /** @type {import('./pace.js').PiecewisePace | undefined} replaces the even pace of the player */
  pace;
  /** @type {States | undefined} only if the protocol describes its nodes */
  states;
  /** @type {Estimates | undefined} only if the protocol aggregates */
  estimates;
  /** @type {{text: string, from: number, to?: number, nodes?: number[], cut?: number[]}[] | undefined} see faults.go */
  fault_spans;
  /** @type {number[]} the nodes that are absent at the start */
  newcomers = [];
  /** @type {number[]} the nodes of a running network that can no longer report; they are absent all the time */
  removed = [];
  /** @type {string[]} what has happened since to each of the removed nodes, such as "crashed" */
  fates = [];
  isCatchUp = false; // its times count from the start of the catch-up, and not from the sending of its messages
  isOfRunningNetwork = false; // its faults began before the recording
  /** @type {{nodes: number[], from: number, to?: number}[]} */
  pauses = [];
  /** @type {import('./findings.js').Findings} empty without a membership, and for real processes */
  findings = {};
  /** @type {number | undefined} the end of the playback without all details */
  #briefEnd;

  constructor(received) {
    const data = withoutIgnoredMessage(received);
    Object.assign(this, withoutNulls(data));
    this.n = data.ids.length;
    // Old messages that come late are there from the start.
    this.messages = withNamedColors(this.messages).map((sent) => ({ ...sent, at: Math.max(0, sent.at) }));
    this.packets = withoutNulls(data.packets);
    this.deliveries = withoutNulls(data.deliveries);
    this.outages = [...listOutages(withoutNulls(data.changes)), ...(data.fault_spans ?? []).flatMap(cutLinks)]
      .sort((a, b) => a.from - b.from);
    this.downtimes = Map.groupBy(this.outages.filter(isOfNode), (outage) => outage.node);
    /** The first downtime of each newcomer, which ends when it joins, and that of each removed node. */
    this.absences = new Set([...this.newcomers, ...this.removed].map((node) => this.downtimes.get(node)[0]));
    const crashes = this.outages.filter((outage) => isOfNode(outage) && !this.absences.has(outage));
    this.crashes = Map.groupBy(crashes, (outage) => outage.node);
    this.turns = this.outages.flatMap((outage) => [outage.from, outage.to]).sort(ascending);
    const { start, end } = this.packets;
    /** @type {number[]} by packet */
    this.sentAt = start;
    // Packets of a round take no time. To be seen, they travel during the round before.
    this.packets.start = start.map((at, i) => at === end[i] ? at - 0.75 * this.round : at);
    this.longestFlight = this.packets.start.reduce((longest, at, i) => Math.max(longest, end[i] - at), 0);
    this.landings = Float64Array.from(end).sort();
    this.audience = new Audience(this);
    this.#sortDeliveries();
    this.states = data.protocol_states && new States(data.protocol_states);
    this.members = data.members && new Members(data.members, data.ids, data.names);
    this.estimates = data.estimates &&
      new Estimates(withoutNulls(data.estimates), data.curves ?? [], this.audience, this.n);
    this.runEnd = data.end;
    this.#findEnds(data);
    if (data.members?.by ?? data.members?.probes ?? data.members?.phi) {
      this.#addDetection(data.members.full_view);
    }
  }

  /**
   * findEnds decides how long the run plays.
   * @param {object} data as the server sends it
   * @returns {void}
   */
  #findEnds(data) {
    const { deliveries, outages, estimates, members, runEnd } = this;
    const lastText = (data.texts ?? []).reduce((latest, { at }) => Math.max(latest, at), 0);
    /** When a node last changes in the picture, other than by the optional marks. */
    this.lastChange = Math.max(deliveries.at.at(-1) ?? 0, estimates?.moveTimes.at(-1) ?? 0, outages.at(-1)?.from ?? 0,
      this.#lastUnusedPart(), data.conducts?.at(-1).at ?? 0, lastText);

    /** After it, only the membership and the optional marks have something to show. */
    this.spreadEnd = Math.min(runEnd, this.lastChange + this.longestFlight) || 1;
    const latest = maxWait * this.spreadEnd;
    const lastStop = Math.min(this.states?.stopTimes.at(-1) ?? 0, latest);
    const lastLanding = this.landings[countUntil(this.landings, runEnd) - 1] ?? 0;
    const lastOverlayChange = data.overlay?.at?.at(-1) ?? 0;
    this.end = Math.max(this.spreadEnd, lastStop, lastLanding <= latest ? lastLanding : 0, lastOverlayChange);

    if (estimates) {
      this.end = runEnd || 1;
    } else if (members) {
      this.spreadEnd = deliveries.at.at(-1) || this.end;
      this.end = Math.max(this.end, members.turns.at(-1) ?? 0);
    }
  }

  /**
   * @param {boolean} hasFullView whether each node has an opinion of every other
   * @returns {void}
   */
  #addDetection(hasFullView) {
    this.detection = new Detection(this);
    const isOnlySubject = this.messages.length === 0 && !this.estimates;
    this.showsDetection = isOnlySubject || hasFullView && !this.estimates;
    if (isOnlySubject) {
      this.end = this.spreadEnd = Math.max(this.end, this.runEnd);
      this.members.showsLinks = !this.members.probes;
      this.members.showsAllViews = this.members.only_views;
    } else if (this.showsDetection && this.detection.lead) {
      this.end = Math.max(this.end, Math.min(this.runEnd, Math.round(1.03 * this.end))); // lets the last marks fade
    }
    sharePace([this]);
  }

  /**
   * playAllPackets lets the run play until its last packet lands, or only as long as something new happens.
   * @param {boolean} isWanted
   * @returns {void}
   */
  playAllPackets(isWanted) {
    this.#briefEnd ??= this.end;
    const lastLanding = Math.min(this.runEnd, this.landings.at(-1) ?? 0);
    this.end = isWanted ? Math.max(this.#briefEnd, lastLanding) : this.#briefEnd;
  }

  /** @returns {boolean} whether playAllPackets has made the playback longer */
  get playsTail() {
    return this.end > this.#briefEnd;
  }

  /** @returns {boolean} whether the findings deserve space, which they do not beside messages if nothing fails */
  get showsFindings() {
    const hasFailure = Number.isFinite(this.detection?.firstFailure);
    return Boolean(this.findings.verdict) || this.showsDetection && (this.messages.length === 0 || hasFailure);
  }

  /** @returns {number} when the last unused part arrives, so that a run shows the nodes that never get enough */
  #lastUnusedPart() {
    const { part = [], kind, end } = this.packets;
    const isUnused = (/** @type {number} */ i) => part[i] >= 0 && kind[i] === refusals.ignored;
    return range(0, part.length).filter(isUnused).reduce((latest, i) => Math.max(latest, end[i]), 0);
  }

  #sortDeliveries() {
    const { node, at, message } = this.deliveries;
    const all = range(0, at.length);
    const replacedAt = this.#followKeys();
    const lostAt = (i) => Math.min(this.nextCrash(node[i], at[i]), replacedAt[i] ?? Infinity);
    this.lostAt = all.map(lostAt);
    this.byNode = Map.groupBy(all, (i) => node[i]);
    this.counted = all.filter((i) => this.audience.counts(node[i]));
    const lists = [...Map.groupBy(this.counted, (i) => message[i]), [-1, this.counted]];
    this.gains = new Map(lists.map(([m, list]) => [m, list.map((i) => at[i])]));
    this.losses = new Map(lists.map(([m, list]) => [m, list.map((i) => this.lostAt[i]).sort(ascending)]));
  }

  // The values of one key are messages that share a slot; any other message has its own. This returns when
  // each delivery is replaced by the next one of its slot, and finds the message with which each slot ends.
  #followKeys() {
    const { node, at, message } = this.deliveries;
    const names = this.messages.map(({ key }, i) => key ?? i);
    const slots = new Map([...new Set(names)].map((name, slot) => [name, slot]));
    this.slots = names.map((name) => slots.get(name));
    this.finals = [...slots.keys()].map((name) => typeof name === 'number' ? name : names.indexOf(name));
    this.hasKeys = this.messages.some(({ key }) => key);
    const [replacedAt, latest] = [[], new Map()];
    for (let i = 0; this.hasKeys && i < at.length; i++) {
      const slot = this.slots[message[i]];
      const place = slot * this.n + node[i];
      if (latest.has(place)) {
        replacedAt[latest.get(place)] = at[i];
      }
      latest.set(place, i);
      this.finals[slot] = message[i];
    }
    return replacedAt;
  }

  /** @returns {number} how long the deliveries took, without a few late ones, which would make all others alike */
  get late() {
    const { at, message } = this.deliveries;
    const all = at.map((time, i) => time - this.messages[message[i]].at).sort(ascending);
    const delays = withoutStragglers(all);
    const usual = delays[Math.floor(delays.length * 0.98)];
    return (delays.at(-1) < 1.25 * usual ? delays.at(-1) : usual) || 1;
  }

  // nextCrash returns when a node loses what it received at time t, or Infinity.
  nextCrash(node, t) {
    if (this.removed.includes(node)) {
      return t;
    }
    return Math.max(t, this.crashes.get(node)?.find(({ to }) => to > t)?.from ?? Infinity);
  }

  // holders counts the nodes of the audience that have the message; who crashed has lost it. For all messages,
  // it is the sum.
  holders(t, message) {
    return countUntil(this.gains.get(message) ?? [], t) - countUntil(this.losses.get(message) ?? [], t);
  }

  // upToDate is the sum of the holders, but of a key only its last value counts.
  upToDate(t) {
    return (this.hasKeys ? this.finals : [-1]).reduce((sum, last) => sum + this.holders(t, last), 0);
  }

  // deliveryOf returns the last one by then, or -1.
  deliveryOf(node, message, t) {
    const { at, message: messages } = this.deliveries;
    const fits = (i) => at[i] <= t && (message < 0 || messages[i] === message);
    return this.byNode.get(node)?.findLast(fits) ?? -1;
  }

  // path lists the nodes over which the message or its last part came, from its origin to the node.
  path(node, t, message) {
    const nodes = [];
    let i = this.deliveryOf(node, message, t);
    while (i >= 0 && nodes.length < this.n) {
      const route = this.deliveries.routes?.[i];
      if (route) {
        return [...route.path, ...nodes];
      }
      nodes.unshift(this.deliveries.node[i]);
      i = this.deliveryOf(this.deliveries.from[i], message, this.deliveries.at[i]);
    }
    return nodes;
  }

  // flying counts the packets on their way.
  flying(t) {
    return countUntil(this.packets.start, t) - countUntil(this.landings, t);
  }

  // inFlight lists them, but of a crowd only every second, fourth ... of those that bring nothing new.
  inFlight(t) {
    const { start, end, kind } = this.packets;
    const every = 2 ** Math.floor(Math.log2(1 + this.flying(t) / maxFlying));
    const shown = [];
    for (let i = countUntil(start, t - this.longestFlight - 1); start[i] <= t; i++) {
      if (end[i] > t && (kind[i] === kinds.first || i % every === 0)) {
        shown.push(i);
      }
    }
    return shown;
  }

  // down lists the nodes that are crashed or absent.
  down(t) {
    return this.#outagesAt(t).filter(isOfNode).map(({ node }) => node);
  }

  crashed(t) {
    return this.#outagesAt(t).filter((outage) => isOfNode(outage) && !this.absences.has(outage))
      .map(({ node }) => node);
  }

  /**
   * @param {number} t
   * @returns {number[]} the nodes that are paused; a crash ends a pause
   */
  paused(t) {
    return this.pauses.filter(({ from, to = Infinity }) => from <= t && t < to)
      .flatMap(({ nodes, from }) => nodes.filter((node) => this.nextCrash(node, from) > t));
  }

  // brokenLinks lists both ends of each, and whether it is broken only from the first to the second.
  brokenLinks(t) {
    return this.#outagesAt(t).filter((outage) => !isOfNode(outage))
      .map(({ node, peer, oneWay }) => [node, peer, oneWay]);
  }

  #outagesAt(t) {
    return this.outages.filter(({ from, to }) => from <= t && t < to);
  }
}

// range lists the indexes from begin until before end.
export function range(begin, end) {
  return Array.from({ length: end - begin }, (_, i) => begin + i);
}

const isOfNode = (outage) => outage.peer < 0;

/**
 * @param {number[]} delays ascending
 * @returns {number[]} those before the first large gap in the last quarter of the delays that are not 0
 */
function withoutStragglers(delays) {
  const zeros = countUntil(delays, 0);
  const lastQuarter = zeros + 0.75 * (delays.length - zeros);
  const isAfterGap = (/** @type {number} */ delay, /** @type {number} */ i) =>
    i >= lastQuarter && delay > gapFactor * delays[i - 1];
  const first = delays.findIndex(isAfterGap);
  return first < 0 ? delays : delays.slice(0, first);
}

function withoutNulls(lists) {
  return Object.fromEntries(Object.entries(lists).map(([name, list]) => [name, list ?? []]));
}

// listOutages says from when to when nodes (their peer is -1) and links were down. Both ends report a link.
function listOutages({ node, peer, at, up, one_way }) {
  const outages = [];
  const lasts = new Map();
  for (let i = 0; i < at.length; i++) {
    const oneWay = one_way?.[i] ?? false;
    const [second, first] = oneWay ? [peer[i], node[i]] : [node[i], peer[i]].sort(ascending);
    const key = `${first} ${second} ${oneWay}`;
    const isDown = lasts.get(key)?.to === Infinity;
    if (up[i] && isDown) {
      lasts.get(key).to = at[i];
    } else if (!up[i] && !isDown) {
      lasts.set(key, { node: first, peer: second, oneWay, from: at[i], to: Infinity });
      outages.push(lasts.get(key));
    }
  }
  return outages;
}

/**
 * @param {{from: number, to?: number, cut?: number[]}} fault
 * @returns {object[]} outages for the links that it cuts, which no node reports
 */
function cutLinks({ from, to = Infinity, cut = [] }) {
  const pairs = range(0, cut.length / 2).map((i) => [cut[2 * i], cut[2 * i + 1]]);
  const isCut = new Set(pairs.map(String));
  return pairs.map(([node, peer]) => ({ node, peer, oneWay: !isCut.has(`${peer},${node}`), from, to }))
    .filter(({ node, peer, oneWay }) => oneWay || node < peer);
}
