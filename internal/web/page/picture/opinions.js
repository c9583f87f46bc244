// @ts-check
// Failure detection at the nodes: whom each one suspects or considers dead, and how high phi is.
import { themes } from '../base/colors.js';
import { disc, fill, stroke } from './nodes.js';
import { paintTag } from './tags.js';

/** @typedef {CanvasRenderingContext2D | import('../base/svg.js').SVGContext} Context */
/** @typedef {import('./view.js').View & {recording: import('../run/recording.js').Recording}} View */

export const phiColors = { dark: '#c4a7ff', light: '#6d35d0' };
const aliveColors = { dark: '#5fd68b', light: '#14803a' };

// The radius of a node, in pixels, from which its badge has a text: about few members, and about many.
const minRadius = { few: 12, many: 22 };
const maxLocators = 4; // failed nodes that get a label
const maxUnlayered = 500; // marks that are drawn anew in each frame

/** @type {WeakMap<View, DotLayer>} */
const layers = new WeakMap();

/**
 * @param {string} state of a member
 * @param {string} theme
 * @returns {string}
 */
export function stateColor(state, theme) {
  return { alive: aliveColors[theme], suspect: themes[theme].suspect }[state] ?? themes[theme].dead;
}

/**
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintOpinions(c, view) {
  const { members, detection, showsDetection, findings, crashes } = view.recording;
  if (detection && !showsDetection) {
    return;
  }
  const accusers = members.accusers();
  const accused = findings.timeline?.rows?.length ?? crashes.size;
  const hasRoom = view.radius >= (detection && accused <= 2 ? minRadius.few : minRadius.many);
  if (view.hasLabels && hasRoom) {
    accusers.forEach((node) => paintBadge(c, view, node));
  } else if (accusers.length > maxUnlayered && 'drawImage' in c) {
    layers.set(view, layers.get(view) ?? new DotLayer()).get(view).paint(c, view, accusers);
  } else {
    paintDots(c, view, accusers);
  }
  if (detection) {
    const failed = [...view.recording.crashed(view.time), ...view.recording.paused(view.time)];
    const few = failed.length <= maxLocators ? failed : [];
    detection.phi.forEach((_, node) => paintPhi(c, view, node, node === view.chosen || few.includes(node)));
    paintLocators(c, view, few);
  }
}

/**
 * paintSuspicions puts a ring around the nodes that others consider dead, and a dashed one around suspects.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintSuspicions(c, { x, y, radius, theme, recording: { ids, members } }) {
  const marked = Map.groupBy(ids.keys(), (i) => members.markOf(i));
  const width = Math.max(1, radius * 0.14);
  for (const mark of ['suspect', 'dead']) {
    c.setLineDash(mark === 'suspect' ? [2 * width, 2 * width] : []);
    stroke(c, themes[theme][mark], width, () => marked.get(mark)?.forEach((i) => disc(c, x[i], y[i], radius * 1.2)));
  }
}

/**
 * paintBadge names the members that a node doubts: "8?" for a suspect, and "8 dead" for a dead one.
 * @param {Context} c
 * @param {View} view
 * @param {number} node
 * @returns {void}
 */
function paintBadge(c, { x, y, radius, theme, recording: { members } }, node) {
  const size = Math.min(16, Math.max(10, radius * 0.52));
  let top = y[node] + radius * 0.55 + size * 0.8;
  for (const [state, sign] of [['suspect', '?'], ['dead', ' dead']]) {
    const ids = members.doubted(node, state);
    if (ids.length > 0) {
      const text = ids.length > 2 ? `${ids.length} nodes${sign}` : `${ids.join(', ')}${sign}`;
      paintTag(c, text, x[node], top, size, stateColor(state, theme), state === 'suspect');
      top += 1.4 * size;
    }
  }
}

/**
 * @param {View} view
 * @returns {{size: number, shift: number}} half the width of a node's mark, and its offset to the lower right
 */
function dotPlace({ radius, recording: { messages } }) {
  // The color of a delivery stays visible beside the mark, and so does the label.
  const isBeside = messages.length > 0 || radius > 6;
  return isBeside ? { size: radius * (radius > 6 ? 0.38 : 0.55), shift: radius * 0.72 } : { size: radius, shift: 0 };
}

/**
 * paintDots marks small nodes: with a dot if they only suspect, and with a square if they consider a node dead.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} accusers
 * @returns {void}
 */
function paintDots(c, view, accusers) {
  const { x, y, radius, theme, recording: { members } } = view;
  const { size, shift } = dotPlace(view);
  const groups = Map.groupBy(accusers, (node) => members.held[node].gone > 0);
  const dot = radius > 6 ? size : 0.65 * size; // a tiny dot looks like a square, so the sizes differ
  fill(c, themes[theme].suspect, () => groups.get(false)?.forEach((i) => disc(c, x[i] + shift, y[i] + shift, dot)));
  fill(c, themes[theme].dead, () => groups.get(true)?.forEach((i) =>
    c.rect(x[i] + shift - size, y[i] + shift - size, 2 * size, 2 * size)));
}

// DotLayer keeps the marks of a large network from one frame to the next, and adds those that are new.
class DotLayer {
  canvas = new OffscreenCanvas(1, 1);
  /** @type {unknown[]} what the marks depend on, apart from the opinions */
  #key = [];
  #drawn = new Uint8Array(); // by node: 0 for no mark, 1 for a dot, 2 for a square, which covers a dot

  /**
   * @param {CanvasRenderingContext2D} c
   * @param {View} view
   * @param {number[]} accusers
   * @returns {void}
   */
  paint(c, view, accusers) {
    const { width, height } = c.canvas;
    const { held } = view.recording.members;
    const wanted = new Uint8Array(held.length);
    accusers.forEach((node) => wanted[node] = held[node].gone > 0 ? 2 : 1);
    const key = [view.theme, view.x, width, height];
    const context = /** @type {Context} */ (/** @type {unknown} */ (this.canvas.getContext('2d')));
    if (key.some((part, i) => part !== this.#key[i]) || this.#drawn.some((mark, i) => mark > wanted[i])) {
      Object.assign(this.canvas, { width, height }); // clears it
      this.canvas.getContext('2d').scale(width / view.width, height / view.height);
      this.#drawn = new Uint8Array(wanted.length);
    }
    paintDots(context, view, accusers.filter((i) => wanted[i] > this.#drawn[i]));
    [this.#key, this.#drawn] = [key, wanted];
    c.drawImage(this.canvas, 0, 0, view.width, view.height);
  }
}

/**
 * paintLocators names nodes where none has its number, and circles those that are too small to be found.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} nodes
 * @returns {void}
 */
function paintLocators(c, { x, y, radius, theme, hasLabels, recording: { ids } }, nodes) {
  const { name, background } = themes[theme];
  for (const node of hasLabels ? [] : nodes) {
    if (radius <= 6) {
      stroke(c, background, 6, () => disc(c, x[node], y[node], 11));
      stroke(c, name, 2, () => disc(c, x[node], y[node], 11));
    }
    paintTag(c, `Node ${ids[node]}`, x[node], y[node] + Math.max(30, 2 * radius + 8), 12, name, true);
  }
}

/**
 * paintPhi draws a ring around a node that fills as its highest phi approaches the threshold.
 * @param {Context} c
 * @param {View} view
 * @param {number} node
 * @param {boolean} isFocus whether it gets a large ring and its value
 * @returns {void}
 */
function paintPhi(c, { x, y, radius, theme, time, chosen, recording: { detection, members } }, node, isFocus) {
  const phi = detection.phiAt(node, 'highest', time);
  if (phi === null) {
    return;
  }
  const part = Math.min(1, phi / members.phi.threshold);
  const width = Math.max(isFocus ? 3.5 : 1.5, radius * (isFocus ? 0.2 : 0.09));
  const ring = isFocus ? Math.max(16, radius * (node === chosen ? 1.85 : 1.5)) : radius * 1.04;
  const color = phiColors[theme];
  if (isFocus) {
    c.globalAlpha = 0.25;
    stroke(c, color, width, () => disc(c, x[node], y[node], ring));
  }
  c.globalAlpha = isFocus ? 1 : 0.75;
  stroke(c, color, width, () => {
    c.moveTo(x[node], y[node] - ring);
    c.arc(x[node], y[node], ring, -Math.PI / 2, (2 * part - 0.5) * Math.PI);
  });
  c.globalAlpha = 1;
  if (isFocus) {
    const size = Math.min(16, Math.max(11, radius * 0.55));
    const away = (ring + width + size * 0.7) * (y[node] < ring + 2.5 * size ? -1 : 1);
    paintTag(c, `phi ${phi.toFixed(1)}`, x[node], y[node] - away, size, color, true);
  }
}
