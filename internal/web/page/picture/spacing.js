// @ts-check
// Room for each node of a map, and the sizes of hubs, which follow the same rule as in gossip plot.
import { ascending } from '../base/search.js';

const minHubDegree = 3; // of the largest hub, relative to the median degree; else all nodes have one size
const maxSize = 2.4;
const clearance = 0.3; // between two nodes, in radii

/**
 * makeRoom moves nodes that are too near to another. Places that follow a pattern, like those of a grid, stay.
 * @param {Float64Array} x
 * @param {Float64Array} y
 * @param {number} evenness how far apart to move them, relative to the distance of nodes that fill a square evenly
 * @returns {number} how near they may be then
 */
export function makeRoom(x, y, evenness) {
  const even = 10000 / Math.sqrt(x.length);
  const gaps = nearestGaps(x, y, 2 * even);
  const [small, usual] = [gaps[Math.floor(x.length * 0.1)], gaps[Math.floor(x.length * 0.45)]];
  if (small > 0.8 * usual || small >= evenness * even) {
    return small;
  }
  pushApart(x, y, evenness * even);
  return evenness * even;
}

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

/**
 * nearestGaps returns the distance from each node to the nearest other one, ascending.
 * @param {Float64Array} x
 * @param {Float64Array} y
 * @param {number} reach the upper limit of a distance
 * @returns {Float64Array}
 */
export function nearestGaps(x, y, reach) {
  const gaps = new Float64Array(x.length).fill(reach);
  forNearPairs(x, y, reach, (i, j, distance) => {
    gaps[i] = Math.min(gaps[i], distance);
    gaps[j] = Math.min(gaps[j], distance);
  });
  return gaps.sort();
}

/**
 * pushApart moves nodes that are nearer to each other than gap.
 * @param {Float64Array} x
 * @param {Float64Array} y
 * @param {number} gap
 * @param {import('./partitions.js').Box} [box] which they do not leave
 * @returns {void}
 */
export function pushApart(x, y, gap, box) {
  for (let round = 0; round < 30; round++) {
    forNearPairs(x, y, gap, (i, j, distance) => {
      const angle = distance > gap / 100 ? Math.atan2(y[j] - y[i], x[j] - x[i]) : i;
      const push = 0.4 * (gap - distance);
      x[i] -= push * Math.cos(angle);
      y[i] -= push * Math.sin(angle);
      x[j] += push * Math.cos(angle);
      y[j] += push * Math.sin(angle);
    });
    for (let i = 0; box && i < x.length; i++) {
      x[i] = Math.min(box.left + box.width, Math.max(box.left, x[i]));
      y[i] = Math.min(box.top + box.height, Math.max(box.top, y[i]));
    }
  }
}

// forNearPairs calls visit(i, j, distance) for each pair that is nearer than reach.
function forNearPairs(x, y, reach, visit) {
  const order = [...x.keys()].sort((a, b) => x[a] - x[b]);
  order.forEach((i, rank) => {
    for (let k = rank + 1; k < order.length && x[order[k]] - x[i] < reach; k++) {
      const distance = Math.sqrt((x[order[k]] - x[i]) ** 2 + (y[order[k]] - y[i]) ** 2);
      if (distance < reach) {
        visit(i, order[k], distance);
      }
    }
  });
}
