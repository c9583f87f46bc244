// @ts-check
// Where the nodes of a running network are on the map. They stay in their places while other nodes come and go.
import { freePlace } from '../picture/inspection.js';

/** @typedef {import('./network.js').Data} Data */

export class Places {
  /** @type {Map<number, {x: number, y: number}>} by ID, also of removed nodes, which replays show again */
  #known = new Map();
  #graph = ''; // the topology that these places belong to

  /**
   * @param {Data} data that has been shown
   * @returns {void}
   */
  remember(data) {
    if (graphOf(data) !== this.#graph) {
      this.#graph = graphOf(data);
      this.#known.clear();
    }
    data.map?.x.forEach((x, i) => this.#known.set(data.ids[i], { x, y: data.map.y[i] }));
  }

  /**
   * @param {Data} data
   * @returns {Data['map']} the known places, and one near its neighbors for each other node; undefined if the graph
   *   needs a new layout
   */
  mapOf(data) {
    if (graphOf(data) !== this.#graph || this.#known.size === 0) {
      return undefined;
    }

    const gap = 6000 / Math.sqrt(data.ids.length);
    const places = data.ids.map((id) => this.#known.get(id));
    places.forEach((place, node) => {
      if (place) {
        return;
      }
      const around = neighborsOf(data, node).map((neighbor) => places[neighbor]).filter(Boolean);
      const mean = (/** @type {'x' | 'y'} */ axis) => around.reduce((sum, each) => sum + each[axis] / around.length, 0);
      places[node] = freePlace({ x: mean('x'), y: mean('y') }, places.filter(Boolean), gap);
    });
    return { x: places.map(({ x }) => x), y: places.map(({ y }) => y) };
  }

  /** @returns {void} */
  clear() {
    this.#known.clear();
  }
}

/**
 * @param {Data} data
 * @returns {string}
 */
function graphOf({ kind, seed }) {
  return `${kind} ${seed}`;
}

/**
 * @param {Data} data
 * @param {number} node
 * @returns {number[]} its peers, and for a removed node the nodes that it exchanged packets with
 */
function neighborsOf({ edges, packets }, node) {
  const pairs = [...edges ?? [], ...packets.from?.flatMap((from, i) => [from, packets.to[i]]) ?? []];
  return [...new Set(pairs.filter((_, end) => pairs[end ^ 1] === node))];
}
