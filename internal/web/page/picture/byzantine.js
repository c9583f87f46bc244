// @ts-check
// The marks of Byzantine nodes, changed texts and subscribers in the picture.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { countUntil } from '../base/search.js';
import { disc, discs, fill, paintLabels, stroke } from './nodes.js';

/** @typedef {import('../run/audience.js').Audience} Audience */
/** @typedef {CanvasRenderingContext2D | import('../base/svg.js').SVGContext} Context */
/** @typedef {import('./links.js').View} View */
/** @typedef {import('../stage/legend.js').Entry} Entry */

const minShapeRadius = 3.5; // in pixels; smaller Byzantine nodes differ only in color
const labelScale = 0.87; // their shapes have less space than a disc

/**
 * The marks of the conducts: their corners around a node of radius 1, and their entries in the legend. Nodes are
 * at least 2.4 radii apart, and 1.8 from the edge of the picture.
 * @type {Record<'lie' | 'corrupt' | 'drop', {corners: number[][], shape: Entry['shape'], label: string}>}
 */
const marks = {
  lie: { corners: [[0, -1.5], [1.3, 0.75], [-1.3, 0.75]], shape: 'triangle', label: 'lies' },
  corrupt: { corners: [[0, -1.15], [1.15, 0], [0, 1.15], [-1.15, 0]], shape: 'diamond', label: 'corrupts messages' },
  drop: {
    corners: [[-0.76, -0.76], [0.76, -0.76], [0.76, 0.76], [-0.76, 0.76]], shape: 'square', label: 'drops messages',
  },
};
const conductNames = /** @type {(keyof typeof marks)[]} */ (Object.keys(marks));

/**
 * @param {Audience[]} audiences
 * @param {string} theme
 * @returns {Entry[]} the marks that paintAudience makes for them
 */
export function byzantineLegend(audiences, theme) {
  const ink = inks[theme];
  const entries = conductNames.toReversed().filter((name) => audiences.some((audience) => audience.has(name)))
    .map((name) => ({ shape: marks[name].shape, color: ink[name], label: marks[name].label }));
  if (audiences.some(({ texts }) => texts.length > 0)) {
    entries.push({ shape: 'small-dot', color: ink.corrupt, label: 'changed text' });
  }
  if (audiences.some(({ outsiders }) => outsiders.length > 0)) {
    entries.push({ shape: 'dashed-ring', color: themes[theme].waitingOutline, label: 'does not subscribe' });
  }
  return entries;
}

/**
 * paintAudience paints the nodes that drop as squares, those that corrupt as diamonds, and those that lie as
 * triangles, so that only honest nodes have the colors of deliveries. It puts a dot at the nodes that hold a
 * changed text, and gives those that do not subscribe a dashed outline.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintAudience(c, view) {
  const { x, y, radius, time, recording: { audience } } = view;
  const { background } = themes[view.theme];
  if (audience.outsiders.length > 0) {
    paintOutsiders(c, view);
  }
  if (audience.byzantine.size > 0) {
    paintByzantineNodes(c, view);
  }
  const changed = audience.changedAt(time);
  if (changed.length > 0) {
    const shiftOf = (/** @type {number} */ node) => 0.7 * view.radiusOf(node);
    const dots = (size) => changed.forEach((i) => disc(c, x[i] + shiftOf(i), y[i] - shiftOf(i), size));
    fill(c, background, () => dots(radius * 0.5));
    fill(c, inks[view.theme].corrupt, () => dots(Math.max(1, radius * 0.4)));
  }
}

/**
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
function paintOutsiders(c, view) {
  const { x, y, radius, time, recording } = view;
  const { background, waitingOutline, waitingText } = themes[view.theme];
  const down = new Set(recording.down(time));
  const nodes = recording.audience.outsiders.filter((node) => !down.has(node));

  discs(c, view, nodes, background, (own) => own + 0.5);
  c.setLineDash([radius * 0.35, radius * 0.35]);
  stroke(c, waitingOutline, 1, () => nodes.forEach((i) => disc(c, x[i], y[i], 0.85 * view.radiusOf(i))));
  c.setLineDash([]);
  paintLabels(c, view, nodes, waitingText);
}

/** @type {WeakMap<View, {key: string, groups: Map<string, number[]>}>} */
const lastGroups = new WeakMap();

/**
 * @param {View} view
 * @returns {Map<string, number[]>} the live nodes that misbehave at its time, by conduct
 */
function groupByConduct(view) {
  const { time, recording, recording: { audience } } = view;
  const key = `${audience.version(time)} ${countUntil(recording.turns, time)}`;
  if (lastGroups.get(view)?.key !== key) {
    const down = new Set(recording.down(time));
    const groups = Map.groupBy(audience.byzantine, (i) => down.has(i) ? 'honest' : audience.conductOf(i, time));
    groups.delete('honest');
    lastGroups.set(view, { key, groups });
  }
  return lastGroups.get(view).groups;
}

/**
 * paintByzantineNodes replaces the discs of the nodes that misbehave. Those that hold a message are filled.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
function paintByzantineNodes(c, view) {
  const { x, y, radius, time, recording } = view;
  const ink = inks[view.theme];
  for (const [conduct, nodes] of groupByConduct(view)) {
    const names = conductNames.filter((name) => conduct.includes(name));
    if (radius < minShapeRadius && 'fillRect' in c) { // much faster than a path, for thousands of them
      c.fillStyle = ink[names.includes('drop') ? 'dropLine' : names.at(-1)];
      const side = Math.ceil(2 * radius);
      nodes.forEach((i) => c.fillRect(Math.round(x[i] - side / 2), Math.round(y[i] - side / 2), side, side));
      continue;
    }
    discs(c, view, nodes, themes[view.theme].background, (own) => own + 0.6);
    const byHolding = Map.groupBy(nodes, (i) => time < recording.lostAt[recording.deliveryOf(i, -1, time)]);
    for (const [holds, group] of byHolding) {
      for (const name of names) {
        const trace = () => group.forEach((i) => polygon(c, x[i], y[i], view.radiusOf(i), marks[name].corners));
        fill(c, ink[`${name}${holds ? 'Fill' : 'Tint'}`], trace);
        stroke(c, ink[name], Math.max(1, radius * 0.09), trace);
      }
      if (!recording.estimates) { // else the labels are estimates
        paintLabels(c, view, group, holds ? ink.first : ink[names.at(-1)], undefined, labelScale);
      }
    }
  }
}

/**
 * polygon adds a closed shape to the path. It repeats the first side, which gives the first corner its tip.
 * @param {Context} c
 * @param {number} x
 * @param {number} y
 * @param {number} scale
 * @param {number[][]} corners
 * @returns {void}
 */
function polygon(c, x, y, scale, corners) {
  [...corners, corners[0], corners[1]].forEach(([right, down], k) =>
    c[k === 0 ? 'moveTo' : 'lineTo'](x + right * scale, y + down * scale));
}
