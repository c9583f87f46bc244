// @ts-check
// Curves over time. The table beside them has their numbers, for those who cannot see them.
import { momentText, tickNumber, ticks } from '../base/axis.js';
import { element } from '../base/dom.js';
import { countUntil } from '../base/search.js';
import { fill, stroke } from '../picture/nodes.js';
import { Readout } from './readout.js';

const maxTimeTicks = 12; // more would only clutter a wide chart

/**
 * @param {string} name of a color of style.css, which has one for each theme
 * @returns {string}
 */
export function cssColor(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

/**
 * @typedef {object} Line
 * @property {string} name
 * @property {string} color as #rrggbb
 * @property {boolean} [isDashed] by default every second line is
 * @property {boolean} [isBandEdge] it is the lower or the upper edge of a band
 * @property {boolean} [fillsToPrevious] it is the upper edge of a band
 */

/**
 * @typedef {object} ChartOptions
 * @property {Line[]} lines
 * @property {(value: number) => string} [format] writes a value beside the vertical axis
 * @property {(value: number) => string} [formatWithUnit] writes a value under the pointer; by default format does
 * @property {(t: number) => void} [onseek] gets the time of a click, in µs
 * @property {number[]} [range] of the vertical axis
 * @property {import('../base/axis.js').Unit} [unit] of the time
 * @property {{value: number, label: string}[]} [limits] horizontal lines
 * @property {boolean} [isCount] the values are whole numbers from 0
 * @property {boolean} [isTall]
 */

/** @typedef {{x: (t: number) => number, y: (value: number) => number, left: number}} Scales */

export class Chart {
  /** @type {number[]} in µs */
  #times = [];
  /** @type {(number | null)[][]} by line */
  #values = [];
  #canvas = element('canvas');
  #readout;

  /**
   * @param {HTMLElement} box to which the chart is added
   * @param {string} title
   * @param {ChartOptions} options
   */
  constructor(box, title, options) {
    const { lines } = options;
    this.options = { format: String, unit: { length: 1000, name: 'ms' }, ...options };
    this.lines = lines.map((line, i) => ({ ...line, isDashed: line.isDashed ?? (i % 2 === 1 && !line.isBandEdge) }));
    this.key = this.lines.map((line) => element('li', { title: line.name, hidden: !line.name }));
    this.#readout = new Readout((position) => this.#read(position), options.onseek);

    const ariaLabel = `${title}: ${lines.map((line) => line.name).filter(Boolean).join(', ')}`;
    this.box = element('div', { className: 'chart', role: 'img', ariaLabel }, element('h2', {}, title),
      element('ul', { className: 'key', hidden: lines.length < 2 }, ...this.key),
      element('div', { className: options.isTall ? 'plot tall' : 'plot' }, this.#canvas, this.#readout.area),
      this.#readout.box);
    box.append(this.box);

    this.resized = new ResizeObserver(() => this.#draw());
    this.resized.observe(this.#canvas);
    this.recolor(lines);
  }

  /**
   * @param {number[]} times in µs
   * @param {...(number | null)[]} values of each line
   * @returns {void}
   */
  set(times, ...values) {
    this.#times = times;
    this.#values = values;
    this.#draw();
  }

  /**
   * recolor draws the chart again in the colors of the current theme.
   * @param {{color: string}[]} lines in the order that the constructor got them
   * @returns {void}
   */
  recolor(lines) {
    lines.forEach(({ color }, i) => {
      this.lines[i].color = color;
      this.key[i].replaceChildren(sampleOf(this.lines[i]));
    });
    this.#draw();
  }

  /** @returns {void} */
  remove() {
    this.resized.disconnect();
    this.#readout.remove();
    this.box.remove();
  }

  /**
   * @param {number} position a fraction of the time axis
   * @returns {import('./readout.js').Reading | undefined} for the point that is nearest to it, if there is any
   */
  #read(position) {
    if (this.#times.length === 0) {
      return undefined;
    }

    const [start, end] = this.#span();
    const point = nearest(this.#times, start + position * (end - start));
    const t = this.#times[point];

    const [lowest, highest] = this.#range();
    const dots = this.lines.flatMap(({ color }, i) => {
      const value = this.#values[i][point];
      const isVisible = Number.isFinite(value) && lowest <= value && value <= highest;
      return isVisible ? [{ x: (t - start) / (end - start), y: (value - lowest) / (highest - lowest), color }] : [];
    });

    const rows = this.lines.flatMap((line, i) => {
      const isLowerEdge = line.isBandEdge && !line.fillsToPrevious; // the row of the upper edge has both values
      return isLowerEdge ? [] : [{ sample: sampleOf(line), value: this.#valueText(i, point) }];
    });

    const { unit } = this.options;
    return { t, time: momentText(t / unit.length, unit), rows, dots };
  }

  /**
   * @param {number} index of a line
   * @param {number} point an index of the times
   * @returns {string} its value; of a band, the values of both edges unless they are the same
   */
  #valueText(index, point) {
    const { format, formatWithUnit = format } = this.options;
    const indexes = this.lines[index].fillsToPrevious ? [index - 1, index] : [index];
    const values = indexes.map((i) => this.#values[i][point]);
    if (!values.every(Number.isFinite)) {
      return 'no value';
    }

    const texts = values.map((value) => formatWithUnit(shortened(value)));
    return [...new Set(texts)].join(' to ');
  }

  /** @returns {void} */
  #draw() {
    const canvas = this.#canvas;
    const { clientWidth: width, clientHeight: height } = canvas;
    Object.assign(canvas, { width: width * devicePixelRatio, height: height * devicePixelRatio }); // clears it
    if (width === 0 || this.#times.length === 0) {
      return;
    }

    const c = canvas.getContext('2d');
    c.scale(devicePixelRatio, devicePixelRatio);
    const scales = this.#drawAxes(c, width, height);
    this.lines.forEach((_, i) => this.#drawLine(c, scales, i));

    c.textAlign = 'left';
    for (const { value, label } of this.options.limits ?? []) {
      fill(c, cssColor('--text'), () => c.rect(scales.left, Math.round(scales.y(value)), width, 1));
      c.fillText(label, scales.left + 8, scales.y(value) - 4);
    }

    this.#readout.update();
  }

  /** @returns {number[]} the start and the end of the time axis, in µs */
  #span() {
    const [start] = this.#times;
    return [start, Math.max(this.#times.at(-1), start + 1e-6 * this.options.unit.length)];
  }

  /** @returns {number[]} the lowest and the highest value of the vertical axis */
  #range() {
    const { range, isCount } = this.options;
    const all = this.#values.flat().filter(Number.isFinite);
    const [lowest, highest] = all.length > 0 ? [Math.min(...all), Math.max(...all)] : [0, 0];
    const margin = 0.08 * (highest - lowest || Math.abs(highest) || 10);
    const bottom = lowest < 0 ? lowest - margin : Math.max(0, lowest - margin);
    return range ?? (isCount ? [0, Math.max(1, 1.08 * highest)] : [bottom, highest + margin]);
  }

  /**
   * drawAxes draws the grid with its labels, and confines what is drawn later to that grid.
   * @param {CanvasRenderingContext2D} c
   * @param {number} width
   * @param {number} height
   * @returns {Scales}
   */
  #drawAxes(c, width, height) {
    const { format, unit, isCount } = this.options;
    const letter = 0.8 * parseFloat(getComputedStyle(document.documentElement).fontSize);
    c.font = `${letter}px system-ui, sans-serif`;
    const widthOf = (/** @type {string} */ text) => c.measureText(text).width;

    const [lowest, highest] = this.#range();
    const [top, bottom] = [0.6 * letter, height - 1.8 * letter];
    const levels = ticks(lowest, highest, (bottom - top) / (1.7 * letter), isCount);
    const labels = levels.map((level) => format(Number(level.toPrecision(12))));
    const y = (/** @type {number} */ value) => bottom - (bottom - top) * (value - lowest) / (highest - lowest);

    // The ticks are plain numbers, and the unit follows only the last one.
    const [start, end] = this.#span().map((t) => t / unit.length);
    const numberWidth = Math.max(widthOf('0.5'), widthOf(tickNumber(Number(end.toPrecision(start > 0 ? 4 : 2)))));
    const left = 0.5 * letter + Math.max(widthOf('100%'), ...labels.map(widthOf));
    const right = width - numberWidth / 2 - widthOf(` ${unit.name}`);
    const mostTicks = Math.min(maxTimeTicks, (right - left) / (numberWidth + letter));
    const moments = ticks(start, end, mostTicks, unit.name === 'rounds');
    const x = (/** @type {number} */ time) => left + (right - left) * (time - start) / (end - start);

    fill(c, cssColor('--line'), () => {
      levels.forEach((level) => c.rect(left, Math.round(y(level)), right - left, 1));
      moments.forEach((moment) => c.rect(Math.round(x(moment)), top, 1, bottom - top));
    });
    Object.assign(c, { fillStyle: cssColor('--dim'), textAlign: 'right' });
    levels.forEach((level, i) => c.fillText(labels[i], left - 0.4 * letter, y(level) + 0.35 * letter));
    c.textAlign = 'left';
    for (const moment of moments) {
      const number = tickNumber(moment);
      const label = moment === moments.at(-1) ? `${number} ${unit.name}` : number;
      c.fillText(label, x(moment) - widthOf(number) / 2, height - 0.4 * letter);
    }

    this.#readout.area.style.inset = `${top}px ${width - right}px ${height - bottom}px ${left}px`;
    c.beginPath();
    c.rect(left, top - 2, right - left, bottom - top + 4);
    c.clip();
    return { x: (t) => x(t / unit.length), y, left };
  }

  /**
   * drawLine draws a line, and shades its band, or the area below it if it is the only line.
   * @param {CanvasRenderingContext2D} c
   * @param {Scales} scales
   * @param {number} index of the line
   * @returns {void}
   */
  #drawLine(c, { x, y }, index) {
    const { color, isDashed, isBandEdge, fillsToPrevious } = this.lines[index];
    const [values, below] = [this.#values[index], fillsToPrevious ? this.#values[index - 1] : undefined];
    const pieces = piecesOf(values);
    /** @type {(piece: number[]) => void} */
    const trace = (piece) =>
      piece.forEach((i, k) => c[k === 0 ? 'moveTo' : 'lineTo'](x(this.#times[i]), y(values[i])));

    if (below || this.lines.length === 1) {
      fill(c, color + (below ? '55' : '22'), () => pieces.forEach((piece) => {
        trace(piece);
        piece.toReversed().forEach((i) => c.lineTo(x(this.#times[i]), y(below?.[i] ?? 0)));
      }));
    }

    // The edges keep a band visible when it has shrunk to no height.
    c.lineJoin = 'round';
    c.setLineDash(isDashed ? [6, 4] : []);
    stroke(c, color, isBandEdge ? 1.25 : 2.25, () => pieces.forEach(trace));
  }
}

/**
 * @param {(number | null)[]} values
 * @returns {number[][]} the indexes of each stretch without a missing value
 */
function piecesOf(values) {
  const pieces = [[]];
  values.forEach((value, i) => Number.isFinite(value) ? pieces.at(-1).push(i) : pieces.push([]));
  return pieces.filter((piece) => piece.length > 0);
}

/**
 * @param {Line} line
 * @returns {HTMLElement} its name, after a short piece of it
 */
function sampleOf({ name, color, isBandEdge, isDashed }) {
  const sample = element('span', { className: 'sample' }, name);
  sample.classList.toggle('band', Boolean(isBandEdge));
  sample.classList.toggle('dashed', isDashed);
  sample.style.setProperty('--color', color);
  return sample;
}

/**
 * @param {number[]} times ascending, and at least one
 * @param {number} t not before the first of them
 * @returns {number} the index of the time that is nearest to t
 */
function nearest(times, t) {
  const before = countUntil(times, t) - 1;
  const isNearerToNext = before + 1 < times.length && times[before + 1] - t < t - times[before];
  return isNearerToNext ? before + 1 : before;
}

/**
 * @param {number} value
 * @returns {number} the value with four digits, or with all digits before the point
 */
function shortened(value) {
  return Math.abs(value) >= 1000 ? Math.round(value) : Number(value.toPrecision(4));
}
