// @ts-check
// The charts of "Luck or law?": the band of the coverage, and a histogram of one result whose bars play their runs.
import { unitFor } from '../base/axis.js';
import { element } from '../base/dom.js';
import { ascending, countUntil } from '../base/search.js';
import { amount } from '../base/words.js';
import { range } from '../run/recording.js';
import { Chart, cssColor } from '../stage/charts.js';

/** @typedef {import('./luck.js').Outcome} Outcome */
/** @typedef {import('../stage/side.js').Side} Side */
/** @typedef {{side: Side, outcomes: Outcome[], shown: Outcome}} Series the runs of one side */
/** @typedef {import('../run/findings.js').FinalMetric} Metric */

const points = 120; // of the band
const maxBins = 11; // each is wide enough for a finger
const bandEdges = [0.05, 0.95];

/** @type {(side: Side) => number} the µs in the unit of an Outcome */
const unitOf = ({ recording }) => recording.round || 1e6;

/**
 * @template T
 * @param {T[]} sorted
 * @param {number} fraction
 * @returns {T} the element of that rank
 */
function quantile(sorted, fraction) {
  return sorted[Math.round(fraction * (sorted.length - 1))];
}

/**
 * @param {Outcome} outcome
 * @param {string} name of a metric
 * @returns {Metric | undefined} its row in the table of the run, if it has a value there
 */
function rowOf({ table }, name) {
  return table.find((row) => row.name === name && row.value !== null);
}

/**
 * @param {Outcome[]} outcomes
 * @param {string} name of a metric
 * @returns {(Metric & {seed: string})[]} the rows of the runs that have a value, ascending
 */
function resultsOf(outcomes, name) {
  const withValue = outcomes.filter((outcome) => rowOf(outcome, name));
  const results = withValue.map((outcome) => ({ ...rowOf(outcome, name), seed: outcome.seed }));
  return results.sort((a, b) => a.value - b.value);
}

/**
 * @param {Series[]} series
 * @returns {Metric[]} those in the tables of the runs; the ones that differ between the runs come first
 */
export function variedMetrics(series) {
  const rows = series.flatMap(({ outcomes }) => outcomes).flatMap(({ table }) => table);
  const byName = Map.groupBy(rows.filter(({ value }) => value !== null), ({ name }) => name);

  const varies = (/** @type {Metric[]} */ all) => Number(all.some(({ value }) => value !== all[0].value));
  return [...byName.values()].sort((a, b) => varies(b) - varies(a)).map(([first]) => first);
}

/**
 * bandChart draws the coverage of 90% of the runs as a band, and that of the run in the picture as a line.
 * @param {HTMLElement} box
 * @param {Series[]} all
 * @param {(t: number) => void} onseek
 * @returns {Chart | undefined} none if the runs have no messages
 */
export function bandChart(box, all, onseek) {
  const series = all.filter(({ side, outcomes }) =>
    !side.data.findings?.ignores_message && outcomes.some(({ times }) => times.length > 0));
  if (series.length === 0) {
    return undefined;
  }
  const unit = unitOf(series[0].side);
  const end = 1.05 * Math.max(1e-6, ...series.flatMap(({ outcomes, shown }) =>
    [...outcomes, shown].map((outcome) => outcome.times.at(-1) ?? 0)));
  const times = range(0, points + 1).map((i) => end * i / points);
  /** @type {(outcome: Outcome, t: number) => number} */
  const coverageAt = (outcome, t) => 100 * (outcome.coverage[countUntil(outcome.times, t) - 1] ?? 0);
  const curves = series.flatMap(({ side, outcomes, shown }) => {
    const sorted = times.map((t) => outcomes.map((outcome) => coverageAt(outcome, t)).sort(ascending));
    const [low, high] = bandEdges.map((edge) => sorted.map((values) => quantile(values, edge)));
    const band = all.length > 1 ? side.data.title : '90% of the runs';
    return [
      { name: '', color: side.color, isBandEdge: true, values: low },
      { name: band, color: side.color, isBandEdge: true, fillsToPrevious: true, values: high },
      { name: `seed ${shown.seed}`, color: all.length > 1 ? side.color : cssColor('--text'), isDashed: false,
        values: times.map((t) => coverageAt(shown, t)) },
    ];
  });
  const title = `Coverage in ${all.length > 1 ? '90% of ' : ''}${amount(series[0].outcomes.length, 'run')}`;
  const chart = new Chart(box, title, { lines: curves, unit: unitFor(series[0].side.recording, end * unit),
    range: [0, 100], format: (value) => `${value}%`, isTall: true, onseek });
  chart.set(times.map((t) => t * unit), ...curves.map(({ values }) => values));
  return chart;
}

/**
 * @param {Series[]} series
 * @param {Metric} metric
 * @param {(seed: string) => unknown} play
 * @returns {HTMLElement[]} one for each side that has the metric, with the same bins
 */
export function histograms(series, metric, play) {
  const all = resultsOf(series.flatMap(({ outcomes }) => outcomes), metric.name);
  const [lowest, highest] = [all[0], all.at(-1)];
  // Each bin spans equally many of the possible values, or counts and rounds would give a false pattern.
  const gaps = all.slice(1).map(({ value }, i) => value - all[i].value).filter((gap) => gap > 1e-9);
  const step = gaps.length > 0 ? Math.min(...gaps) : 1;
  const width = step * Math.ceil(((highest.value - lowest.value) / step + 1) / maxBins - 1e-6);
  const binOf = (/** @type {number} */ value) => Math.floor((value - lowest.value + step / 2) / width);
  return series.filter(({ outcomes }) => resultsOf(outcomes, metric.name).length > 0).map((each) => {
    const runs = resultsOf(each.outcomes, metric.name);
    const bins = Map.groupBy(runs, ({ value }) => binOf(value));
    const median = quantile(runs, 0.5).value;
    const tallest = Math.max(...[...bins.values()].map(({ length }) => length));
    const bars = range(0, binOf(highest.value) + 1).map((i) => {
      const bin = bins.get(i);
      if (!bin) {
        return element('span');
      }

      const farthest = bin[0].value < median ? bin[0] : bin.at(-1);
      const button = bar(bin.length, tallest, {
        title: `${amount(bin.length, 'run')}; play seed ${farthest.seed}, with ${farthest.text}`,
        ariaCurrent: String(bin.some(({ seed }) => seed === each.shown.seed)), onclick: () => play(farthest.seed),
      });

      const edges = new Set([bin[0].text, bin.at(-1).text]);
      button.dataset.values = `${amount(bin.length, 'run')}: ${[...edges].join(' to ')}`;
      return button;
    });
    const ends = [...new Set([lowest.text, highest.text])].map((end) => element('span', {}, end));
    const box = element('div', { className: 'histogram side' }, element('div', { className: 'bars' }, ...bars),
      element('p', { className: 'ends' }, ...ends), element('p', { className: 'hint' }, summary(each, metric)));
    box.style.setProperty('--color', each.side.color); // the other side may have no histogram
    return box;
  });
}

/**
 * @param {number} count
 * @param {number} tallest
 * @param {{title: string, ariaCurrent: string, onclick: () => unknown}} properties
 * @returns {HTMLElement}
 */
function bar(count, tallest, properties) {
  const column = element('i');
  column.style.setProperty('--height', String(count / tallest));
  return element('button', { ...properties, ariaLabel: properties.title }, String(count), column);
}

/**
 * @param {Series} series
 * @param {Metric} metric
 * @returns {string}
 */
function summary({ outcomes, shown }, { name }) {
  const results = resultsOf(outcomes, name);
  const isConstant = results[0].value === results.at(-1).value;
  const lacking = outcomes.length - results.length;
  const own = rowOf(shown, name);
  return [
    isConstant ? `It is ${results[0].text} in ${amount(results.length, 'run')}.`
      : `The median is ${quantile(results, 0.5).text}.`,
    lacking > 0 && `${amount(lacking, 'run')} had no such result.`,
    own && `The picture has seed ${shown.seed}, with ${own.text}.`,
    'Click a bar to play one of its runs.',
  ].filter(Boolean).join(' ');
}
