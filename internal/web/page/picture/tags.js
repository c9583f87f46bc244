// @ts-check
// What singles out a few nodes: their numbers where the others have none, and the rings of a lesson.
import { textOn, themes } from '../base/colors.js';
import { disc, fill, stroke } from './nodes.js';

/** @typedef {import('./view.js').Context} Context */
/** @typedef {import('./links.js').View} View */

const maxTagged = 12; // of the nodes that a text points at

/**
 * paintRings puts a ring around the nodes that the user has selected or picked, and one of another color around those
 * that the text of a lesson points at.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintRings(c, view) {
  const { x, y, chosen, pointed, picked } = view;
  const { pointer, first } = themes[view.theme];
  const width = Math.max(2, Math.min(4, view.radius * 0.25));
  /** @type {(nodes: number[], color: string) => void} */
  const paint = (nodes, color) =>
    stroke(c, color, width, () => nodes.forEach((i) => disc(c, x[i], y[i], ringRadius(view, i))));

  paint(pointed, pointer);
  paint(chosen < 0 ? picked : [...picked, chosen], first);
}

/**
 * @param {View} view
 * @param {number} node
 * @returns {number}
 */
function ringRadius(view, node) {
  return view.radiusOf(node) + Math.max(4, view.radius * 0.38);
}

/**
 * paintNumbers writes the numbers of the origins and of the nodes with a ring above them, unless all nodes have theirs.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintNumbers(c, view) {
  const { x, y, time, chosen, pointed, pointedPath, picked, recording: { ids, messages, estimates } } = view;
  if (view.hasLabels && !estimates) {
    return;
  }

  const origins = messages.slice(view.oldest).filter(({ at }) => at <= time).map(({ origin }) => origin);
  const tagsPointed = pointedPath.length > 0 || pointed.length <= maxTagged; // a path is read number by number
  const ringed = [chosen, ...picked, ...tagsPointed ? pointed : []];
  const size = 12;
  for (const node of new Set([...origins, ...ringed].filter((each) => each >= 0))) {
    const reach = (ringed.includes(node) ? ringRadius(view, node) : view.radiusOf(node)) + 0.85 * size;
    const top = x[node] < view.reserved.width ? view.reserved.height : 0; // the caption is in that corner
    const tagY = y[node] - reach - size / 2 > top ? y[node] - reach : y[node] + reach;
    paintTag(c, String(ids[node]), x[node], tagY, size, themes[view.theme].name, true);
  }
}

/**
 * paintTag draws a text on a colored ground.
 * @param {Context} c
 * @param {string} text
 * @param {number} x of its middle
 * @param {number} y of its middle
 * @param {number} size of the font
 * @param {string} color
 * @param {boolean} isRound
 * @returns {void}
 */
export function paintTag(c, text, x, y, size, color, isRound) {
  const half = 0.65 * size;
  const reach = (0.3 * text.length + (isRound ? -0.2 : 0.2)) * size;
  fill(c, color, () => {
    c.rect(x - reach, y - half, 2 * reach, 2 * half);
    (isRound ? [-reach, reach] : []).forEach((right) => disc(c, x + right, y, half));
  });
  const font = `600 ${size.toFixed(1)}px system-ui, sans-serif`;
  Object.assign(c, { font, fillStyle: textOn(color), textAlign: 'center' });
  c.fillText(text, x, y + size * 0.36);
}
