// @ts-check
// What the protocol says about each node at a moment, and which nodes are spreading a message; see states.go.
import { countUntil } from '../base/search.js';

/** @typedef {{text: string, is_spreading?: boolean}} State */
/** @typedef {{node: number, at: number, state: State, stops: boolean}} Change */

export class States {
  /** @type {Change[]} ascending by time */
  changes;
  /** @type {number[]} when nodes stop spreading, other than by a crash */
  stopTimes;
  #times;
  /** @type {number[]} how many nodes are spreading after each change */
  #spreading = [];
  #applied = 0; // changes
  /** @type {Set<number>} the nodes that are spreading after these */
  #spreaders = new Set();
  /** @type {Map<number, Change[]>} */
  #byNode;

  /** @param {{node: number[], at: number[], state: number[], known: State[]}} data */
  constructor({ node, at, state, known }) {
    const spreaders = new Set();
    this.changes = at.map((time, i) => {
      const now = known[state[i]];
      const stops = !now.is_spreading && spreaders.delete(node[i]) && now.text !== '';
      if (now.is_spreading) {
        spreaders.add(node[i]);
      }
      this.#spreading.push(spreaders.size);
      return { node: node[i], at: time, state: now, stops };
    });
    this.#times = at;
    this.#byNode = Map.groupBy(this.changes, (change) => change.node);
    this.stopTimes = this.changes.filter(({ stops }) => stops).map((change) => change.at);
    this.hasSpreaders = known.some((each) => each.is_spreading);
  }

  /**
   * @param {number} node
   * @returns {Change[]} its changes; of several at one time only the last
   */
  of(node) {
    return (this.#byNode.get(node) ?? []).filter(({ at }, i, all) => all[i + 1]?.at !== at);
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {State | undefined}
   */
  at(node, t) {
    return this.#byNode.get(node)?.findLast(({ at }) => at <= t)?.state;
  }

  /**
   * @param {number} t
   * @returns {number} how many nodes are spreading a message
   */
  spreadingAt(t) {
    return this.#spreading[countUntil(this.#times, t) - 1] ?? 0;
  }

  /**
   * @param {number} t
   * @returns {Set<number>} the nodes that are spreading a message; valid until the next call
   */
  spreadersAt(t) {
    const wanted = countUntil(this.#times, t);
    if (wanted < this.#applied) {
      [this.#applied, this.#spreaders] = [0, new Set()];
    }
    for (; this.#applied < wanted; this.#applied++) {
      const { node, state } = this.changes[this.#applied];
      this.#spreaders[state.is_spreading ? 'add' : 'delete'](node);
    }
    return this.#spreaders;
  }
}
