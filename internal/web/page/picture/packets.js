// @ts-check
// Packets in flight.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { placeOnLink, traceLink } from './curves.js';
import { traceGlyph } from './glyphs.js';
import { lookOf, looks, packetFilter } from './looks.js';
import { fill, stroke } from './nodes.js';

/** @typedef {import('./view.js').Context} Context */
/** @typedef {import('./links.js').View} View */
/** @typedef {import('./looks.js').Look} Look */

const trailLength = 0.22; // as a part of the link
const maxWideTrails = 40;

/**
 * @param {View} view
 * @returns {number[]} the packets that its picture has now
 */
export function visiblePackets({ recording, time, marks, chosen, oldest }) {
  const { message } = recording.packets;
  const isDrawn = packetFilter(recording, marks, chosen);
  return recording.inFlight(time).filter((i) => isDrawn(i) && (message[i] < 0 || message[i] >= oldest));
}

/**
 * @param {Context} c
 * @param {View} view
 * @param {number[]} packets in flight
 * @returns {void}
 */
export function paintPackets(c, view, packets) {
  const { recording, time, recording: { packets: { message } } } = view;
  const byLook = Map.groupBy(packets, (i) => lookOf(recording, i, time));
  for (const [look, alike] of [...byLook].sort(([a], [b]) => b.rank - a.rank)) {
    const ink = inks[view.theme][look.ink];
    const byColor = Map.groupBy(alike, (i) => look.isCopy ? view.signalColor(message[i], ink) : ink);
    byColor.forEach((group, color) => paintAlike(c, view, group, color, look));
  }
}

/**
 * @param {Context} c
 * @param {View} view
 * @param {number[]} packets
 * @param {string} color
 * @param {Look} look
 * @returns {void}
 */
export function paintAlike(c, view, packets, color, look) {
  const { x, y, recording: { judged, packets: { from, to, start, end, message, urgent_messages: urgent } } } = view;
  const { background } = themes[view.theme];
  const unit = Math.max(view.recording.n <= 500 ? 2.2 : 1, Math.min(view.radius * 0.42, 3 + view.radius * 0.13));
  const size = look.size * unit;
  const opacity = Math.min(1, Math.sqrt(1000 / packets.length));

  const progress = (/** @type {number} */ i) => (view.time - start[i]) / (end[i] - start[i]);
  const shrinking = judged ? 0.5 : 2; // a lost packet is gone half-way, or lasts until the mark that it leaves
  const left = (/** @type {number} */ i) => look === looks.lost ? Math.max(0, 1 - shrinking * progress(i)) : 1;
  /** @type {(some: number[], scale?: number) => void} */
  const trace = (some, scale = 1) => some.forEach((i) =>
    traceGlyph(c, look.shape, placeOnLink(view, from[i], to[i], progress(i)), size * scale * left(i),
      () => Math.atan2(y[to[i]] - y[from[i]], x[to[i]] - x[from[i]])));

  if (look.trail && opacity === 1) {
    const isThin = !look.isCopy || packets.length > maxWideTrails;
    c.globalAlpha = look.trail;
    stroke(c, color, size * (isThin ? 0.35 : 0.6), () => packets.forEach((i) =>
      traceLink(c, view, from[i], to[i], Math.max(0, progress(i) - trailLength), progress(i))));
  }

  c.globalAlpha = opacity;
  const isOutline = look.shape.endsWith('-ring') && unit >= 2; // else too small to see
  if (isOutline) {
    fill(c, background, () => trace(packets));
    c.setLineDash(look.shape === 'dashed-ring' ? [size * 0.65, size * 0.4] : []);
    stroke(c, color, Math.max(1, size * 0.35), () => trace(packets));
    c.setLineDash([]);
  } else {
    if (unit >= 4 && opacity === 1) { // sets them off from the link
      fill(c, background, () => trace(packets, 1.3));
    }
    fill(c, color, () => trace(packets));
  }

  if (look.isCopy && urgent) {
    const urgentPackets = packets.filter((i) => urgent.includes(message[i]));
    stroke(c, inks[view.theme].first, Math.max(1, unit * 0.3), () => trace(urgentPackets, 1.7));
  }
  c.globalAlpha = 1;
}
