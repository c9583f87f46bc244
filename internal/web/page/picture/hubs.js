// @ts-check
// The sizes of nodes. Hubs are larger, by the same rule as in gossip plot.
import { ascending } from '../base/search.js';
import { forNearPairs } from './spacing.js';

const minHubDegree = 3; // of the largest hub, relative to the median degree; else all nodes have one size
const maxSize = 2.4;
const clearance = 0.3; // between two nodes, in radii

/**
 * @param {{n: number, edges: number[]}} graph
 * @returns {Float64Array | undefined} the radius of each node relative to the usual one; none if there are no hubs
 */
export function hubSizes({ n, edges }) {
  const degrees = new Float64Array(n);
  edges.forEach((node) => degrees[node]++);

  const sorted = [...degrees].sort(ascending);
  const median = Math.max(1, sorted[n >> 1]);
  if (sorted.at(-1) < minHubDegree * median) {
    return undefined;
  }
  return degrees.map((degree) => Math.min(maxSize, Math.max(1, Math.sqrt(degree / median))));
}

/**
 * shrinkToFit makes hubs smaller where they would touch another node.
 * @param {Float64Array} sizes
 * @param {{x: Float64Array, y: Float64Array, radius: number}} arrangement
 * @returns {Float64Array}
 */
export function shrinkToFit(sizes, { x, y, radius }) {
  const fitted = sizes.slice();
  forNearPairs(x, y, (2 * maxSize + clearance) * radius, (i, j, distance) => {
    const room = Math.max(0, distance / radius - 2 - clearance);
    const growth = fitted[i] + fitted[j] - 2;
    if (growth > room) {
      [i, j].forEach((node) => fitted[node] = 1 + (fitted[node] - 1) * room / growth);
    }
  });
  return fitted;
}
