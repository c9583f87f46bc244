// @ts-check
// The sides of a partition: where their nodes stand, how they get there, and their areas in the picture. The
// groups of a Turán graph are shaded in the same way.
import { themes, tintOpacity } from '../base/colors.js';
import { discs, fill, stroke } from './nodes.js';
import { nearestGaps, pushApart } from './spacing.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {{from: number, to?: number, sides: number[]}} Partition as in partitions.go */
/** @typedef {{left: number, top: number, width: number, height: number}} Box */

/**
 * Arrangement says where the nodes are, in pixels from the middle of the picture before it is zoomed.
 * @typedef {object} Arrangement
 * @property {Float64Array} x
 * @property {Float64Array} y
 * @property {number} radius of a node
 * @property {(Box & {count: number})[]} areas one for each side of a partition, with the number of its nodes
 */

const slideSeconds = 0.7; // of playback
const slideFraction = 0.05; // of a run that plays at an even pace
export const labelHeight = 26; // at the top of an area
const maxSqueeze = 2.4; // how much more a side is compressed in one direction than in the other

/**
 * partitionAt says how the network is divided at a time, and how it was divided before.
 * @param {View['recording']} recording
 * @param {number} t
 * @returns {{now?: Partition, before?: Partition, progress: number}} progress goes from 0 to 1 while the nodes
 *   move from their places before to those now
 */
export function partitionAt({ partitions = [], start, end, spreadEnd, pace }, t) {
  const changes = partitions.flatMap(({ from, to = Infinity }) => [from, to]);
  const since = changes.findLast((at) => at <= t) ?? start;
  const now = partitions.find(({ from, to = Infinity }) => from <= t && t < to);
  if (since <= start) {
    return { now, progress: 1 };
  }
  const usual = pace?.after(since, slideSeconds) ?? since + slideFraction * (since < spreadEnd ? spreadEnd : end);
  const until = Math.min(usual, end, changes.find((at) => at > t) ?? Infinity);
  const clock = (at) => pace?.secondsAt(at) ?? at;
  const linear = t >= until ? 1 : (clock(t) - clock(since)) / (clock(until) - clock(since));
  return { now, before: partitions.find(({ to }) => to === since), progress: linear * linear * (3 - 2 * linear) };
}

/**
 * arrangeApart gives each side an area of its own, in which its nodes keep their order.
 * @param {Arrangement} whole the network without a partition
 * @param {number[]} sides by node
 * @param {{width: number, height: number, spacing: number, hasNames: boolean}} space spacing is the usual distance
 *   between two nodes in radii
 * @param {(nodes: number[]) => import('./view.js').Places} [layOut] places a side anew, in a round shape
 * @returns {Arrangement}
 */
export function arrangeApart(whole, sides, space, layOut) {
  const groups = [...Map.groupBy(sides.keys(), (node) => sides[node]).values()];
  const shapes = groups.map((nodes) => {
    const { x, y } = layOut?.(nodes) ?? whole;
    return { x: Float64Array.from(nodes, (node) => x[node]), y: Float64Array.from(nodes, (node) => y[node]) };
  });
  const cells = divideSpace(space, shapes, Boolean(layOut));
  const padding = Math.min(0.66 * space.spacing * whole.radius + (space.hasNames ? 16 : 6),
    ...cells.map(({ width, height }) => Math.min(width, height) / 5));
  const gaps = shapes.map((shape, side) => {
    const { left, top, width, height } = cells[side];
    const inner = { left: left + padding, top: top + padding + labelHeight,
      width: width - 2 * padding, height: Math.max(1, height - 2 * padding - labelHeight) };
    return fitShape(shape, inner, space.spacing * whole.radius, Boolean(layOut));
  });
  const [x, y] = [whole.x.slice(), whole.y.slice()];
  groups.forEach((nodes, side) => nodes.forEach((node, i) => {
    x[node] = shapes[side].x[i];
    y[node] = shapes[side].y[i];
  }));
  const areas = shapes.map((shape, side) => {
    const row = shapes.filter((_, other) => cells[other].top === cells[side].top).map(boxOf);
    const top = Math.min(...row.map((box) => box.top)) - padding - labelHeight;
    const bottom = Math.max(...row.map((box) => box.top + box.height)) + padding;
    return { ...cells[side], top, height: bottom - top, count: shape.x.length };
  });
  return { x, y, radius: Math.min(whole.radius, Math.min(...gaps) / space.spacing), areas };
}

/**
 * @param {{x: Float64Array, y: Float64Array}} points
 * @returns {Box} the smallest one around them
 */
export function boxOf({ x, y }) {
  const [left, top] = [Math.min(...x), Math.min(...y)];
  return { left, top, width: Math.max(...x) - left, height: Math.max(...y) - top };
}

/**
 * divideSpace puts the sides in a row or a column, or many of them in a grid. Sides that lie beside or above each
 * other in the whole network stay so.
 * @param {{width: number, height: number}} space
 * @param {{x: Float64Array, y: Float64Array}[]} shapes
 * @param {boolean} areRound
 * @returns {Box[]} by side
 */
function divideSpace({ width, height }, shapes, areRound) {
  const boxes = shapes.map(boxOf);
  const inOrder = (start, size) => {
    const order = [...boxes.keys()].sort((a, b) => boxes[a][start] - boxes[b][start]);
    const endOf = (side) => boxes[side][start] + boxes[side][size];
    const follows = (side, i) => i === 0 || boxes[side][start] >= endOf(order[i - 1]);
    return !areRound && shapes.length <= 3 && order.every(follows) ? order : undefined;
  };
  const [beside, above] = [inOrder('left', 'width'), inOrder('top', 'height')];
  const order = beside ?? above ?? [...shapes.keys()];
  const isColumn = !beside && (above !== undefined || height > 1.1 * width);
  const [along, across] = isColumn ? [height, width] : [width, height];
  const lineCount = shapes.length <= 3 ? 1 : Math.max(1, Math.round(Math.sqrt(shapes.length * across / along)));
  const gutter = Math.min(0.05 * along, 0.3 * along / Math.ceil(shapes.length / lineCount));
  const thickness = (across + gutter) / lineCount - gutter;
  const total = shapes.reduce((sum, { x }) => sum + x.length, 0);
  const weightOf = (side) => (shapes[side].x.length / total) ** (areRound ? 0.5 : 1) + 0.25;
  const cells = [];
  for (const [line, sides] of Map.groupBy(order, (_, i) => Math.floor(i * lineCount / order.length))) {
    const unit = (along - gutter * (sides.length - 1)) / sides.reduce((sum, side) => sum + weightOf(side), 0);
    const offset = line * (thickness + gutter) - across / 2;
    let start = -along / 2;
    for (const side of sides) {
      const length = unit * weightOf(side);
      cells[side] = isColumn ? { left: offset, top: start, width: thickness, height: length }
        : { left: start, top: offset, width: length, height: thickness };
      start += length + gutter;
    }
  }
  return cells;
}

/**
 * fitShape moves the nodes of a side into a box.
 * @param {{x: Float64Array, y: Float64Array}} shape
 * @param {Box} box
 * @param {number} wanted the distance between nodes
 * @param {boolean} isRound then it keeps its proportions
 * @returns {number} the distance that the nodes have
 */
function fitShape({ x, y }, box, wanted, isRound) {
  const { left, top, width, height } = boxOf({ x, y });
  const largest = isRound ? 1.5 * wanted / nearestGaps(x, y, 4 * (width + 1) / Math.sqrt(x.length))[0] : 1;
  const [fitsX, fitsY] = [box.width / width, box.height / height].map((scale) => Math.min(scale, largest));
  const squeeze = isRound ? 1 : maxSqueeze;
  const [scaleX, scaleY] = [Math.min(fitsX, squeeze * fitsY), Math.min(fitsY, squeeze * fitsX)];
  x.forEach((_, i) => {
    x[i] = box.left + box.width / 2 + (x[i] - left - width / 2) * scaleX;
    y[i] = box.top + box.height / 2 + (y[i] - top - height / 2) * scaleY;
  });
  const [gap] = nearestGaps(x, y, wanted);
  const possible = Math.min(wanted, 0.8 * Math.sqrt(box.width * box.height / x.length));
  if (isRound || gap > 0.7 * possible) {
    return gap;
  }
  pushApart(x, y, possible, box);
  return possible;
}

/**
 * paintAreas tints the area of each side.
 * @param {import('./view.js').Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintAreas(c, { areas, apart, theme }) {
  const { tint } = themes[theme];
  for (const { left, top, width, height } of areas) {
    const trace = () => c.roundRect(left, top, width, height, Math.min(14, width / 2, height / 2));
    c.globalAlpha = apart * tintOpacity.fill;
    fill(c, tint, trace);
    c.globalAlpha = apart * tintOpacity.outline;
    stroke(c, tint, 1, trace);
  }
  c.globalAlpha = 1;
}

/**
 * paintGroups shades the groups of a Turán graph, which the many links between them would not reveal.
 * @param {import('./view.js').Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintGroups(c, view) {
  if (!hasGroups(view)) {
    return;
  }
  c.globalAlpha = (1 - view.apart) * tintOpacity.outline;
  discs(c, view, [...view.x.keys()], themes[view.theme].tint, (radius) => Math.max(1.9 * radius, 7));
  c.globalAlpha = 1;
}

/**
 * @param {View} view
 * @returns {boolean} whether its picture has the groups of a Turán graph
 */
export function hasGroups({ placement, recording }) {
  return recording.kind === 'turan' && placement.followsGraph;
}

/**
 * paintAreaLabels names each side at the top of its area, as fully as fits.
 * @param {import('./view.js').Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintAreaLabels(c, { areas, apart, theme, context }) {
  if (areas.length === 0) {
    return;
  }
  c.globalAlpha = apart;
  c.font = context.font = '600 13px system-ui, sans-serif';
  c.textAlign = 'center';
  areas.forEach(({ left, top, width, count }, side) => {
    const name = areas.length <= 26 ? String.fromCharCode('A'.charCodeAt(0) + side) : String(side + 1);
    const nodes = `${count.toLocaleString('en')} ${count === 1 ? 'node' : 'nodes'}`;
    const widthOf = (text) => context.measureText(text).width + 8;
    const label = [`Partition side ${name}: ${nodes}`, `Partition side ${name}`, `Side ${name}`, name]
      .find((text) => widthOf(text) < width - 8);
    if (label) {
      const middle = left + width / 2;
      fill(c, themes[theme].area, () => c.rect(middle - widthOf(label) / 2, top + 7, widthOf(label), 18));
      c.fillStyle = themes[theme].name;
      c.fillText(label, middle, top + 21);
    }
  });
  c.globalAlpha = 1;
}
