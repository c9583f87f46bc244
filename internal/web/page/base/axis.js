// @ts-check
// Times as the axes of the charts and of the time bar write them.

/** @typedef {{length: number, name: string}} Unit its length is in µs */

/**
 * @param {{round: number}} recording
 * @param {number} end the latest time on an axis, in µs
 * @returns {Unit}
 */
export function unitFor({ round }, end) {
  if (round) {
    return { length: round, name: 'rounds' };
  }
  return end >= 1e6 ? { length: 1e6, name: 's' } : { length: 1000, name: 'ms' };
}

/**
 * @param {number} value in the unit
 * @param {Unit} unit
 * @returns {string} such as "2.5 s" or "round 4"
 */
export function tickText(value, { name }) {
  return name === 'rounds' ? `round ${tickNumber(value)}` : `${tickNumber(value)} ${name}`;
}

/**
 * @param {number} value
 * @returns {string} the value without the error of floating-point arithmetic
 */
export function tickNumber(value) {
  return String(Number(value.toPrecision(10)));
}

/**
 * @param {number} value in the unit
 * @param {Unit} unit
 * @returns {string} a moment between ticks, as the page's clock writes it: "round 4", "62.3 ms" or "2.50 s"
 */
export function momentText(value, unit) {
  if (unit.name === 'rounds') {
    return tickText(Math.floor(value), unit);
  }

  const milliseconds = unit.name === 's' ? 1000 * value : value;
  return milliseconds < 1000 ? `${milliseconds.toFixed(1)} ms` : `${(milliseconds / 1000).toFixed(2)} s`;
}

/**
 * @param {number} start
 * @param {number} end
 * @param {number} most how many ticks have space
 * @param {boolean} areWhole only whole numbers will do
 * @returns {number[]} the multiples of 1, 2 or 5 times a power of ten from start to end
 */
export function ticks(start, end, most, areWhole) {
  const least = Math.max((end - start) / Math.max(1, most), areWhole ? 1 : 1e-9);
  const power = 10 ** Math.floor(Math.log10(least));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((each) => each >= least);
  const first = Math.ceil(start / step);
  return Array.from({ length: Math.floor(end / step + 1e-9) - first + 1 }, (_, i) => (first + i) * step);
}
