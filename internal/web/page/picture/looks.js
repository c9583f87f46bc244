// @ts-check
// How packets look. Copies of a message are solid dots, their parts diamonds, announcements hollow dots, requests
// arrowheads, and other control packets squares.
import { neededOf } from '../run/parts.js';
import { kinds, refusals } from '../run/recording.js';
import { cross, disc } from './nodes.js';

/** @typedef {CanvasRenderingContext2D | import('../base/svg.js').SVGContext} Context */
/** @typedef {import('./links.js').Recording} Recording */

/**
 * Packets are those of a recording, see packets.go.
 * @typedef {object} Packets
 * @property {number[]} [kind]
 * @property {number[]} [from]
 * @property {number[]} [to]
 * @property {number[]} [end]
 * @property {number[]} [message]
 * @property {number[]} [type]
 * @property {{verb: string, role: string, needed?: number}[]} [types]
 * @property {number[]} [part]
 * @property {number[]} [news]
 * @property {number[]} [requested]
 * @property {number[]} [urgent_messages]
 */

/**
 * @typedef {object} Look
 * @property {import('../stage/legend.js').Entry['shape']} shape
 * @property {import('../base/inks.js').Ink} ink
 * @property {number} size relative to a first copy
 * @property {number} [trail] the opacity of the line behind the packet
 * @property {boolean} [isCopy] of a message; of several messages, it has the color of its own
 */

/** @type {Record<string, Look>} later ones are drawn on top */
export const looks = {
  other: { shape: 'small-square', ink: 'control', size: 0.6 },
  announcement: { shape: 'hollow-dot', ink: 'announcement', size: 0.7 },
  digest: { shape: 'hollow-dot', ink: 'announcement', size: 0.8 },
  duplicate: { shape: 'small-dot', ink: 'duplicate', size: 0.65, trail: 0.35, isCopy: true },
  duplicatePart: { shape: 'small-diamond', ink: 'duplicate', size: 0.55, trail: 0.35, isCopy: true },
  unusedPart: { shape: 'small-diamond', ink: 'control', size: 0.55, trail: 0.35 },
  ignored: { shape: 'dashed-ring', ink: 'control', size: 0.9 },
  rejected: { shape: 'dashed-ring', ink: 'corrupt', size: 1 },
  lost: { shape: 'cross', ink: 'lost', size: 1 },
  news: { shape: 'hollow-dot', ink: 'announcement', size: 1.15, trail: 0.8 },
  request: { shape: 'arrow', ink: 'request', size: 1.15, trail: 0.8 },
  part: { shape: 'solid-diamond', ink: 'first', size: 0.8, trail: 0.75, isCopy: true },
  first: { shape: 'dot', ink: 'first', size: 1, trail: 0.75, isCopy: true },
};

/**
 * lookOf chooses the look of a packet in flight. A copy becomes a duplicate only when its receiver gets the
 * message from another node.
 * @param {Recording} recording
 * @param {number} i the packet
 * @param {number} t
 * @returns {Look}
 */
export function lookOf(recording, i, t) {
  if (!prepared.has(recording)) {
    prepared.set(recording, prepare(recording));
  }
  const { last, since } = prepared.get(recording);
  if (t >= since[i]) {
    return last[i];
  }
  return neededOf(recording.packets, i) ? looks.part : looks.first;
}

/** @type {WeakMap<Recording, ReturnType<prepare>>} */
const prepared = new WeakMap();

/**
 * @param {Recording} recording
 * @returns {{last: Look[], since: number[]}} the look of each packet when it arrives, and since when it has it
 */
function prepare(recording) {
  const { deliveries, lostAt, judged, packets, packets: { kind, to, end, message, type, types, news } } = recording;
  const byKind = {
    [kinds.first]: looks.first, [kinds.duplicate]: looks.duplicate, [kinds.lost]: looks.lost,
    [refusals.rejected]: looks.rejected, [refusals.ignored]: looks.ignored,
  };
  const partsByKind = {
    ...byKind, [kinds.first]: looks.part, [kinds.duplicate]: looks.duplicatePart, [refusals.ignored]: looks.unusedPart,
  };
  const last = kind.map((each, i) =>
    (neededOf(packets, i) ? partsByKind : byKind)[each] ?? looks[types?.[type[i]]?.role] ?? looks.other);
  news?.forEach((i) => last[i] = looks.news);
  const since = kind.map((each, i) => {
    if (each !== kinds.duplicate || judged) { // there, the time of a delivery may be unknown
      return -Infinity;
    }
    const delivery = recording.deliveryOf(to[i], message[i], end[i]);
    return end[i] <= lostAt[delivery] ? deliveries.at[delivery] : Infinity;
  });
  return { last, since };
}

/**
 * traceShape adds the shape of a packet to the path.
 * @param {Context} c
 * @param {Look['shape']} shape
 * @param {number[]} place x and y
 * @param {number} size the radius of a dot
 * @param {() => number} heading returns the direction of the flight, in radians
 * @returns {void}
 */
export function traceShape(c, shape, [x, y], size, heading) {
  if (shape === 'small-square') {
    c.rect(x - size, y - size, 2 * size, 2 * size);
  } else if (shape === 'solid-diamond' || shape === 'small-diamond') {
    [[1.5, 0], [0, 1.5], [-1.5, 0], [0, -1.5]].forEach(([right, down], k) =>
      c[k === 0 ? 'moveTo' : 'lineTo'](x + right * size, y + down * size));
  } else if (shape === 'cross') {
    cross(c, x, y, size);
  } else if (shape === 'arrow') {
    const [right, down] = [size * Math.cos(heading()), size * Math.sin(heading())];
    const corners = [[1.7, 0], [-1.2, 1.25], [-0.5, 0], [-1.2, -1.25]];
    corners.forEach(([ahead, aside], k) =>
      c[k === 0 ? 'moveTo' : 'lineTo'](x + ahead * right - aside * down, y + ahead * down + aside * right));
  } else {
    disc(c, x, y, size);
  }
}
