// @ts-check
// The one accusation of a run that the playback follows step by step. The program chooses it.

/**
 * Lead has the times of the steps. A time is absent if that step did not happen.
 * @typedef {object} Lead
 * @property {number} node the accused member
 * @property {number} [crashed] only if the member was really down when it was noticed
 * @property {number} noticed when it was first suspected or declared dead
 * @property {number} accuser the node that did so
 * @property {number} [suspected]
 * @property {number} [lastSuspected]
 * @property {number} [declared] when the first node declared it dead
 * @property {number} [lastDeclared]
 * @property {number} [refuted] when a node first considered it alive again
 * @property {number} [cleared] when all nodes did
 */

/**
 * @param {import('./detection.js').Detection} detection with its opinions
 * @returns {Lead | undefined} none if no member was accused
 */
export function findLead(detection) {
  const { findings: { timeline }, crashes } = detection.recording;
  const span = timeline ? timeline.lead : firstAccusation(detection);
  if (!span) {
    return undefined;
  }

  const { node, from, to, is_open: isOpen } = span;
  const opinions = detection.opinions.filter(({ member, at }) => member === node && from <= at && at <= to);
  const first = opinions.find(({ state }) => state !== 'alive');
  if (!first) { // the accusation is from the warm-up, which has no recording
    return undefined;
  }

  const suspicions = opinions.filter(({ state, before }) => state === 'suspect' && before === 'alive');
  const declarations = opinions.filter(({ state }) => state === 'dead' || state === 'left');
  const refutation = opinions.find(({ at, state, before, isForgotten }) =>
    state === 'alive' && before !== 'alive' && !isForgotten && !detection.isDown(node, at));
  return {
    node,
    crashed: crashes.get(node)?.find((crash) => crash.from <= first.at && first.at < crash.to)?.from,
    noticed: first.at,
    accuser: first.node,
    suspected: suspicions[0]?.at,
    lastSuspected: suspicions.at(-1)?.at,
    declared: declarations[0]?.at,
    lastDeclared: declarations.at(-1)?.at,
    refuted: refutation?.at,
    cleared: isOpen ? undefined : to,
  };
}

/**
 * firstAccusation is for a partial view, of which the program makes no timeline. Such an accusation has no end, because
 * a node forgets the peers that it declares dead.
 * @param {import('./detection.js').Detection} detection
 * @returns {import('./findings.js').Timeline['lead']} the first one of a crashed node, or else the first of all
 */
function firstAccusation(detection) {
  const accusations = detection.opinions.filter(({ state }) => state !== 'alive');
  const first = accusations.find(({ member, at }) => detection.isDown(member, at)) ?? accusations[0];
  return first && { node: first.member, from: first.at, to: Infinity, is_open: true };
}
