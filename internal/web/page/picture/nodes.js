// Nodes: waiting, reached, crashed, or just reached.
import { maxHues, outlineOf, textOn, themes } from '../base/colors.js';
import { countUntil } from '../base/search.js';
import { range } from '../run/recording.js';

const minOutlined = 5; // the radius of the smallest node that has space for an outline
const minHollow = 2.5; // the radius of the smallest node that shows that it has stopped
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
 * paintWaitingNodes paints each live node as if it had no message: as an outline, or if there is no space for that,
 * as a small dot.
 * @param {import('./view.js').Context} c
 * @param {import('./view.js').View} view
 * @returns {void}
 */
export function paintWaitingNodes(c, view) {
  const { x, y, radius, recording } = view;
  const { waiting, waitingOutline, waitingText } = themes[view.theme];
  const down = new Set(recording.down(view.time));
  const nodes = range(0, recording.n).filter((i) => !down.has(i));
  const discs = (color, size) => fill(c, color, () => nodes.forEach((i) => disc(c, x[i], y[i], size)));
  if (radius < minOutlined) {
    discs(waitingOutline, Math.min(radius, Math.max(0.8, radius * 0.36)));
  } else {
    discs(waitingOutline, radius * 0.86);
    discs(waiting, radius * 0.86 - Math.max(1, radius * 0.06));
  }
  paintLabels(c, view, nodes, waitingText);
  paintCrashedNodes(c, view, recording.crashed(view.time)); // absent nodes are not painted
}

/**
 * paintCrashedNodes paints crosses, which leave their middles free for the numbers if those are shown.
 * @param {import('./view.js').Context} c
 * @param {import('./view.js').View} view
 * @param {number[]} nodes
 * @returns {void}
 */
function paintCrashedNodes(c, view, nodes) {
  const { x, y, radius } = view;
  const { fault, name, area, background } = themes[view.theme];
  const arm = Math.max(3, radius * (hasLabels(view) ? 0.9 : 0.55));
  stroke(c, fault, Math.max(1.6, radius * 0.2), () => nodes.forEach((i) => cross(c, x[i], y[i], arm)));
  if (hasLabels(view)) {
    fill(c, view.apart > 0.5 ? area : background, () =>
      nodes.forEach((i) => disc(c, x[i], y[i], radius * 0.74)));
    paintLabels(c, view, nodes, name);
  }
}

/**
 * paintStopped makes the nodes hollow that have stopped spreading the only message of a run.
 * @param {import('./view.js').Context} c
 * @param {import('./view.js').View} view
 * @returns {void}
 */
export function paintStopped(c, view) {
  const { x, y, radius, several, time, recording: { states } } = view;
  if (states?.hasSpreaders && !several && radius >= minHollow) {
    const nodes = [...states.stoppedAt(time)];
    fill(c, themes[view.theme].waiting, () => nodes.forEach((i) => disc(c, x[i], y[i], radius * 0.7)));
    paintLabels(c, view, nodes, themes[view.theme].name);
  }
}

// paintArrivals paints the nodes that got the message. Of several messages, each has its part of a ring
// around the label, or of a disc if there is no space for a label.
export function paintArrivals(c, view, deliveries) {
  const { x, y, radius, several, recording: { slots, finals, deliveries: { node, message } } } = view;
  const width = radius < 8 ? radius : radius * 0.34;
  const part = (2 * Math.PI) / Math.min(maxHues, finals.length);
  for (const [color, group] of Map.groupBy(deliveries, (i) => view.colorOf(i))) {
    if (several) {
      const begin = (slots[message[group[0]]] % maxHues) * part - Math.PI / 2;
      stroke(c, color, width, () => group.forEach((i) =>
        arc(c, x[node[i]], y[node[i]], radius - width / 2, begin, begin + part)));
    } else {
      const discs = (shade, size) => fill(c, shade, () => group.forEach((i) => disc(c, x[node[i]], y[node[i]], size)));
      const outline = outlineOf(color, view.theme);
      discs(outline, radius);
      if (outline !== color) {
        discs(color, radius - Math.min(1.2, radius * 0.25));
      }
      paintLabels(c, view, group.map((i) => node[i]), textOn(color));
    }
  }
}

/**
 * @param {import('./view.js').View} view
 * @param {number} id
 * @returns {number} the font size of that number in its node
 */
function labelSize({ radius, several }, id) {
  return radius * Math.min(0.95, 2.3 / String(id).length) * (several ? 0.85 : 1);
}

/**
 * @param {import('./view.js').View} view
 * @returns {boolean} whether most numbers of nodes are large enough to read
 */
function hasLabels(view) {
  return labelSize(view, view.recording.ids[view.recording.n >> 1]) >= 6.5;
}

function paintLabels(c, view, nodes, color) {
  const { x, y, recording } = view;
  if (!hasLabels(view)) {
    return;
  }
  c.fillStyle = color;
  c.textAlign = 'center';
  for (const i of nodes) {
    const size = labelSize(view, recording.ids[i]);
    c.font = `600 ${size.toFixed(1)}px system-ui, sans-serif`;
    c.fillText(recording.ids[i], x[i], y[i] + size * 0.36);
  }
}

// paintSuspicions puts a ring around the nodes that others consider dead, and a dashed one around suspects.
export function paintSuspicions(c, { x, y, radius, theme, recording: { n, members } }) {
  const marked = Map.groupBy(range(0, n), (i) => members.markOf(i));
  const width = Math.max(1, radius * 0.14);
  for (const [mark, dashes] of [['suspect', [2 * width, 2 * width]], ['dead', []]]) {
    c.setLineDash(dashes);
    stroke(c, themes[theme][mark], width, () =>
      marked.get(mark)?.forEach((i) => disc(c, x[i], y[i], radius * 1.2)));
  }
}

// paintHalos marks the nodes that just got a message.
export function paintHalos(c, view) {
  const { x, y, radius, time, recording: { spreadEnd, pace, deliveries: { node, at, message } } } = view;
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
    const color = view.signalColor(message[i], themes[view.theme].first);
    c.globalAlpha = Math.min(0.9, radius / 8) * (1 - age);
    stroke(c, color, Math.max(1, radius * 0.22 * (1 - age)), () =>
      disc(c, x[node[i]], y[node[i]], radius * (1.05 + 0.9 * age)));
  }
  c.globalAlpha = 1;
}
