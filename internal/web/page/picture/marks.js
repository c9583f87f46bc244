// @ts-check
// The additional marks in the picture of a judged run: for lost packets, and for the states of nodes.
import { themes } from '../base/colors.js';
import { range } from '../run/recording.js';
import { placeOnLink, traceLink } from './curves.js';
import { traceGlyph } from './glyphs.js';
import { disc, fill, stroke } from './nodes.js';

/** @typedef {import('./view.js').View & {recording: import('../run/judged.js').JudgedRecording}} JudgedView */

const maxDropMarks = 500; // more would hide the network
const maxLossLines = 40;
const labelHeight = 22;

/** @typedef {{x: number, y: number, from: number, to: number, way: number, cause: string}} Loss its mark is at x and
 *   y, after a part of the way */
/** @typedef {import('./labels.js').PlacedName} Label */

/**
 * lossesOf lists the last lost packet on each link whose receiver lacks the value. Its mark is just before the
 * receiver: half-way between nodes that are not neighbors, it could be taken for a mark of a third node.
 * @param {JudgedView} view
 * @returns {Loss[]} in the order of the first loss on each link
 */
function lossesOf(view) {
  const { x, y, time, recording, recording: { n, judged, packets: { from, to, end } } } = view;
  const holders = new Set(view.deliveriesAfter(0).map((i) => recording.deliveries.node[i]));
  const drops = recording.dropsUntil(time).filter(({ packet }) => end[packet] <= time && !holders.has(to[packet]));
  const lasts = new Map(drops.map((drop) => [from[drop.packet] * n + to[drop.packet], drop]));
  return [...lasts.values()].slice(-maxDropMarks).map(({ packet: i, cause }) => {
    const length = Math.hypot(x[to[i]] - x[from[i]], y[to[i]] - y[from[i]]);
    const way = Math.max(0.5, 1 - 1.7 * view.radiusOf(to[i]) / length);
    const [markX, markY] = placeOnLink(view, from[i], to[i], way);
    return { x: markX, y: markY, from: from[i], to: to[i], way, cause: shortCause(judged.causes[cause]) };
  });
}

/**
 * @param {string} fault such as "partition 50% from 5s to 15s" or "loss 2%"
 * @returns {string} its kind
 */
function shortCause(fault) {
  const [kind] = /^cut .* by /.test(fault) ? ['loss'] : fault.split(' ');
  return { loss: 'random loss', cut: 'cut link', reset: 'link reset' }[kind] ?? kind.slice(0, 20);
}

/**
 * paintDrops leaves a mark before the receiver of each lost packet, while that lacks the value. A line leads
 * to it from the sender.
 * @param {import('./view.js').Context} c
 * @param {JudgedView} view
 * @returns {void}
 */
export function paintDrops(c, view) {
  const size = Math.max(4, Math.min(8, view.radius * 0.33));
  const losses = lossesOf(view);
  stroke(c, themes[view.theme].lost, Math.max(1, view.radius / 10), () =>
    losses.slice(-maxLossLines).forEach(({ from, to, way }) => traceLink(c, view, from, to, 0, way)));
  const trace = () => losses.forEach(({ x, y }) => traceGlyph(c, 'slashed-ring', [x, y], size));
  fill(c, themes[view.theme].background, trace);
  stroke(c, themes[view.theme].lost, size * 0.35, trace);
}

/**
 * paintLossLabels says at the marks why packets were lost. Of the marks with one cause only one gets a label:
 * that at the selected node, or else the first.
 * @param {import('./view.js').Context} c
 * @param {JudgedView} view
 * @returns {void}
 */
export function paintLossLabels(c, view) {
  const { context, width, height, chosen } = view;
  const { lost, background } = themes[view.theme];
  const losses = lossesOf(view).filter(({ x, y }) => x > 0 && x < width && y > 0 && y < height);
  const labeled = [...Map.groupBy(losses, ({ cause }) => cause).values()]
    .map((group) => group.find(({ to }) => to === chosen) ?? group[0]);
  const labels = [];
  c.font = context.font = '600 13px system-ui, sans-serif';
  c.textAlign = 'center';
  for (const loss of labeled) {
    const text = `lost: ${loss.cause}`;
    const label = placeLabel(view, loss, { text, width: context.measureText(text).width + 16 }, labels, losses);
    labels.push(label);
    const start = 6 / Math.hypot(label.x - loss.x, label.y - loss.y);
    stroke(c, lost, 1.2, () => {
      c.moveTo(loss.x + (label.x - loss.x) * start, loss.y + (label.y - loss.y) * start);
      c.lineTo(label.x, label.y);
    });
    fill(c, lost, () =>
      c.roundRect(label.x - label.width / 2, label.y - labelHeight / 2, label.width, labelHeight, 6));
    c.fillStyle = background;
    c.fillText(text, label.x, label.y + 4.5);
  }
}

/**
 * placeLabel finds the place near a mark where a label hides least.
 * @param {JudgedView} view
 * @param {Loss} loss
 * @param {{text: string, width: number}} label
 * @param {Label[]} others the labels that have a place
 * @param {Loss[]} losses all of the picture
 * @returns {Label}
 */
function placeLabel({ x, y, radius, names, width, height, reserved, chosen }, loss, label, others, losses) {
  const reach = (node) => radius * (node === chosen ? 1.7 : 1) + 2;
  const obstacles = [ // their centers, half of their widths and heights, and how bad it is to hide them
    ...Array.from(x, (_, i) => [x[i], y[i], reach(i), reach(i), 3]),
    ...names.map((name) => [name.x, name.y, name.width / 2, 7, 1]),
    ...losses.map((other) => [other.x, other.y, 7, 7, 3]),
    ...others.map((other) => [other.x, other.y, other.width / 2 + 3, labelHeight / 2 + 3, 20]),
    [0, 0, reserved.width, reserved.height, 20],
  ];
  const places = [14, 30, 50, 80].flatMap((distance) => range(0, 12).map((hour) => {
    const [right, down] = [Math.sin(hour * Math.PI / 6), -Math.cos(hour * Math.PI / 6)];
    const within = (value, half, size) => Math.min(size - half - 4, Math.max(half + 4, value));
    const place = {
      x: within(loss.x + right * (distance + label.width / 2), label.width / 2, width),
      y: within(loss.y + down * (distance + labelHeight / 2), labelHeight / 2, height),
    };
    const hidden = obstacles.filter(([centerX, centerY, halfWidth, halfHeight]) =>
      Math.abs(centerX - place.x) < halfWidth + label.width / 2 &&
      Math.abs(centerY - place.y) < halfHeight + labelHeight / 2);
    return { ...label, ...place, cost: hidden.reduce((sum, obstacle) => sum + obstacle[4], distance / 60) };
  }));
  return places.reduce((best, place) => place.cost < best.cost ? place : best);
}

/**
 * paintMarks marks the nodes with an unknown sender, and at the end those that lack the value.
 * @param {CanvasRenderingContext2D | import('../base/svg.js').SVGContext} c
 * @param {JudgedView} view
 * @returns {void}
 */
export function paintMarks(c, view) {
  const { x, y, radius, time, recording, recording: { judged, deliveries } } = view;
  const theme = themes[view.theme];
  const width = Math.max(1.2, radius * 0.12);
  const ring = (nodes, color, size) => stroke(c, color, width, () =>
    nodes.forEach((i) => disc(c, x[i], y[i], view.radiusOf(i) * size)));
  c.setLineDash([1.5 * width, 1.5 * width]);
  ring(view.deliveriesAfter(0).filter((i) => judged.sources[i].unknown).map((i) => deliveries.node[i]),
    theme.unknown, 1.18);
  c.setLineDash([]);
  ring(time < recording.end ? [] : [...recording.reasons.keys()], theme.missing, 0.94);
}
