// @ts-check
// To which peers each node pushes whole messages at a moment, for a protocol with a tree or a mesh.
import { countUntil } from '../base/search.js';

/**
 * Changes is the overlay of a recording, see overlay.go.
 * @typedef {{name: string, node?: number[], peer?: number[], at?: number[], eager?: boolean[]}} Changes
 */

const maxDrawnLinks = 1500; // more cannot be told apart, nor be drawn again at each change
const maxSparseLinks = 300; // more are drawn as hairlines, which take much less time than wide or dotted lines

class EagerPeers {
  #applied = 0; // changes
  /** @type {Set<number>[]} by node */
  #peers;
  #changes;

  /**
   * @param {Changes} changes
   * @param {number} n the number of nodes
   * @param {number} links how many the network has
   */
  constructor({ name, node = [], peer = [], at = [], eager = [] }, n, links) {
    this.name = name;
    this.isDrawn = links <= maxDrawnLinks; // else only the links of the selected node are
    this.isSparse = links <= maxSparseLinks;
    this.isMesh = name === 'mesh';
    this.showsLazy = this.isDrawn && this.isSparse && !this.isMesh; // else they would hide the eager links
    this.#changes = { node, peer, at, eager };
    this.#peers = Array.from({ length: n }, () => new Set());
  }

  /**
   * @param {number} t
   * @returns {number} how many changes there have been until then
   */
  version(t) {
    return countUntil(this.#changes.at, t);
  }

  /**
   * @param {number} node
   * @returns {{at: number, peer: number, isEager: boolean}[]} its changes after the start
   */
  changesOf(node) {
    const { node: nodes, peer, at, eager } = this.#changes;
    return [...nodes.keys()].filter((i) => nodes[i] === node && at[i] > 0)
      .map((i) => ({ at: at[i], peer: peer[i], isEager: eager[i] }));
  }

  /**
   * @param {number} t
   * @returns {Set<number>[]} the eager peers of each node; valid until the next call
   */
  at(t) {
    const { node, peer, eager } = this.#changes;
    const wanted = this.version(t);
    while (this.#applied !== wanted) {
      const isForward = this.#applied < wanted;
      const i = isForward ? this.#applied++ : --this.#applied;
      this.#peers[node[i]][eager[i] === isForward ? 'add' : 'delete'](peer[i]);
    }
    return this.#peers;
  }
}

/** @type {WeakMap<object, EagerPeers>} */
const made = new WeakMap();

/**
 * @param {{overlay?: Changes, n: number, edges?: number[], members?: object}} recording
 * @returns {EagerPeers | undefined} undefined if the protocol treats all peers alike, or the state is unknown
 */
export function eagerPeersOf(recording) {
  const { overlay, n, edges, members } = recording;
  if (overlay && !made.has(recording)) {
    made.set(recording, new EagerPeers(overlay, n, members ? linksAtStart(members) : edges.length / 2));
  }
  return made.get(recording);
}

/**
 * @param {{at?: number[], what?: string[], others?: number[][]}} members
 * @returns {number} the number of links in the first views
 */
function linksAtStart({ at, what, others }) {
  const first = what.slice(0, countUntil(at, 0));
  return first.reduce((sum, each, i) => sum + (each === 'peers' ? others[i]?.length ?? 0 : 0), 0) / 2;
}
