// @ts-check
// How packets look, and which of them a picture has. Copies of a message are dots. Each other verb has its own shape.
import { neededOf } from '../run/parts.js';
import { kinds, refusals } from '../run/recording.js';

/** @typedef {import('./links.js').Recording} Recording */
/** @typedef {import('./selection.js').Mark} Mark */
/** @typedef {{verb: string, role: string, needed?: number}} PacketType */

/**
 * Packets are those of a recording, see packets.go.
 * @typedef {object} Packets
 * @property {number[]} [kind]
 * @property {number[]} [from]
 * @property {number[]} [to]
 * @property {number[]} [start]
 * @property {number[]} [end]
 * @property {number[]} [message]
 * @property {number[]} [type]
 * @property {PacketType[]} [types]
 * @property {number[]} [part]
 * @property {number[]} [news]
 * @property {number[]} [requested]
 * @property {number[]} [urgent_messages]
 */

/**
 * @typedef {object} Look
 * @property {string} label in the legend
 * @property {import('../stage/legend.js').Entry['shape']} shape
 * @property {import('../base/inks.js').Ink} ink
 * @property {number} size relative to a first copy
 * @property {number} rank looks with lower ranks are drawn on top, and come first in the legend
 * @property {Mark} [mark] that the picture must have; none if the packet is always drawn
 * @property {number} [trail] the opacity of the line behind the packet
 * @property {boolean} [isCopy] of a message; of several messages, it has the color of its own
 */

/** @type {Record<string, Look>} */
export const looks = {
  first: { label: 'first copy', shape: 'dot', ink: 'first', size: 1, rank: 0, trail: 0.75, isCopy: true },
  duplicate: {
    label: 'duplicate', shape: 'small-dot', ink: 'duplicate', size: 0.65, rank: 2, mark: 'duplicates', trail: 0.35,
    isCopy: true,
  },
  rejected: { label: 'copy with an invalid signature', shape: 'dashed-ring', ink: 'corrupt', size: 1, rank: 3 },
  ignored: { label: 'ignored copy', shape: 'small-dot', ink: 'control', size: 0.65, rank: 3, mark: 'duplicates' },
  lost: { label: 'lost packet', shape: 'slashed-ring', ink: 'lost', size: 1.1, rank: 4, mark: 'losses' },
  undelivered: { label: 'no delivery', shape: 'box', ink: 'control', size: 0.6, rank: 8, mark: 'control' },
};

/** @type {Record<string, Look>} the look of the first verb with each role */
const roleLooks = {
  part: { label: 'part', shape: 'rhombus', ink: 'first', size: 0.8, rank: 1, trail: 0.75, isCopy: true },
  announcement: { label: 'announcement', shape: 'bar', ink: 'announcement', size: 0.8, rank: 5, mark: 'announcements' },
  digest: { label: 'digest', shape: 'plus', ink: 'announcement', size: 0.8, rank: 5, mark: 'announcements' },
  request: { label: 'request', shape: 'arrowhead', ink: 'request', size: 1, rank: 6, mark: 'requests', trail: 0.6 },
  feedback: { label: 'feedback', shape: 'box', ink: 'control', size: 0.6, rank: 7, mark: 'control' },
  value: { label: 'value', shape: 'rhombus', ink: 'first', size: 0.8, rank: 7, mark: 'control' },
  other: { label: 'control', shape: 'box', ink: 'control', size: 0.6, rank: 7, mark: 'control' },
};

// A verb whose usual shape is taken gets the first free one of these, and when all are taken, another color too.
/** @type {Look['shape'][]} */
const spareShapes = ['star', 'hourglass', 'plus', 'box', 'bar'];
/** @type {Look['ink'][]} */
const spareInks = ['lie', 'request', 'announcement', 'duplicate'];

/** @type {WeakMap<Recording, ReturnType<prepare>>} */
const prepared = new WeakMap();

/**
 * shareLooks gives a verb the same look in all recordings, because they have one legend.
 * @param {Recording[]} recordings
 * @returns {void}
 */
export function shareLooks(recordings) {
  /** @type {Map<string, Look>} */
  const byVerb = new Map();
  for (const type of recordings.flatMap(({ packets }) => packets.types ?? [])) {
    if (!byVerb.has(type.verb)) {
      byVerb.set(type.verb, newLook(type, [...byVerb.values()]));
    }
  }
  recordings.forEach((recording) => prepared.set(recording, prepare(recording, byVerb)));
}

/**
 * @param {PacketType} type
 * @param {Look[]} others the looks of the verbs so far
 * @returns {Look} one that differs from these
 */
function newLook({ verb, role }, others) {
  const usual = roleLooks[role];
  const label = verb.toLowerCase() === usual.label ? usual.label : `${usual.label} (${verb})`;

  const freeShape = [usual.shape, ...spareShapes].find((shape) => others.every((other) => other.shape !== shape));
  if (freeShape) {
    return { ...usual, label, shape: freeShape, size: freeShape === usual.shape ? usual.size : 0.8 };
  }

  const choices = spareInks.flatMap((ink) => spareShapes.map((shape) => ({ shape, ink })));
  const free = choices.find(({ shape, ink }) => others.every((other) => other.shape !== shape || other.ink !== ink));
  return { ...usual, label, ...free };
}

/**
 * lookOf returns the look of a packet in flight. A copy becomes a duplicate only when its receiver gets the message
 * from another node.
 * @param {Recording} recording whose looks shareLooks has chosen
 * @param {number} i the packet
 * @param {number} t
 * @returns {Look}
 */
export function lookOf(recording, i, t) {
  const { sent, arriving, since } = prepared.get(recording);
  return t >= since[i] ? arriving[i] : sent[i];
}

/**
 * @param {Recording} recording
 * @param {Set<Mark>} marks those that its picture has
 * @param {number} node the selected one, all of whose packets are drawn; or -1
 * @returns {(i: number) => boolean} whether the picture has a packet
 */
export function packetFilter(recording, marks, node) {
  const { sent, arriving } = prepared.get(recording);
  const { judged, packets: { from, to, end } } = recording;
  const isAllowed = (/** @type {Look} */ { mark }) => !mark || marks.has(mark);
  return (i) => {
    const lands = end[i] <= recording.end || Boolean(judged); // a verdict may rest on a packet that is still in flight
    const isAtNode = from[i] === node || to[i] === node;
    return lands && (isAtNode || isAllowed(sent[i]) && isAllowed(arriving[i]));
  };
}

/**
 * @param {Recording} recording
 * @param {Map<string, Look>} byVerb
 * @returns {{sent: Look[], arriving: Look[], since: number[]}} the look of each packet when it is sent and when it
 *   arrives, and since when it has the latter
 */
function prepare(recording, byVerb) {
  const { deliveries, lostAt, judged, packets, packets: { kind, to, end, message, type, types = [] } } = recording;
  const typeLooks = types.map(({ verb }) => byVerb.get(verb));
  const partLooks = typeLooks.map(arrivalsOfPart);
  const copyLooks = {
    [kinds.first]: looks.first, [kinds.duplicate]: looks.duplicate, [kinds.lost]: looks.lost,
    [refusals.rejected]: looks.rejected, [refusals.ignored]: looks.ignored,
  };

  const sent = kind.map((each, i) => {
    const usual = each === kinds.control ? looks.undelivered : looks.first;
    const carriesValue = each === kinds.first && !neededOf(packets, i); // a packet of the shared state may have a verb
    return carriesValue ? usual : typeLooks[type?.[i]] ?? usual;
  });
  const arriving = kind.map((each, i) => (neededOf(packets, i) ? partLooks[type[i]] : copyLooks)[each] ?? sent[i]);

  const since = kind.map((each, i) => {
    if (each !== kinds.duplicate || judged) { // there, the time of a delivery may be unknown
      return -Infinity;
    }
    const delivery = recording.deliveryOf(to[i], message[i], end[i]);
    return end[i] <= lostAt[delivery] ? deliveries.at[delivery] : Infinity;
  });
  return { sent, arriving, since };
}

/**
 * @param {Look} part
 * @returns {Record<number, Look>} the looks of such a part by its kind. It has its own look if it helps to rebuild its
 *   message.
 */
function arrivalsOfPart(part) {
  const small = { ...part, size: 0.55, rank: 2, trail: 0.35 };
  return {
    [kinds.duplicate]: { ...small, label: 'duplicate part', ink: 'duplicate', mark: 'duplicates' },
    [refusals.ignored]: { ...small, label: 'unused part', ink: 'control', isCopy: false },
    [refusals.rejected]: { ...small, label: 'forged part', ink: 'corrupt', isCopy: false },
    [kinds.lost]: looks.lost,
  };
}
