// @ts-check
// The shapes of packets, for the picture and for its legend.
import { disc } from './nodes.js';

/** @typedef {import('./view.js').Context} Context */

/**
 * The corners of each shape that is a polygon. A packet has the radius 1, and flies to the right.
 * @satisfies {Record<string, number[][]>}
 */
export const polygons = {
  arrowhead: [[1.7, 0], [-1.2, 1.25], [-0.5, 0], [-1.2, -1.25]],
  bar: [[-0.45, -1.5], [0.45, -1.5], [0.45, 1.5], [-0.45, 1.5]],
  box: [[-1, -1], [1, -1], [1, 1], [-1, 1]],
  rhombus: [[1.5, 0], [0, 1.5], [-1.5, 0], [0, -1.5]],
  plus: [
    [0.45, 0.45], [1.5, 0.45], [1.5, -0.45], [0.45, -0.45], [0.45, -1.5], [-0.45, -1.5],
    [-0.45, -0.45], [-1.5, -0.45], [-1.5, 0.45], [-0.45, 0.45], [-0.45, 1.5], [0.45, 1.5],
  ],
  hourglass: [[-1.2, -1.3], [1.2, -1.3], [0.2, 0], [1.2, 1.3], [-1.2, 1.3], [-0.2, 0]],
  star: Array.from({ length: 10 }, (_, i) => {
    const [reach, angle] = [i % 2 === 0 ? 1.7 : 0.7, i * Math.PI / 5];
    return [reach * Math.cos(angle), reach * Math.sin(angle)];
  }),
};

/** @type {string[]} the polygons that turn with the direction of their flight */
const directed = ['arrowhead', 'bar'];

/**
 * traceGlyph adds the shape of a packet to the path.
 * @param {Context} c
 * @param {string} shape a polygon, 'slashed-ring', or any other name for a circle
 * @param {number[]} place x and y
 * @param {number} size the radius of a circle
 * @param {() => number} [heading] returns the direction of the flight, in radians
 * @returns {void}
 */
export function traceGlyph(c, shape, [x, y], size, heading) {
  if (shape in polygons) {
    const angle = directed.includes(shape) ? heading() : 0;
    const [right, down] = [size * Math.cos(angle), size * Math.sin(angle)];
    polygons[shape].forEach((/** @type {number[]} */ [ahead, aside], /** @type {number} */ k) =>
      c[k === 0 ? 'moveTo' : 'lineTo'](x + ahead * right - aside * down, y + ahead * down + aside * right));
    return;
  }

  disc(c, x, y, size);
  if (shape === 'slashed-ring') {
    const reach = size * Math.SQRT1_2;
    c.moveTo(x - reach, y + reach);
    c.lineTo(x + reach, y - reach);
  }
}
