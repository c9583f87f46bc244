// @ts-check
// A straight link that passes under another node would read as two links of that node, so such a link is bent.

/** @typedef {import('./view.js').View} View */

const maxNodes = 150;
const maxOverlayNodes = 64; // of an overlay only the eager links are drawn, so it may have more links
const maxLinks = 450; // in a denser picture, no single link can be followed anyway
const clearance = 1.25; // from the center of a node, in radii
const offsets = [0, 0.8, -0.8, 1.6, -1.6, 2.4, -2.4]; // of the middle of a link, in radii

/** @type {WeakMap<object, Map<number, number>>} by the x of an arrangement, and by link */
const known = new WeakMap();

/**
 * @param {View} view
 * @param {number} a
 * @param {number} b
 * @returns {number} how far the middle of their link is to the right of the straight line from a to b, in pixels
 */
export function bendOf(view, a, b) {
  const { x, recording: { n, edges, overlay } } = view;
  const isTooDense = edges.length / 2 > maxLinks && !(overlay && n <= maxOverlayNodes);
  if (n > maxNodes || isTooDense || view.placement.isTree) { // in a tree, a bent link could cross another
    return 0;
  }
  if (a > b) {
    return -bendOf(view, b, a);
  }
  const bends = known.get(x) ?? known.set(x, new Map()).get(x);
  if (!bends.has(a * n + b)) {
    bends.set(a * n + b, leastHidden(view, a, b));
  }
  return bends.get(a * n + b);
}

/**
 * @param {View} view
 * @param {number} a
 * @param {number} b
 * @returns {number} the smallest bend with which the link touches the fewest nodes
 */
function leastHidden(view, a, b) {
  const { x, y, radius } = view;
  const [right, down] = [x[b] - x[a], y[b] - y[a]];
  const length = Math.hypot(right, down) || 1;
  const between = Array.from(x, (_, i) => ({
    along: ((x[i] - x[a]) * right + (y[i] - y[a]) * down) / length ** 2,
    aside: ((y[i] - y[a]) * right - (x[i] - x[a]) * down) / length,
    reach: clearance * view.radiusOf(i),
  })).filter(({ along }, i) => i !== a && i !== b && along > 0 && along < 1);
  const touched = offsets.map((offset) => between.filter(({ along, aside, reach }) =>
    Math.abs(aside - 4 * offset * radius * along * (1 - along)) < reach).length);
  return radius * offsets[touched.indexOf(Math.min(...touched))];
}
