// @ts-check
// The course of a link: straight, bent around other nodes, or across the edge of a torus or of a map of the world.
import { bendOf } from './bends.js';
import { minOutlined } from './nodes.js';

/** @typedef {import('./view.js').View} View */

const bentSegments = 16;
const arcHeight = 0.13; // of a link between cities, relative to its length

/**
 * placeOnLink returns where a packet is after a part of its way from the rim of one node to that of the other.
 * @param {View} view
 * @param {number} a
 * @param {number} b
 * @param {number} progress from 0 to 1
 * @returns {[number, number]}
 */
export function placeOnLink(view, a, b, progress) {
  if (goesAround(view, a, b)) {
    return placeOnStub(view, a, b, progress);
  }

  const { x, y, world } = view;
  const [right, down] = [shortestWay(view, x[b] - x[a]), y[b] - y[a]];
  const length = Math.hypot(right, down) || 1;
  const bend = world ? -Math.sign(right || b - a) * arcHeight * length : bendOf(view, a, b);

  // The link is a parabola from center to center. The more it is bent, the sooner it leaves a node.
  const speed = Math.hypot(length, 4 * bend);
  const rim = (/** @type {number} */ node) =>
    view.radius < minOutlined ? 0 : Math.min(0.4, 0.8 * view.radiusOf(node) / speed);
  const along = rim(a) + progress * (1 - rim(a) - rim(b));
  const aside = 4 * bend * along * (1 - along) / length;

  const placeX = x[a] + right * along - down * aside;
  const placeY = y[a] + down * along + right * aside;
  return [world ? world.middle + shortestWay(view, placeX - world.middle) : placeX, placeY];
}

/**
 * traceLink adds a link, or a part of it, to the path that is about to be stroked.
 * @param {import('./view.js').Context} c
 * @param {View} view
 * @param {number} a
 * @param {number} b
 * @param {number} [begin] a part of the way from a to b
 * @param {number} [end]
 * @returns {void}
 */
export function traceLink(c, view, a, b, begin = 0, end = 1) {
  const at = (/** @type {number} */ progress) => placeOnLink(view, a, b, progress);
  c.moveTo(...at(begin));

  if (goesAround(view, a, b)) {
    if (begin < 0.5 && end >= 0.5) {
      c.lineTo(...at(0.499));
      c.moveTo(...at(0.5));
    }
    c.lineTo(...at(end));
    return;
  }

  const segments = view.world || bendOf(view, a, b) !== 0 ? bentSegments : 1;
  let [lastX] = at(begin);
  for (let i = 1; i <= segments; i++) {
    const [x, y] = at(begin + (end - begin) * i / segments);
    const skipped = x - lastX - shortestWay(view, x - lastX); // the width of the world, if the link crosses its edge
    if (Math.abs(skipped) > 1) {
      c.lineTo(x - skipped, y);
      c.moveTo(x, y);
    } else {
      c.lineTo(x, y);
    }
    lastX = x;
  }
}

/**
 * @param {View} view
 * @param {number} right a horizontal distance
 * @returns {number} the same, or on a map of the world the distance the other way around if that is shorter
 */
function shortestWay({ world }, right) {
  return world ? right - world.width * Math.round(right / world.width) : right;
}

/**
 * @param {View} view
 * @param {number} a
 * @param {number} b
 * @returns {boolean} whether their link joins opposite ends of a torus. It is shown as a stub at both ends.
 */
function goesAround({ x, y, torus }, a, b) {
  return Boolean(torus) && (Math.abs(x[b] - x[a]) > 0.6 * torus.width || Math.abs(y[b] - y[a]) > 0.6 * torus.height);
}

/**
 * @param {View} view
 * @param {number} a
 * @param {number} b
 * @param {number} progress the first half of the way leads away from a, and the second half to b
 * @returns {[number, number]}
 */
function placeOnStub({ x, y, radius }, a, b, progress) {
  const length = Math.hypot(x[b] - x[a], y[b] - y[a]);
  const way = progress < 0.5 ? -radius * (0.8 + 2.8 * progress) : length + radius * (3.6 - 2.8 * progress);
  return [x[a] + (x[b] - x[a]) * way / length, y[a] + (y[b] - y[a]) * way / length];
}
