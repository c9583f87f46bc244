// @ts-check
// The one unanswered probe of a run that the page follows step by step, with the indirect probes after it.
import { ascending, countUntil } from '../base/search.js';

/** @typedef {import('./detection.js').Detection} Detection */
/** @typedef {import('./detection.js').Probe} Probe */

/**
 * @typedef {object} Step
 * @property {'probes' | 'asks' | 'waits' | 'answered'} kind
 * @property {number} at when it begins
 * @property {number} shown when the picture has its packets
 */

/**
 * @typedef {object} Probing
 * @property {number} asker
 * @property {number} target
 * @property {number} [helper] the node that passes on the first answer, if there is one
 * @property {Probe[]} probes the unanswered one, and those that follow it
 * @property {Step[]} steps
 * @property {number} end when the asker suspects the target, or a while after the answer
 */

/**
 * @param {Detection} detection
 * @returns {Probing | undefined} what led to the lead; without one, the first that an answer through
 *   another node has ended
 */
export function findProbing(detection) {
  const { lead, probes, timeout } = detection;
  if (lead) {
    return probingUntil(detection, lead.accuser, lead.node, lead.noticed, lead.crashed);
  }
  const [probe] = probes.filter(({ request }) => request?.answered >= 0)
    .sort((a, b) => a.request.answered - b.request.answered);
  const probing = probe && probingUntil(detection, probe.request.from, probe.to, probe.request.answered);
  if (!probing) {
    return undefined;
  }
  const at = probe.request.answered;
  const steps = probing.steps.filter(({ kind }) => kind !== 'waits');
  return { ...probing, helper: probe.from, steps: [...steps, { kind: 'answered', at, shown: at }], end: at + timeout };
}

/**
 * @param {Detection} detection
 * @param {number} asker
 * @param {number} target
 * @param {number} end
 * @param {number} [crashed] when the target did
 * @returns {Probing | undefined}
 */
function probingUntil(detection, asker, target, end, crashed = 0) {
  const { timeout, flight } = detection;
  const own = detection.probes.slice(0, countUntil(detection.probeTimes, end - 1)).filter((probe) =>
    !probe.checks_link && probe.to === target && (probe.request ?? probe).from === asker);
  const failed = own.slice(own.findLastIndex((probe) => !detection.isUnanswered(probe) && !probe.request) + 1)
    .filter(({ sent }) => sent >= Math.max(crashed - timeout, end - 10 * timeout));
  const asked = failed.find(({ request }) => request)?.request.sent;
  const first = failed.findLastIndex(({ sent, request }) => !request && sent <= (asked ?? end) - timeout);
  if (first < 0) {
    return undefined;
  }
  const probes = failed.slice(first);
  const indirect = probes.filter(({ request }) => request && request.sent === asked);
  const passedOn = Math.max(...indirect.map(({ sent }) => sent));
  /** @type {Step[]} */
  const steps = [
    { kind: 'probes', at: probes[0].sent, shown: probes[0].sent + flight },
    { kind: 'asks', at: asked, shown: passedOn },
    { kind: 'waits', at: passedOn + flight, shown: passedOn + flight },
  ];
  return { asker, target, probes, end, steps: steps.filter(({ at }) => at >= 0 && at < end) };
}

/**
 * @param {Probe[]} probes
 * @returns {number[]} for each probe that failed and was answered through other nodes, when that first happened
 */
export function indirectAnswers(probes) {
  const answered = probes.filter(({ request }) => request?.answered >= 0);
  return [...Map.groupBy(answered, ({ to, request }) => `${request.from} ${to} ${request.sent}`).values()]
    .map((group) => Math.min(...group.map(({ request }) => request.answered))).sort(ascending);
}
