// @ts-check
// Byzantine nodes, changed texts and subscribers: which nodes the figures count, and their marks in the picture.
import { themes } from './colors.js';
import { inks } from './inks.js';
import { disc, fill, stroke } from './nodes.js';
import { countUntil } from './recording.js';

/** @typedef {CanvasRenderingContext2D | import('./svg.js').SVGContext} Context */
/** @typedef {import('./links.js').View} View */
/** @typedef {import('./legend.js').Entry} Entry */

const minShapeRadius = 3.5; // in pixels; smaller Byzantine nodes differ only in color

export class Audience {
  /** @param {import('./recording.js').Recording} recording */
  constructor(recording) {
    const { n, conducts = [], texts = [], byzantine = [], subscribers } = recording;
    this.byzantine = new Set(byzantine);
    this.subscribers = subscribers && new Set(subscribers);
    this.outsiders = subscribers ? [...Array(n).keys()].filter((node) => !this.subscribers.has(node)) : [];
    this.size = n - new Set([...byzantine, ...this.outsiders]).size;
    this.conducts = Map.groupBy(conducts, ({ node }) => node);
    this.conductTimes = conducts.map(({ at }) => at);
    this.texts = listChangedTexts(texts, recording);
  }

  /**
   * @param {number} node
   * @returns {boolean} whether the figures count it: it is honest, and subscribes
   */
  counts(node) {
    return !this.byzantine.has(node) && this.subscribes(node);
  }

  /**
   * @param {number} node
   * @returns {boolean} whether it takes the messages of the run
   */
  subscribes(node) {
    return this.subscribers?.has(node) ?? true;
  }

  /** @returns {string} the noun for a node that counts */
  get noun() {
    return `${this.byzantine.size > 0 ? 'honest ' : ''}${this.subscribers ? 'subscriber' : 'node'}`;
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {string} honest, drop, corrupt or lie, or two of them as in lie+drop
   */
  conductOf(node, t) {
    return this.conducts.get(node)?.findLast(({ at }) => at <= t)?.conduct ?? 'honest';
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {boolean} whether it drops messages then
   */
  drops(node, t) {
    return this.conductOf(node, t).includes('drop');
  }

  /**
   * @param {number} t
   * @returns {number} how often a conduct has changed until then
   */
  version(t) {
    return countUntil(this.conductTimes, t);
  }

  /**
   * @param {string} conduct
   * @returns {boolean} whether any node has it at any time
   */
  has(conduct) {
    return [...this.conducts.values()].flat().some((change) => change.conduct.includes(conduct));
  }

  /**
   * @param {number} t
   * @returns {number[]} the nodes that hold a changed text of any message
   */
  changedAt(t) {
    return [...new Set(this.texts.filter(({ from, to }) => from <= t && t < to).map(({ node }) => node))];
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {string[]} what sets the node apart
   */
  describe(node, t) {
    const words = { drop: 'drops messages', corrupt: 'corrupts messages', lie: 'lies', honest: 'not at this time' };
    const conducts = this.conductOf(node, t).split('+').map((conduct) => words[conduct]);
    return [
      this.byzantine.has(node) && `Byzantine: ${conducts.join(' and ')}`,
      this.subscribers?.has(node) === false && 'does not subscribe',
      this.changedAt(t).includes(node) && 'holds a changed text',
    ].filter(Boolean);
  }
}

/**
 * @param {{node: number, message: number, at: number, changed: boolean}[]} changes
 * @param {import('./recording.js').Recording} recording
 * @returns {{node: number, from: number, to: number}[]} from when to when nodes hold a changed text
 */
function listChangedTexts(changes, recording) {
  const spans = [];
  const latest = new Map();
  for (const { node, message, at, changed } of changes) {
    const key = `${node} ${message}`;
    if (latest.has(key)) {
      latest.get(key).to = Math.min(latest.get(key).to, at);
    }
    if (changed) {
      latest.set(key, { node, from: at, to: recording.nextCrash(node, at) });
      spans.push(latest.get(key));
    }
  }
  return spans;
}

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
    entries.push({ shape: 'hollow-dot', color: themes[theme].outsider, label: 'does not subscribe' });
  }
  return entries;
}

/**
 * paintAudience paints the nodes that drop as squares, those that corrupt as diamonds, and those that lie as
 * triangles, so that only honest nodes have the colors of deliveries. It puts a dot at the nodes that hold a
 * changed text, and dims those that do not subscribe.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintAudience(c, view) {
  const { x, y, radius, time, recording: { audience } } = view;
  const { background } = themes[view.theme];
  if (audience.outsiders.length > 0) {
    c.globalAlpha = 0.65;
    fill(c, background, () => audience.outsiders.forEach((i) => disc(c, x[i], y[i], radius * 0.84)));
    c.globalAlpha = 1;
  }
  if (audience.byzantine.size > 0) {
    paintByzantineNodes(c, view);
  }
  const changed = audience.changedAt(time);
  if (changed.length > 0) {
    const dots = (size) => changed.forEach((i) => disc(c, x[i] + radius * 0.7, y[i] - radius * 0.7, size));
    fill(c, background, () => dots(radius * 0.5));
    fill(c, inks[view.theme].corrupt, () => dots(Math.max(1, radius * 0.4)));
  }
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
    fill(c, themes[view.theme].background, () => nodes.forEach((i) => disc(c, x[i], y[i], radius + 0.6)));
    const byHolding = Map.groupBy(nodes, (i) => time < recording.lostAt[recording.deliveryOf(i, -1, time)]);
    for (const [holds, group] of byHolding) {
      for (const name of names) {
        const trace = () => group.forEach((i) => polygon(c, x[i], y[i], radius, marks[name].corners));
        fill(c, ink[`${name}${holds ? 'Fill' : 'Tint'}`], trace);
        stroke(c, ink[name], Math.max(1, radius * 0.09), trace);
      }
      paintIDs(c, view, group, holds ? ink.first : ink[names.at(-1)]);
    }
  }
}

/**
 * @param {Context} c
 * @param {View} view
 * @param {number[]} nodes Byzantine ones, whose shapes have less space than a disc
 * @param {string} color
 * @returns {void}
 */
function paintIDs(c, { x, y, radius, recording: { ids, n } }, nodes, color) {
  /** @type {(id: number) => number} */
  const sizeOf = (id) => radius * Math.min(0.85, 2 / String(id).length);
  if (sizeOf(ids[n >> 1]) < 6.5) {
    return; // nobody could read most of them
  }
  Object.assign(c, { fillStyle: color, textAlign: 'center' });
  for (const [size, group] of Map.groupBy(nodes, (i) => sizeOf(ids[i]))) {
    Object.assign(c, { font: `600 ${size.toFixed(1)}px system-ui, sans-serif` });
    group.forEach((i) => c.fillText(String(ids[i]), x[i], y[i] + size * 0.36));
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
