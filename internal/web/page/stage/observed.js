// @ts-check
// The metrics of a user's observers, which the server measures at the end of a simulation.

/** @typedef {import('./side.js').Side} Side */
/** @typedef {import('../run/findings.js').FinalMetric} Observed */

const digits = new Intl.NumberFormat('en', { maximumSignificantDigits: 4 }).format;

/**
 * @param {Side[]} sides
 * @returns {Observed[]} each metric that some side has, once
 */
export function observedMetrics(sides) {
  const all = sides.flatMap(({ data }) => /** @type {Observed[]} */ (data.observed ?? []));
  return [...new Map(all.map((metric) => [metric.name, metric])).values()];
}

/**
 * @param {Side} side
 * @param {string} name of a metric
 * @returns {number | null} its value at the end of the side's run
 */
export function observedValue(side, name) {
  return observedMetrics([side]).find((metric) => metric.name === name)?.value ?? null;
}

/**
 * @param {number} value
 * @param {string} unit as an observer declares it
 * @param {Side} side
 * @returns {string} the value with its unit
 */
export function writeObserved(value, unit, side) {
  if (unit === 'fraction') {
    return `${digits(100 * value)}%`;
  }
  if (unit === 'time' && !side.recording.round) {
    return side.time(value * 1e6);
  }
  const name = { time: 'rounds', value: '', ratio: '' }[unit] ?? unit;
  return `${digits(value)} ${name}`.trim();
}
