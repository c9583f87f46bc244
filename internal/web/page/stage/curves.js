// @ts-check
// The charts of the metrics that the simulator has measured over time, as gossip simulate --per time does.
import { themes } from '../base/colors.js';
import { shortNumber } from '../base/words.js';
import { valueAt } from '../run/estimates.js';

/** @typedef {import('./side.js').Side} Side */
/** @typedef {import('../run/estimates.js').Curve} Curve */
/** @typedef {import('./charts.js').Line & {value: (t: number) => number | null}} Line */

/**
 * @param {Side[]} sides
 * @returns {{title: string, lines: Line[], options: Partial<import('./charts.js').ChartOptions>}[]}
 */
export function curveCharts(sides) {
  /** @type {Curve[]} */
  const all = sides.flatMap(({ data }) => data.curves ?? []);
  return [...Map.groupBy(all, ({ chart }) => chart)].map(([chart, [{ title, unit }]]) => {
    const lines = sides.flatMap((side) => linesOf(side, chart, sides.length > 1));
    const format = unit === 'fraction' ? (/** @type {number} */ value) => `${shortNumber(100 * value)}%` : shortNumber;
    if (chart === 'estimate') {
      return { title: 'Estimates', lines, options: { format, range: estimateRange(sides), isTall: true } };
    }

    const name = unitName(unit, sides[0]);
    const formatWithUnit = (/** @type {number} */ value) => `${format(value)} ${name}`.trim();
    const namesUnit = name === '' || unit !== 'time' && title.endsWith(` ${unit}`);
    return { title: namesUnit ? title : `${title} (${name})`, lines, options: { format, formatWithUnit } };
  });
}

/**
 * linesOf draws the minimum and the maximum of a value of nodes as a band, and each other curve as a line.
 * @param {Side} side
 * @param {string} chart
 * @param {boolean} isOfTwo whether another side shares the chart
 * @returns {Line[]}
 */
function linesOf({ data, color, view }, chart, isOfTwo) {
  const curves = /** @type {Curve[]} */ (data.curves ?? []).filter((curve) => curve.chart === chart);
  const edges = ['min', 'max'].map((statistic) => curves.find(({ name }) => name === `${chart}_${statistic}`));
  const hasBand = edges.every(Boolean);
  const named = (/** @type {string} */ name) => isOfTwo ? `${name} (${data.title})` : name;
  const valueOf = (/** @type {Curve} */ curve) => (/** @type {number} */ t) => valueAt(curve, t);

  const band = !hasBand ? [] : [
    { name: '', color, isBandEdge: true, value: valueOf(edges[0]) },
    { name: named('lowest to highest'), color, isBandEdge: true, fillsToPrevious: true, value: valueOf(edges[1]) },
  ];
  const { name: plain, hues } = themes[view.theme];
  const lines = curves.filter((curve) => !hasBand || !edges.includes(curve)).map((curve, i) => {
    const own = curve.name === 'true_value' ? plain : [color, ...hues][i % hues.length];
    return {
      name: named(curve.name.replaceAll('_', ' ')), color: isOfTwo ? color : own, isDashed: isOfTwo && i % 2 === 1,
      value: valueOf(curve),
    };
  });
  return [...band, ...lines];
}

/**
 * @param {Side[]} sides
 * @returns {number[]} the range of their color scales
 */
function estimateRange(sides) {
  const all = sides.flatMap(({ recording }) => recording.estimates ?? []);
  return [Math.min(...all.map(({ lowest }) => lowest)), Math.max(...all.map(({ highest }) => highest))];
}

/**
 * @param {string} unit of a metric
 * @param {Side} side
 * @returns {string} what follows a value of it; "" for a plain number
 */
function unitName(unit, { recording }) {
  if (unit === 'time') {
    return recording.round ? 'rounds' : 's';
  }
  return ['', 'fraction', 'ratio', 'value'].includes(unit) ? '' : unit;
}
