// @ts-check
// What the caption says about failure detection at a moment.
import { countUntil } from '../base/search.js';
import { amount, number, percent } from '../base/words.js';

/** @typedef {{figure: string, text: string}} Headline */
/** @typedef {import('../run/recording.js').Recording} Recording */

const space = '\u00a0'; // keeps a node's number on its line

/**
 * @param {import('./side.js').Side} side
 * @param {number} t
 * @returns {Headline | undefined} none while messages spread, or if nothing has failed in a run with messages
 */
export function memberHeadline({ recording }, t) {
  const { detection, members, messages, spreadEnd, pace } = recording;
  if (!recording.showsDetection) {
    return undefined;
  }
  if (members.only_views) {
    return describeViews(recording, t);
  }

  const verdict = t >= recording.end && describeVerdict(recording);
  if (verdict) {
    return verdict;
  }

  const hasBegun = detection.firstFailure <= t;
  const isProbing = t >= detection.probing?.steps[0].at && t < detection.probing.end;
  // The final coverage stays for a moment.
  const hasSpread = () => t > spreadEnd && t >= pace.after(spreadEnd, 1);
  const paused = recording.paused(t);
  const hasFailure = hasBegun || isProbing || paused.length > 0 && detection.lead;
  if (messages.length > 0 && !(hasSpread() && hasFailure)) {
    return undefined;
  }
  if (isProbing) {
    return { figure: 'Probe', text: describeProbing(recording, t) };
  }

  members.go(t);
  const accused = [...recording.ids.keys()].filter((node) => members.markOf(node));
  const falselyDead = accused.filter((node) => members.counts[node].dead > 0 && !detection.isDown(node, t));
  if (falselyDead.length === 1) { // a false positive matters more than a correct detection
    return describeOne(recording, falselyDead[0], t);
  }

  const failed = [...new Set([...recording.crashed(t), ...accused])];
  if (failed.length > 0) {
    return describeFailed(recording, failed, t);
  }
  return paused.length === 1 ? describeOne(recording, paused[0], t) : describeCalm(recording, hasBegun, t);
}

/**
 * @param {Recording} recording
 * @returns {Headline | undefined} the first sentence of the verdict, if the pool has declared a live member dead
 */
function describeVerdict({ findings: { verdict, timeline } }) {
  return verdict && timeline?.deaths && { figure: 'Verdict', text: verdict[0] };
}

/**
 * @param {Recording} recording of a membership that reports only its views
 * @param {number} t
 * @returns {Headline} the number of dead links if nodes are down, or else the mean size of a view
 */
function describeViews({ ids, members, detection }, t) {
  members.go(t);
  const links = ids.flatMap((_, node) => members.linksOf(node));
  const live = detection.live(t);
  if (live < ids.length) {
    const dead = links.filter(([, peer]) => detection.isDown(peer, t)).length;
    return { figure: number(dead), text: `of ${amount(links.length, 'link')} lead to nodes that are down` };
  }
  return { figure: (links.length / live).toFixed(1), text: 'peers per node' };
}

/**
 * @param {Recording} recording
 * @param {boolean} hasRecovered whether some nodes were down or accused before
 * @param {number} t
 * @returns {Headline}
 */
function describeCalm({ detection, findings, end }, hasRecovered, t) {
  const suspicions = findings.false_suspicions;
  if (t >= end && suspicions > 0) {
    const text = `${suspicions === 1 ? 'suspicion' : 'suspicions'} in this run; now no node is suspected`;
    return { figure: `${number(suspicions)} false`, text };
  }

  const answers = countUntil(detection.indirectAnswers, t);
  if (answers > 0 && !hasRecovered) {
    return { figure: '0 false', text: `suspicions, although ${amount(answers, 'direct probe')} failed` };
  }
  const figure = `${number(detection.live(t))} live`;
  if (detection.probes.length > 0 && !hasRecovered) {
    return { figure, text: 'Nodes probe each other, and none is suspected' };
  }
  return { figure, text: `No node is considered dead${hasRecovered ? ' or suspected any more' : ''}` };
}

/**
 * @param {Recording} recording
 * @param {number} t during its probing
 * @returns {string}
 */
function describeProbing({ ids, detection: { probing } }, t) {
  const [asker, target, helper] = [probing.asker, probing.target, probing.helper].map((node) => `${space}${ids[node]}`);
  return {
    probes: `Node${asker} probes node${target} and gets no answer`,
    asks: `Node${asker} asks other nodes to probe node${target}`,
    waits: `Node${target} does not answer the other nodes either`,
    answered: `Node${target} answers through node${helper}, so it is not suspected`,
  }[probing.steps.findLast(({ at }) => at <= t).kind];
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @param {number} t
 * @returns {Headline}
 */
function describeOne({ ids, members, detection }, node, t) {
  const { suspect, dead, left } = members.counts[node];
  const count = dead + left || suspect;
  const observers = detection.observers(node, t);
  const isDown = detection.isDown(node, t);
  const condition = detection.recording.paused(t).includes(node) ? 'paused' : 'alive';
  if (count === 0) {
    const phi = detection.phiAt(node, 'highest', t);
    const fault = `Node${space}${ids[node]} ${isDown ? 'has crashed' : `is ${condition}`}`;
    if (phi === null) {
      return { figure: isDown ? 'Crash' : 'Pause', text: `${fault}, and no node has noticed yet` };
    }
    const text = `${fault}; the threshold is${space}${members.phi.threshold}`;
    return { figure: `phi ${phi.toFixed(1)}`, text };
  }
  const who = `${number(count)} of ${amount(observers, isDown ? 'live node' : 'other node')}`;
  const what = dead + left > 0 ? `${count === 1 ? 'has' : 'have'} declared node${space}${ids[node]} dead`
    : `${count === 1 ? 'suspects' : 'suspect'} node${space}${ids[node]}`;
  return { figure: percent(count, observers), text: `${who} ${what}${isDown ? '' : `, which is ${condition}`}` };
}

/**
 * @param {Recording} recording
 * @param {number[]} nodes that are down or accused
 * @param {number} t
 * @returns {Headline}
 */
function describeFailed(recording, nodes, t) {
  const { members, detection } = recording;
  const down = nodes.filter((node) => detection.isDown(node, t));
  const subjects = down.length > 0 ? down : nodes;
  if (subjects.length === 1) {
    return describeOne(recording, subjects[0], t);
  }
  const dead = subjects.filter((node) => members.counts[node].dead + members.counts[node].left > 0).length;
  const count = dead || subjects.filter((node) => members.counts[node].suspect > 0).length;
  const total = down.length || detection.live(t);
  const who = `${number(count)} of ${amount(total, down.length > 0 ? 'crashed node' : 'live node')}`;
  if (count === 0) {
    return { figure: 'Crash', text: `${amount(total, 'node')} have crashed, and no node has noticed yet` };
  }
  const text = `${who} ${count === 1 ? 'is' : 'are'} ${dead > 0 ? 'considered dead' : 'suspected'} by some node`;
  return { figure: percent(count, total), text };
}
