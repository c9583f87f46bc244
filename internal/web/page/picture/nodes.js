// Nodes: waiting, reached, spreading, crashed, or with an estimate.
import { maxHues, outlineOf, textOn, themes } from '../base/colors.js';
import { countUntil } from '../base/search.js';
import { shortNumber } from '../base/words.js';
import { range } from '../run/recording.js';

/** @typedef {import('./view.js').Context} Context */
/** @typedef {import('./view.js').View} View */

export const minOutlined = 2.5; // the radius of the smallest node that has space for an outline
export const glowOpacity = 0.55;
const minWithHalo = 3; // the halos of smaller nodes are too faint to see, and so many that they take long

// fill fills what trace() adds to the path.
export function fill(c, color, trace) {
  c.fillStyle = color;
  c.beginPath();
  trace();
  c.fill();
}

export function stroke(c, color, width, trace) {
  c.strokeStyle = color;
  c.lineWidth = width;
  c.beginPath();
  trace();
  c.stroke();
}

export function disc(c, x, y, radius) {
  if (radius < 2.2) { // looks the same, and is much faster
    c.rect(x - radius, y - radius, 2 * radius, 2 * radius);
    return;
  }
  arc(c, x, y, radius, 0, 2 * Math.PI);
}

/**
 * cross adds an × to the path.
 * @param {CanvasRenderingContext2D | import('../base/svg.js').SVGContext} c
 * @param {number} x
 * @param {number} y
 * @param {number} arm half of its width
 * @returns {void}
 */
export function cross(c, x, y, arm) {
  for (const side of [-arm, arm]) {
    c.moveTo(x - side, y - arm);
    c.lineTo(x + side, y + arm);
  }
}

function arc(c, x, y, radius, begin, end) {
  c.moveTo(x + radius * Math.cos(begin), y + radius * Math.sin(begin));
  c.arc(x, y, radius, begin, end);
}

/**
 * discs fills a disc at each of some nodes.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} nodes
 * @param {string} color
 * @param {(radius: number) => number} [sizeOf] returns the radius of the disc for that of its node
 * @returns {void}
 */
export function discs(c, view, nodes, color, sizeOf = (radius) => radius) {
  fill(c, color, () => nodes.forEach((i) => disc(c, view.x[i], view.y[i], sizeOf(view.radiusOf(i)))));
}

/**
 * paintWaitingNodes paints each live node as if it had no message: as an outline, or if there is no space for that,
 * as a small dot.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintWaitingNodes(c, view) {
  const { radius, recording } = view;
  const { waiting, waitingOutline, waitingText } = themes[view.theme];
  const down = new Set(recording.down(view.time));
  const nodes = range(0, recording.n).filter((i) => !down.has(i));
  if (radius < minOutlined) {
    discs(c, view, nodes, waitingOutline, (own) => Math.min(own, Math.max(0.8, own * 0.45)));
  } else {
    discs(c, view, nodes, waitingOutline, (own) => own * 0.9);
    discs(c, view, nodes, waiting, (own) => own * 0.9 - Math.max(1, radius * 0.06));
  }
  if (!recording.estimates) { // else the labels are estimates
    paintLabels(c, view, nodes, waitingText);
  }
  paintCrashedNodes(c, view, recording.crashed(view.time)); // absent nodes are not painted
}

/**
 * paintPauses puts two bars beside each paused node.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintPauses(c, { x, y, radius, theme, recording, time }) {
  fill(c, themes[theme].paused, () => recording.paused(time).forEach((i) => [1.1, 1.42].forEach((right) =>
    c.rect(x[i] + radius * right, y[i] - radius * 1.45, radius * 0.2, radius * 0.65))));
}

/**
 * paintCrashedNodes paints crosses, which leave their middles free for the numbers if those are shown.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} nodes
 * @returns {void}
 */
function paintCrashedNodes(c, view, nodes) {
  const { x, y, radius } = view;
  const { fault, name, area, background } = themes[view.theme];
  const hasNumbers = view.hasLabels && !view.recording.estimates;
  const armOf = (node) => Math.max(Math.min(3, 1.2 * radius), view.radiusOf(node) * (hasNumbers ? 0.9 : 0.65));
  stroke(c, fault, Math.max(1.6, radius * 0.2), () => nodes.forEach((i) => cross(c, x[i], y[i], armOf(i))));
  if (hasNumbers) {
    discs(c, view, nodes, view.apart > 0.5 ? area : background, (own) => own * 0.74);
    paintLabels(c, view, nodes, name);
  }
}

/**
 * @param {View} view
 * @returns {boolean} whether its picture marks the nodes that are spreading a message
 */
export function marksSpreaders({ marks, recording: { states, showsDetection } }) {
  return marks.has('spreading') && Boolean(states?.hasSpreaders) && !showsDetection;
}

/**
 * paintSpreaders paints a glow around the nodes that are spreading a message. It belongs below the nodes.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintSpreaders(c, view) {
  if (marksSpreaders(view)) {
    const nodes = [...view.recording.states.spreadersAt(view.time)];
    c.globalAlpha = glowOpacity;
    discs(c, view, nodes, themes[view.theme].glow, (own) => own + 0.5 * view.radius);
    c.globalAlpha = 1;
  }
}

// paintArrivals paints the nodes that got the message. Of several messages, each has its part of a ring
// around the label, or of a disc if there is no label.
export function paintArrivals(c, view, deliveries) {
  const { x, y, radius, several, recording: { slots, finals, deliveries: { node, message } } } = view;
  const part = (2 * Math.PI) / Math.min(maxHues, finals.length);
  for (const [color, group] of Map.groupBy(deliveries, (i) => view.colorOf(i))) {
    const nodes = group.map((i) => node[i]);
    if (!several) {
      paintColoredNodes(c, view, nodes, color);
      continue;
    }

    const begin = (slots[message[group[0]]] % maxHues) * part - Math.PI / 2;
    for (const [own, alike] of Map.groupBy(nodes, (i) => view.radiusOf(i))) {
      const width = view.hasLabels ? radius * 0.34 : own;
      stroke(c, color, width, () => alike.forEach((i) => arc(c, x[i], y[i], own - width / 2, begin, begin + part)));
    }
  }
}

/**
 * paintEstimates gives the nodes of an aggregation the colors of their estimates.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintEstimates(c, view) {
  const { estimates, n } = view.recording;
  if (!estimates) {
    return;
  }

  const values = estimates.at(view.time);
  const { deviations } = themes[view.theme];
  const nodes = range(0, n).filter((i) => values[i] !== null);
  const colorOf = (i) => deviations[Math.round((estimates.deviation(values[i]) + 1) / 2 * (deviations.length - 1))];
  for (const [color, group] of Map.groupBy(nodes, colorOf)) {
    paintColoredNodes(c, view, group, color, (i) => shortNumber(values[i]));
  }
}

/**
 * @param {Context} c
 * @param {View} view
 * @param {number[]} nodes
 * @param {string} color
 * @param {(node: number) => string} [labelOf] by default the number of the node
 * @returns {void}
 */
function paintColoredNodes(c, view, nodes, color, labelOf) {
  const outline = outlineOf(color, view.theme);
  discs(c, view, nodes, outline);
  if (outline !== color) {
    discs(c, view, nodes, color, (own) => own - Math.min(1.2, own * 0.25));
  }
  paintLabels(c, view, nodes, textOn(color), labelOf);
}

/**
 * paintLabels writes into nodes, if the picture has so few that they get labels.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} nodes
 * @param {string} color
 * @param {(node: number) => string} [labelOf] by default the number of the node
 * @param {number} [scale] of the font
 * @returns {void}
 */
export function paintLabels(c, view, nodes, color, labelOf = (i) => String(view.recording.ids[i]),
  scale = view.several ? 0.85 : 1) {
  if (!view.hasLabels) {
    return;
  }
  c.fillStyle = color;
  c.textAlign = 'center';
  for (const i of nodes) {
    const text = labelOf(i);
    const length = Math.max(text.length, view.recording.estimates ? 4 : 1); // estimates keep one size as they change
    const size = scale * Math.min(view.radiusOf(i), 1.3 * view.radius) * Math.min(0.95, 2.5 / length);
    c.font = `600 ${size.toFixed(1)}px system-ui, sans-serif`;
    c.fillText(text, view.x[i], view.y[i] + size * 0.36);
  }
}

// paintHalos marks the nodes that just got a message.
export function paintHalos(c, view) {
  const { x, y, radius, time, recording: { spreadEnd, pace, deliveries: { node, at } } } = view;
  if (radius < minWithHalo) {
    return;
  }
  const lasts = spreadEnd * 0.04;
  const pacedSeconds = 0.4;
  for (const i of view.deliveriesAfter(countUntil(at, pace?.after(time, -pacedSeconds) ?? time - lasts))) {
    if (view.recording.audience.drops(node[i], at[i])) {
      continue; // nothing spreads from it
    }
    const age = pace ? (pace.secondsAt(time) - pace.secondsAt(at[i])) / pacedSeconds : (time - at[i]) / lasts;
    c.globalAlpha = Math.min(0.7, radius / 8) * (1 - age);
    stroke(c, view.colorOf(i), Math.max(1, radius * 0.22 * (1 - age)), () =>
      disc(c, x[node[i]], y[node[i]], view.radiusOf(node[i]) + radius * (0.05 + 0.9 * age)));
  }
  c.globalAlpha = 1;
}
