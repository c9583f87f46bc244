// @ts-check
// The moments of a run that the time bar names: faults, the steps of their detection, false deaths, full coverage,
// and the convergence of estimates.
import { number } from '../base/words.js';

/**
 * @typedef {object} Milestone
 * @property {number} at
 * @property {string} label
 * @property {'fault' | 'repair' | 'suspect' | 'dead' | 'spread'} kind
 * @property {number} rank where space is short, the labels with the lowest ranks stay
 */

/**
 * FaultSpan is the time in which a fault is in force.
 * @typedef {{kind: keyof typeof faultLabels, from: number, to: number}} FaultSpan
 */

/** @typedef {import('./judged.js').JudgedRecording & {partitions?: {from: number, to?: number}[]}} AnyRecording */

const maxDeaths = 5; // with more, only the first has a label; the timeline has the others

const faultLabels = { // of the beginning and of the end
  crash: ['Crash', 'Restart'],
  absence: ['Absent', 'Join'],
  partition: ['Partition', 'Partition ends'],
  pause: ['Pause', 'Pause ends'],
  link: ['Links down', 'Links up'],
  other: ['Fault', 'Fault ends'],
};

/**
 * @param {import('./recording.js').Recording} recording
 * @returns {FaultSpan[]} one that never ends lasts until Infinity
 */
export function faultSpans(recording) {
  const { outages, absences, pauses, judged, partitions } = /** @type {AnyRecording} */ (recording);
  const spanOf = (kind) => ({ from, to = Infinity }) => ({ kind, from, to });
  /** @type {FaultSpan[]} */
  const declared = judged?.faults.map(({ text, from, until }) =>
    ({ kind: text.match(/^(partition|pause)\b/)?.[0] ?? 'other', from, to: until })) ??
    [...partitions?.map(spanOf('partition')) ?? [], ...pauses.map(spanOf('pause'))];
  const spans = new Map(declared.map((span) => [`${span.kind} ${span.from} ${span.to}`, span]));
  const crashes = outages.filter(({ peer }) => peer < 0);
  // Links also go down because of the other faults.
  const explained = new Set([...declared, ...crashes].map(({ from }) => from));
  for (const outage of outages.filter(({ peer, from }) => peer < 0 || !explained.has(from))) {
    const { peer, from, to } = outage;
    const kindOfNode = absences.has(outage) ? 'absence' : 'crash';
    const kind = peer < 0 ? kindOfNode : 'link';
    spans.set(`${kind} ${from} ${to}`, { kind, from, to });
  }
  return [...spans.values()].sort((a, b) => a.from - b.from);
}

/**
 * @param {import('../stage/side.js').Side} side
 * @returns {Milestone[]} ascending by time; of several faults of one kind only the first
 */
export function milestones({ recording, all }) {
  /** @type {Milestone[]} */
  const list = [];
  for (const [kind, [{ from, to }, ...later]] of Map.groupBy(faultSpans(recording), (span) => span.kind)) {
    const [begins, ends] = faultLabels[kind];
    const label = later.some((span) => span.from > from) ? `First ${begins.toLowerCase()}` : begins;
    if (kind !== 'absence' && !recording.isOfRunningNetwork) { // these did not begin during the run
      list.push({ at: from, label, kind: 'fault', rank: 0 });
    }
    list.push({ at: to, label: ends, kind: 'repair', rank: 2 });
  }
  const isAlone = !recording.detection?.lead;
  const reached = recording.isCatchUp ? 'Catch-up ends' : 'All reached';
  list.push({ at: all, label: reached, kind: 'spread', rank: isAlone ? 1 : 5 });
  list.push({ at: recording.estimates?.convergedAt, label: 'All within 1%', kind: 'spread', rank: 1 });
  if (recording.showsDetection) {
    const { detection } = recording;
    list.push(...crashMilestones(detection), ...deathMilestones(recording), ...leadMilestones(detection));
  }
  return list.filter(({ at }) => Number.isFinite(at)).sort((a, b) => a.at - b.at);
}

/**
 * @param {import('./detection.js').Detection} detection
 * @returns {Milestone[]} the steps by which the nodes learn of crashes; those that did not happen have no time
 */
function crashMilestones(detection) {
  const news = detection.opinions.filter(({ state, member, at }) => state !== 'alive' && detection.isDown(member, at));
  const unanimous = news.filter(({ gone, member, at }) => gone === detection.observers(member, at));
  const knownTimes = [...Map.groupBy(unanimous, ({ member }) => member).values()].map(([first]) => first.at);
  const areAllKnown = knownTimes.length === detection.recording.crashes.size;
  return [
    { at: news.find(({ state }) => state === 'suspect')?.at, label: 'Suspected', kind: 'suspect', rank: 3 },
    { at: news.find(({ state }) => state !== 'suspect')?.at, label: 'Declared dead', kind: 'dead', rank: 1 },
    { at: areAllKnown ? knownTimes.at(-1) : undefined, label: 'Known to all', kind: 'dead', rank: 4 },
  ];
}

/**
 * @param {import('./recording.js').Recording} recording
 * @returns {Milestone[]} the deaths of live members that the verdict counts
 */
function deathMilestones({ findings, ids }) {
  const deaths = findings.timeline?.deaths ?? [];
  if (deaths.length > maxDeaths) {
    return [{ at: deaths[0].at, label: `First of ${number(deaths.length)} deaths`, kind: 'dead', rank: -1 }];
  }
  return deaths.map(({ node, at }, i) => (
    { at, label: `Node ${ids[node]} dead`, kind: 'dead', rank: i === 0 ? -1 : 2 }
  ));
}

/**
 * @param {import('./detection.js').Detection} detection
 * @returns {Milestone[]} the steps of the lead that have no other label; those that did not happen have no time
 */
function leadMilestones({ lead, probing, recording: { ids, findings } }) {
  if (!lead) {
    const answer = probing?.steps.find(({ kind }) => kind === 'answered');
    return [{ at: answer?.at, label: `Answer through ${ids[probing?.helper]}`, kind: 'repair', rank: 1 }];
  }

  // A suspect refutes. A node that restarts, or whose heartbeat rises again, is just found to be alive.
  const isMistake = lead.crashed === undefined;
  const label = isMistake && lead.suspected >= 0 ? 'Refuted' : 'Alive again';
  /** @type {Milestone[]} */
  const list = [{ at: lead.refuted, label, kind: 'repair', rank: 3 }];

  const member = `Node ${ids[lead.node]}`;
  if (isMistake) {
    list.push({ at: lead.suspected, label: `${member} suspected`, kind: 'suspect', rank: 3 });
  }
  if (isMistake && !findings.timeline?.deaths) {
    list.push({ at: lead.declared, label: `${member} dead for a few`, kind: 'dead', rank: 1 });
  }
  return list;
}
