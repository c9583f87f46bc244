// @ts-check
// The charts of "Luck or law?": the band of the coverage, and a histogram of one result whose bars play their runs.
import { unitFor } from '../base/axis.js';
import { element } from '../base/dom.js';
import { ascending, countUntil } from '../base/search.js';
import { amount, number, shortNumber } from '../base/words.js';
import { range } from '../run/recording.js';
import { Chart, cssColor } from '../stage/charts.js';
import { observedMetrics, writeObserved } from '../stage/observed.js';

/** @typedef {import('./luck.js').Outcome} Outcome */
/** @typedef {import('../stage/side.js').Side} Side */
/** @typedef {{side: Side, outcomes: Outcome[], shown: Outcome}} Series the runs of one side */
/** @typedef {{name: string, label: string, write: (value: number, side: Side) => string}} Metric */

const points = 120; // of the band
const maxBins = 11; // each is wide enough for a finger
const bandEdges = [0.05, 0.95];

/** @type {(side: Side) => number} the µs in the unit of an Outcome */
const unitOf = ({ recording }) => recording.round || 1e6;
/** @type {Metric['write']} */
const time = (value, side) => side.recording.round ? amount(Number(value.toFixed(1)), 'round') : side.time(value * 1e6);

/** @type {Metric[]} by their names in gossip simulate */
const metrics = [
  { name: 'coverage', label: 'Nodes reached', write: (value) => `${Math.floor(value * 1e4 + 1e-6) / 100}%` },
  { name: 'detect_dead', label: 'Time to detect', write: time },
  { name: 'false_suspicions', label: 'False suspicions', write: number },
  { name: 'false_positives', label: 'False positives', write: number },
  { name: 't_last', label: 'Time of the last delivery', write: time },
  { name: 't_agree', label: 'Time until all agree', write: time },
  { name: 'rounds', label: 'Rounds until the end', write: number },
  { name: 'estimate', label: 'Mean estimate', write: shortNumber },
  { name: 'messages', label: 'Packets sent', write: number },
];

/**
 * @param {number[]} sorted
 * @param {number} fraction
 * @returns {number} the value of that rank
 */
function quantile(sorted, fraction) {
  return sorted[Math.round(fraction * (sorted.length - 1))];
}

/**
 * @param {Outcome[]} outcomes
 * @param {string} name of a metric
 * @returns {number[]} the values of those that have one, ascending
 */
function valuesOf(outcomes, name) {
  return outcomes.flatMap((outcome) => outcome.metrics[name] ?? []).sort(ascending);
}

/**
 * @param {Series[]} series
 * @returns {Metric[]} those that the runs have; the ones that differ between the runs come first
 */
export function variedMetrics(series) {
  const all = series.flatMap(({ outcomes }) => outcomes);
  const kinds = (/** @type {Metric} */ { name }) => Math.min(2, new Set(valuesOf(all, name)).size);

  // The results of an incident are those of gossip simulate, which leaves out the default message.
  const sides = series.map(({ side }) => side);
  const isIncident = sides.every(({ data }) => data.findings?.ignores_message);
  const declared = [...observedMetrics(sides), ...isIncident ? sides[0].data.findings.metrics : []];

  /** @type {Metric[]} */
  const ofProgram = declared.map(({ name, label, unit }) =>
    ({ name, label, write: (value, side) => writeObserved(value, unit, side) }));
  return [...ofProgram, ...isIncident ? [] : metrics].filter(kinds).sort((a, b) => kinds(b) - kinds(a));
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
  const all = valuesOf(series.flatMap(({ outcomes }) => outcomes), metric.name);
  const [lowest, highest] = [all[0], all.at(-1)];
  // Each bin spans equally many of the possible values, or counts and rounds would give a false pattern.
  const gaps = all.slice(1).map((value, i) => value - all[i]).filter((gap) => gap > 1e-9);
  const step = gaps.length > 0 ? Math.min(...gaps) : 1;
  const width = step * Math.ceil(((highest - lowest) / step + 1) / maxBins - 1e-6);
  const binOf = (/** @type {number} */ value) => Math.floor((value - lowest + step / 2) / width);
  return series.filter(({ outcomes }) => valuesOf(outcomes, metric.name).length > 0).map((each) => {
    const write = (/** @type {number} */ value) => metric.write(value, each.side);
    const runs = each.outcomes.map(({ seed, metrics: { [metric.name]: value } }) => ({ seed, value }))
      .filter(({ value }) => value !== undefined).sort((a, b) => a.value - b.value);
    const bins = Map.groupBy(runs, ({ value }) => binOf(value));
    const median = quantile(runs.map(({ value }) => value), 0.5);
    const tallest = Math.max(...[...bins.values()].map(({ length }) => length));
    const bars = range(0, binOf(highest) + 1).map((i) => {
      const bin = bins.get(i);
      if (!bin) {
        return element('span');
      }

      const farthest = bin[0].value < median ? bin[0] : bin.at(-1);
      const button = bar(bin.length, tallest, {
        title: `${amount(bin.length, 'run')}; play seed ${farthest.seed}, with ${write(farthest.value)}`,
        ariaCurrent: String(bin.some(({ seed }) => seed === each.shown.seed)), onclick: () => play(farthest.seed),
      });

      const edges = new Set([write(bin[0].value), write(bin.at(-1).value)]);
      button.dataset.values = `${amount(bin.length, 'run')}: ${[...edges].join(' to ')}`;
      return button;
    });
    const ends = [...new Set([lowest, highest])].map((end) => element('span', {}, write(end)));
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
function summary({ side, outcomes, shown }, { name, write }) {
  const values = valuesOf(outcomes, name);
  const [own, lacking] = [shown.metrics[name], outcomes.length - values.length];
  return [
    values[0] === values.at(-1) ? `It is ${write(values[0], side)} in ${amount(values.length, 'run')}.`
      : `The median is ${write(quantile(values, 0.5), side)}.`,
    lacking > 0 && `${amount(lacking, 'run')} had no such result.`,
    own !== undefined && `The picture has seed ${shown.seed}, with ${write(own, side)}.`,
    'Click a bar to play one of its runs.',
  ].filter(Boolean).join(' ');
}
