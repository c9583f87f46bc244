// @ts-check
// What the page says about the selected node at a moment: how it got the message, and the state of its protocol.
import { amount, isolate, number, shortNumber } from '../base/words.js';
import { peersOf } from '../picture/links.js';
import { describeLinks } from '../picture/overlay.js';
import { collectionsOf } from '../run/parts.js';

/** @typedef {import('./side.js').Side} Side */

const maxCollections = 3; // messages whose parts are counted in the text

/**
 * @param {Side} side
 * @param {number} node
 * @returns {string} a few lines
 */
export function describeNode(side, node) {
  const { recording, t } = side;
  const facts = [describeDelivery(side, node), ...recording.audience.describe(node, t)].join('; ');
  const state = recording.states?.at(node, t)?.text;
  return [facts, state, describeParts(side, node) || describeWait(side, node), describeLinks(side, node)]
    .filter((line) => line).join('\n');
}

/**
 * describeDelivery says how a node got the message, or the last one of several.
 * @param {Side} side
 * @param {number} node
 * @returns {string}
 */
function describeDelivery(side, node) {
  const { t, recording: { deliveries, messages } } = side;
  const recording = /** @type {import('../run/recording.js').Recording} */ (side.recording);
  const last = recording.deliveryOf(node, -1, t);
  if (recording.removed.includes(node)) {
    return `${recording.fates[recording.removed.indexOf(node)]} since, so its times are estimates`;
  }
  if (recording.down(t).includes(node)) {
    return recording.crashed(t).includes(node) ? 'crashed' : 'not joined yet';
  }
  if (recording.estimates) {
    const estimate = recording.estimates.at(t)[node];
    return estimate === null ? 'has no estimate' : `estimates ${shortNumber(estimate)}`;
  }
  if (last < 0 && recording.paused(t).includes(node)) {
    return 'paused';
  }
  if (last < 0) {
    return messages.length === 0 ? 'live' : t < recording.end ? 'not reached yet' : 'not reached';
  }
  const message = deliveries.message[last];
  const name = messages.length > 1 || messages[message].key ? isolate(messages[message].text) : 'the message';
  if (deliveries.from[last] < 0 && messages[message].origin !== node) {
    return `holds ${name}`;
  }

  const path = recording.path(node, t, message).map((index) => side.data.names?.[index] || recording.ids[index]);
  const hops = `after ${amount(path.length - 1, 'hop')}`;
  const way = side.data.traces ? hops : `${hops}: ${path.join(' ➜ ')}`; // the live view lists the paths of a node
  const time = side.time(deliveries.at[last]);
  const parts = deliveries.routes?.[last]?.parts;
  if (parts > 1) {
    return `rebuilt ${name} from ${parts} parts at ${time}; the last came ${way}`;
  }
  return path.length > 1 ? `received ${name} at ${time} ${way}` : `origin of ${name}`;
}

/**
 * @param {Side} side
 * @param {number} node
 * @returns {string} how many parts it has of the messages that it lacks
 */
function describeParts({ recording, t }, node) {
  const { messages, audience } = recording;
  const collections = audience.subscribes(node) ? collectionsOf(recording, node, t) : [];
  return collections.slice(-maxCollections).map(({ message, count, needed }) => {
    const name = messages.length > 1 ? isolate(messages[message].text) : 'the message';
    return `has ${amount(count, 'part')} of ${name} (${needed} needed)`;
  }).join('\n');
}

/**
 * @param {Side} side
 * @param {number} node
 * @returns {string} for a node that lacks the only message, whether a peer is still spreading that
 */
function describeWait({ recording, t }, node) {
  const { states, messages, lostAt } = recording;
  const holds = (/** @type {number} */ each) => t < lostAt[recording.deliveryOf(each, 0, t)];
  const waits = states?.hasSpreaders && messages.length === 1 && !holds(node) && !recording.down(t).includes(node);
  const peers = waits ? peersOf(recording, node, t) : [];
  const holders = peers.filter(holds);
  if (holders.length === 0) {
    return peers.length > 0 ? `none of its ${amount(peers.length, 'peer')} has the message` : '';
  }
  const spreading = holders.filter((peer) => states.at(peer, t)?.is_spreading).length;
  const activity = spreading > 0 ? `and ${number(spreading)} ${spreading > 1 ? 'are' : 'is'} still spreading it`
    : `but ${holders.length > 1 ? 'all have' : 'has'} stopped spreading it`;
  return `${number(holders.length)} of its ${amount(peers.length, 'peer')} ${holders.length > 1 ? 'have' : 'has'} ` +
    `the message, ${activity}; no copy has reached this node`;
}
