// @ts-check
// The choice of a topology in the form that starts a network: a radio button with a picture for each.
import { element } from '../base/dom.js';

/**
 * Topology is topologyChoice of network_topologies.go.
 * @typedef {object} Topology
 * @property {string} name
 * @property {string[]} words
 * @property {string} about
 * @property {number} min_nodes
 * @property {number[]} x
 * @property {number[]} y
 * @property {number[][]} edges
 */

/**
 * @param {Topology} topology
 * @param {boolean} checked
 * @returns {HTMLLabelElement}
 */
export function topologyOption(topology, checked) {
  const { name, about } = topology;
  return element('label', {}, pictureOf(topology),
    element('b', {}, element('input', { type: 'radio', name: 'topology', value: name, checked }), name),
    element('small', {}, about));
}

/**
 * @param {Topology} topology
 * @returns {SVGElement} its example graph, in which a node with more peers than the mean is larger
 */
function pictureOf({ x, y, edges }) {
  const links = edges.map(([a, b]) => `M${x[a]} ${y[a]}L${x[b]} ${y[b]}`).join('');
  const ends = edges.flat();
  const nodes = x.map((_, node) => {
    const degree = ends.filter((end) => end === node).length;
    return shape('circle', { cx: x[node], cy: y[node], r: 4.5 * Math.sqrt(degree * x.length / ends.length) });
  });

  const picture = shape('svg', { viewBox: '-58 -58 116 116', 'aria-hidden': 'true' });
  picture.append(shape('path', { d: links }), ...nodes);
  return picture;
}

/**
 * @param {string} tag
 * @param {Record<string, string | number>} attributes
 * @returns {SVGElement}
 */
function shape(tag, attributes) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', tag);
  Object.entries(attributes).forEach(([name, value]) => made.setAttribute(name, String(value)));
  return made;
}
