// @ts-check
// What happens at nodes, beside sending and receiving: their decisions, and the faults that affect them.
import { amount, shortNumber } from '../base/words.js';
import { eagerPeersOf } from '../run/eager.js';
import { faultSpans } from '../run/milestones.js';

/** @typedef {import('./arrows.js').Recording} Recording */

/**
 * @typedef {object} Note
 * @property {number} node
 * @property {number} at
 * @property {string} text a phrase whose subject is the node
 * @property {string} ink a color of paint.js
 * @property {boolean} [isDelivery] from no packet of the diagram
 * @property {boolean} [isRebuilt] it is a delivery that follows the arrivals of parts
 */

/**
 * Band is the time in which a fault is in force.
 * @typedef {object} Band
 * @property {number} from
 * @property {number} to Infinity if it does not end
 * @property {string} text
 * @property {number[]} [nodes] those that it affects; none if it is a fault between nodes
 */

/**
 * @param {Recording} recording
 * @param {number[]} nodes
 * @param {number} selected of this one also each change of its state; may be -1
 * @returns {Note[]}
 */
export function notesOf(recording, nodes, selected) {
  const isWanted = new Set(nodes);
  const { states } = recording;
  const stops = states?.changes.filter((change) => change.stops && change.node !== selected) ?? [];
  return [
    ...nodes.flatMap((node) => deliveryNotes(recording, node)),
    ...nodes.flatMap((node) => rebuildNotes(recording, node)),
    ...stops.map(({ node, at }) => ({ node, at, text: 'stops spreading', ink: 'control' })),
    ...detectorNotes(recording),
    ...selected < 0 ? [] : stateNotes(recording, selected),
  ].filter(({ node, at }) => isWanted.has(node) && at <= recording.end);
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @returns {Note[]} for the messages that come from a client, or from an unknown sender
 */
function deliveryNotes({ byNode, deliveries: { from, at, message }, messages, judged }, node) {
  return (byNode.get(node) ?? []).filter((i) => from[i] < 0).map((i) => {
    const { text, origin, key } = messages[message[i]];
    const name = judged || key || messages.length > 1 ? text : 'the message';
    const source = origin === node && !judged?.sources[i].unknown ? 'a client' : 'an unknown sender';
    return { node, at: at[i], text: `gets ${name} from ${source}`, ink: 'first', isDelivery: true };
  });
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @returns {Note[]} for the messages that it rebuilds from parts
 */
function rebuildNotes({ byNode, deliveries: { routes, at, message }, messages }, node) {
  return (byNode.get(node) ?? []).filter((i) => routes?.[i]?.parts).map((i) => {
    const name = messages.length > 1 ? messages[message[i]].text : 'the message';
    const text = `rebuilds ${name} from ${amount(routes[i].parts, 'part')}`;
    return { node, at: at[i], text, ink: 'first', isRebuilt: true };
  });
}

/**
 * @param {Recording} recording
 * @returns {Note[]} for the probes that time out, and for what nodes conclude about members
 */
function detectorNotes({ ids, detection }) {
  if (!detection) {
    return [];
  }
  // Not each probe has a timeout: some only check a link. A request shows that one has expired.
  const requests = detection.probes.filter(({ request }) => request);
  const timeouts = [...new Map(requests.map(({ to, request: { from, sent } }) => [`${from} ${to} ${sent}`,
    { node: from, at: sent, text: `has no answer from node ${ids[to]}`, ink: 'unanswered' }])).values()];
  const words = { suspect: 'suspects %', dead: 'declares % dead', left: 'sees % leave', alive: 'considers % alive' };
  const conclusions = detection.opinions.filter(({ node, by, state, before }) => by === node && state !== before)
    .map(({ node, at, member, state }) =>
      ({ node, at, text: words[state].replace('%', `node ${ids[member]}`), ink: state === 'left' ? 'dead' : state }));
  return [...timeouts, ...conclusions];
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @returns {Note[]} for the changes of its state, its eager peers and its estimate
 */
function stateNotes(recording, node) {
  const states = recording.states?.of(node).filter(({ state }) => state.text)
    .map(({ at, state }) => ({ at, text: state.text }));
  const peers = eagerPeersOf(recording)?.changesOf(node).map(({ at, peer, isEager }) =>
    ({ at, text: `${isEager ? 'adds' : 'removes'} the eager peer ${recording.ids[peer]}` }));
  const estimates = recording.estimates?.changesOf(node)
    .map(({ at, value }) => ({ at, text: `estimates ${shortNumber(value)}` }));
  return [...peers ?? [], ...states ?? [], ...estimates ?? []].map((change) => ({ ...change, node, ink: 'control' }));
}

/**
 * @param {Recording} recording
 * @returns {Band[]}
 */
export function bandsOf(recording) {
  const { crashes, absences, removed, fault_spans: faults, judged } = recording;
  const others = faults?.map((fault) => ({ to: Infinity, ...fault })) ??
    judged?.faults.map(({ text, from, until, paused }) =>
      ({ text, from, to: until, nodes: paused.length > 0 ? paused : undefined })) ??
    faultSpans(recording).filter(({ kind }) => kind !== 'crash' && kind !== 'absence')
      .map(({ kind, from, to }) => ({ text: kind === 'link' ? 'links down' : kind, from, to }));
  return [
    ...downtimeBands([...absences].filter(({ node, to }) => to > 0 && !removed.includes(node)), 'absent'),
    ...downtimeBands([...crashes.values()].flat(), 'crash'),
    ...others,
  ].filter(({ from, to }) => from <= recording.end && to >= recording.start);
}

/**
 * @param {{node: number, from: number, to: number}[]} downtimes
 * @param {string} text
 * @returns {Band[]} one for the nodes that are down for the same time
 */
function downtimeBands(downtimes, text) {
  const together = Map.groupBy(downtimes, ({ from, to }) => `${from} ${to}`);
  return [...together.values()].map((group) =>
    ({ from: group[0].from, to: group[0].to, text, nodes: group.map(({ node }) => node) }));
}
