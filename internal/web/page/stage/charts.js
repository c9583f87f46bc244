// Curves over time, drawn by uPlot. The table beside them has their numbers, for those who cannot see them.
/* global uPlot */
import { ticks, tickText } from '../base/axis.js';
import { element } from '../base/dom.js';

// cssColor reads a color of style.css, which has one for each theme.
export function cssColor(name) {
  return getComputedStyle(document.documentElement).getPropertyValue(name).trim();
}

/**
 * @typedef {object} Line
 * @property {string} name
 * @property {string} color as #rrggbb
 * @property {boolean} [isDashed] by default every second line is
 * @property {boolean} [isBandEdge] it is not drawn itself
 * @property {boolean} [fillsToPrevious] it is the upper edge of a band
 */

/**
 * @typedef {object} ChartOptions
 * @property {Line[]} lines
 * @property {(value: number) => string} [format] writes a value beside the vertical axis
 * @property {number[]} [range] of the vertical axis
 * @property {import('../base/axis.js').Unit} [unit] of the time
 * @property {{value: number, label: string}[]} [limits] horizontal lines
 * @property {boolean} [isCount] the values are whole numbers from 0
 * @property {boolean} [isTall]
 * @property {boolean} [hasKey] by default only if there are several lines
 */

export class Chart {
  /**
   * @param {HTMLElement} box to which the chart is added
   * @param {string} title
   * @param {ChartOptions} options
   */
  constructor(box, title, options) {
    const { lines, unit = { length: 1000, name: 'ms' }, isTall, hasKey = lines.length > 1 } = options;
    const isDashed = lines.map((line, i) => line.isDashed ?? (i % 2 === 1 && !line.isBandEdge));
    this.unit = unit;
    this.key = lines.map(({ name, isBandEdge }, i) =>
      element('li', { className: isBandEdge ? 'band' : isDashed[i] ? 'dashed' : '', title: name, hidden: !name },
        name));
    const ariaLabel = `${title}: ${lines.map((line) => line.name).filter(Boolean).join(', ')}`;
    this.box = element('div', { className: 'chart', role: 'img', ariaLabel }, element('h2', {}, title),
      element('ul', { className: 'key', hidden: !hasKey }, ...this.key));
    box.append(this.box);
    const size = () => ({ width: this.box.clientWidth, height: Math.max(88, innerHeight / 8.5) * (isTall ? 1.4 : 1) });
    const letter = parseFloat(getComputedStyle(document.documentElement).fontSize) * 0.8;
    const counts = (_, __, highest) => [0, Math.max(1, highest * 1.08)];
    this.plot = new uPlot({
      ...size(), padding: [0.6 * letter, (unit.name === 'rounds' ? 2.6 : 1.8) * letter, 0, 0],
      legend: { show: false }, cursor: { y: false, drag: { x: false } },
      scales: { x: { time: false }, y: { range: options.range ?? (options.isCount ? counts : undefined) } },
      axes: makeAxes(options, unit, letter),
      series: [{}, ...isDashed.map((dashed) => ({ width: 2.25, points: { show: false }, dash: dashed ? [6, 4] : [] }))],
      bands: lines.flatMap(({ fillsToPrevious, color }, i) =>
        fillsToPrevious ? [{ series: [i + 1, i], fill: `${color}55` }] : []),
      hooks: { draw: [(plot) => options.limits?.forEach((limit) => drawLimit(plot, limit, letter))] },
    }, [[0], ...lines.map(() => [0])], this.box);
    this.#setColors(lines);
    this.resized = new ResizeObserver(() => this.plot.setSize(size()));
    this.resized.observe(this.box);
  }

  // set takes times in µs, and the values of each line.
  set(times, ...values) {
    this.plot.setData([times.map((t) => t / this.unit.length), ...values]);
  }

  /**
   * recolor draws the chart again in the colors of the current theme.
   * @param {{color: string}[]} lines in the order that the constructor got them
   * @returns {void}
   */
  recolor(lines) {
    this.#setColors(lines);
    this.plot.redraw(false);
  }

  /**
   * @param {{color: string, isBandEdge?: boolean}[]} lines
   * @returns {void}
   */
  #setColors(lines) {
    lines.forEach(({ color, isBandEdge }, i) => {
      const fill = lines.length === 1 ? color + '22' : null;
      Object.assign(this.plot.series[i + 1], { stroke: () => isBandEdge ? 'transparent' : color, fill: () => fill });
      this.key[i].style.setProperty('--color', color);
    });
  }

  remove() {
    this.resized.disconnect();
    this.plot.destroy();
    this.box.remove();
  }
}

/**
 * @param {ChartOptions} options
 * @param {import('../base/axis.js').Unit} unit
 * @param {number} letter the size of the font
 * @returns {object[]} the time axis and the vertical one, for uPlot
 */
function makeAxes({ format = String, isCount }, unit, letter) {
  const axis = () => ({
    stroke: () => cssColor('--dim'), grid: { stroke: () => cssColor('--line'), width: 1 },
    font: `${letter}px system-ui, sans-serif`, ticks: { show: false },
  });
  const splits = (plot, _, start, end) => {
    const letters = 0.55 * tickText(Number(end.toPrecision(start > 0 ? 4 : 2)), unit).length + 0.6;
    return ticks(start, end, plot.bbox.width / uPlot.pxRatio / (Math.max(3, letters) * letter), unit);
  };
  const write = (value) => isCount && !Number.isInteger(value) ? '' : format(value);
  const width = (_, texts) => letter * (1 + 0.6 * Math.max(4, ...(texts ?? []).map((text) => text.length)));
  return [
    { ...axis(), size: 1.8 * letter, splits, values: (_, values) => values.map((x) => tickText(x, unit)) },
    { ...axis(), size: width, space: 1.7 * letter, values: (_, values) => values.map(write) },
  ];
}

/**
 * drawLimit draws a labeled horizontal line.
 * @param {{ctx: CanvasRenderingContext2D, bbox: DOMRect, valToPos: Function}} plot of uPlot
 * @param {{value: number, label: string}} limit
 * @param {number} letter the size of the font
 * @returns {void}
 */
function drawLimit(plot, { value, label }, letter) {
  const { ctx: c, bbox: { left, width } } = plot;
  const [y, pixel] = [Math.round(plot.valToPos(value, 'y', true)), uPlot.pxRatio];
  c.save();
  c.fillStyle = cssColor('--text');
  c.fillRect(left, y, width, pixel);
  c.font = `600 ${letter * pixel}px system-ui, sans-serif`;
  c.textAlign = 'left';
  c.textBaseline = 'bottom';
  c.fillText(label, left + 8 * pixel, y - 2 * pixel);
  c.restore();
}
