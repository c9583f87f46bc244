// @ts-check
// Sorting and searching lists of numbers.

/**
 * countUntil counts the times up to t in an ascending list.
 * @param {ArrayLike<number>} times
 * @param {number} t
 * @returns {number}
 */
export function countUntil(times, t) {
  let low = 0;
  let high = times.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle] <= t) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

/** @type {(a: number, b: number) => number} */
export const ascending = (a, b) => a - b;
