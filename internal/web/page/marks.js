// @ts-check
// The additional marks in the picture of a judged run: for lost packets, and for the states of nodes.
import { themes } from './colors.js';
import { placeOnLink } from './links.js';
import { cross, disc, fill, stroke } from './nodes.js';

/** @typedef {import('./view.js').View & {recording: import('./judged.js').JudgedRecording}} JudgedView */

const maxDropMarks = 500; // more would hide the network

/**
 * paintDrops leaves a small cross before the receiver of each lost packet, while that lacks the value. Half-way
 * between nodes that are not neighbors, it could be taken for a mark of a third node.
 * @param {CanvasRenderingContext2D | import('./svg.js').SVGContext} c
 * @param {JudgedView} view
 * @returns {void}
 */
export function paintDrops(c, view) {
  const { x, y, time, radius, recording, recording: { n, packets: { from, to, end } } } = view;
  const holders = new Set(view.deliveriesAfter(0).map((i) => recording.deliveries.node[i]));
  const packets = recording.dropsUntil(time).map(({ packet }) => packet)
    .filter((i) => end[i] <= time && !holders.has(to[i]));
  const ways = [...new Map(packets.map((i) => [from[i] * n + to[i], i])).values()].slice(-maxDropMarks);
  const arm = Math.max(2, Math.min(6, radius * 0.22));
  stroke(c, themes[view.theme].lost, arm * 0.55, () => ways.forEach((i) => {
    const length = Math.hypot(x[to[i]] - x[from[i]], y[to[i]] - y[from[i]]);
    const [markX, markY] = placeOnLink(view, from[i], to[i], Math.max(0.5, 1 - 1.7 * radius / length));
    cross(c, markX, markY, arm);
  }));
}

/**
 * paintMarks marks paused nodes, those with an unknown sender, and at the end those that lack the value.
 * @param {CanvasRenderingContext2D | import('./svg.js').SVGContext} c
 * @param {JudgedView} view
 * @returns {void}
 */
export function paintMarks(c, view) {
  const { x, y, radius, time, recording, recording: { judged, deliveries } } = view;
  const theme = themes[view.theme];
  const width = Math.max(1.2, radius * 0.12);
  const ring = (nodes, color, size) => stroke(c, color, width, () =>
    nodes.forEach((i) => disc(c, x[i], y[i], radius * size)));
  c.setLineDash([1.5 * width, 1.5 * width]);
  ring(view.deliveriesAfter(0).filter((i) => judged.sources[i].unknown).map((i) => deliveries.node[i]),
    theme.unknown, 1.18);
  c.setLineDash([]);
  ring(time < recording.end ? [] : [...recording.reasons.keys()], theme.missing, 0.94);
  fill(c, theme.paused, () => recording.paused(time).forEach((i) => [0.9, 1.2].forEach((right) =>
    c.rect(x[i] + radius * right, y[i] - radius * 1.3, radius * 0.18, radius * 0.6))));
}
