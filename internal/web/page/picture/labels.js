// @ts-check
// The names that nodes have in a graph file, or those of their cities, beside the nodes in the picture.
import { themes } from '../base/colors.js';
import { isolate } from '../base/words.js';
import { labelHeight } from './partitions.js';

/** @typedef {import('./view.js').View & {recording: {names?: string[], [field: string]: any}}} NamedView */
/** @typedef {CanvasFillStrokeStyles & CanvasTextDrawingStyles} TextStyles */

const size = 12; // of the font, in pixels
const font = `${size}px system-ui, sans-serif`;
const maxVisible = 400; // nodes; with more, names would hide the picture until the user zooms in
const widthPerCity = 50; // pixels of the whole world for each city that is named
const sides = [[0, 1], [0, -1], [1, 0], [-1, 0], [1, 1], [-1, 1], [1, -1], [-1, -1]]; // right and down

/** @typedef {{text: string, x: number, y: number, width: number}} PlacedName x and y are its center */

/**
 * placeNames puts each name on the free side of its node where it is easiest to read. A name that does not fit
 * is left out.
 * @param {NamedView} view
 * @returns {PlacedName[]}
 */
export function placeNames(view) {
  const { x, y, width, height, context, reserved, areas, recording: { names } } = view;
  const visible = [...names?.keys() ?? []].filter((i) => x[i] > 0 && x[i] < width && y[i] > 0 && y[i] < height);
  if (visible.length > maxVisible) {
    return [];
  }
  context.font = font;
  const placed = [];
  const gap = (name, i) => Math.hypot(Math.max(0, Math.abs(x[i] - name.x) - name.width / 2),
    Math.max(0, Math.abs(y[i] - name.y) - size / 2)) - view.radiusOf(i);
  const isFree = (name) => {
    const [left, top] = [name.x - name.width / 2, name.y - size / 2];
    const covers = (other) => Math.abs(other.x - name.x) < (other.width + name.width) / 2 + 4 &&
      Math.abs(other.y - name.y) < size + 1;
    const isAtLabel = (area) => top + size > area.top && top < area.top + labelHeight &&
      left + name.width > area.left && left < area.left + area.width;
    return left >= 0 && top >= 0 && left + name.width <= width && top + size <= height &&
      (left > reserved.width || top > reserved.height) && !areas.some(isAtLabel) &&
      visible.every((i) => gap(name, i) >= 0) && !placed.some(covers);
  };
  const directions = linkDirections(view, visible);
  for (const i of namingOrder(view, visible)) {
    const isNamed = placed.some(({ text }) => text === names[i]);
    if (view.world && (isNamed || placed.length >= view.world.width / widthPerCity)) {
      continue;
    }
    const half = context.measureText(names[i]).width / 2;
    const places = sides.map(([right, down]) => {
      const reach = (view.radiusOf(i) + 2) / Math.hypot(right, down);
      const center = { x: x[i] + right * (reach + half), y: y[i] + down * (reach + size / 2) };
      return { text: names[i], width: 2 * half, ...center, angle: Math.atan2(down, right) };
    }).filter(isFree);
    // Links through a name hinder reading, and a node near it could be taken for the named one.
    const clutter = (name) => directions.get(i).filter((link) => Math.cos(link - name.angle) > 0.6).length +
      3 * visible.filter((other) => other !== i && gap(name, other) < 7).length;
    placed.push(...places.sort((a, b) => clutter(a) - clutter(b)).slice(0, 1));
  }
  return placed;
}

/**
 * @param {NamedView} view
 * @param {number[]} nodes
 * @returns {number[]} those that have a name. Among cities, those of the origins and those with many nodes come first.
 */
function namingOrder({ world, recording: { names, messages } }, nodes) {
  const named = nodes.filter((node) => names[node]);
  if (!world) {
    return named;
  }
  const cities = [...Map.groupBy(named, (node) => names[node]).values()].sort((a, b) => b.length - a.length);
  return [...messages.map(({ origin }) => origin).filter((node) => named.includes(node)), ...cities.flat()];
}

/**
 * linkDirections returns the angles at which links leave each of the nodes.
 * @param {NamedView} view
 * @param {number[]} nodes
 * @returns {Map<number, number[]>}
 */
function linkDirections({ x, y, marks, recording: { edges } }, nodes) {
  const directions = new Map(nodes.map((i) => [i, []]));
  const hasLinks = nodes.length > 0 && marks.has('links');
  for (let end = 0; hasLinks && end < edges.length; end++) {
    const [from, to] = [edges[end], edges[end ^ 1]]; // they are pairs
    directions.get(from)?.push(Math.atan2(y[to] - y[from], x[to] - x[from]));
  }
  return directions;
}

/**
 * paintNames writes the names on backgrounds that keep them readable over links.
 * @param {CanvasRenderingContext2D | import('../base/svg.js').SVGContext & TextStyles} c
 * @param {NamedView} view
 * @returns {void}
 */
export function paintNames(c, { names, theme }) {
  if (names.length === 0) {
    return;
  }
  c.globalAlpha = 0.7;
  c.fillStyle = themes[theme].background;
  c.beginPath();
  names.forEach(({ x, y, width }) => c.rect(x - width / 2 - 1, y - size / 2, width + 2, size));
  c.fill();
  c.globalAlpha = 1;
  c.fillStyle = themes[theme].name;
  c.font = font;
  c.textAlign = 'center';
  names.forEach(({ text, x, y }) => c.fillText(isolate(text), x, y + size * 0.36));
}
