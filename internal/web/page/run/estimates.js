// @ts-check
// What the nodes of an aggregation estimate at a moment; see estimates.go.
import { ascending, countUntil } from '../base/search.js';

/**
 * Curve is a metric over time; see curves.go.
 * @typedef {{name: string, unit: string, chart: string, title: string, at: number[], value: (number | null)[]}} Curve
 */

const tolerance = 0.01; // relative to the true value
const minMove = 0.01; // of the color scale; a smaller change of an estimate cannot be seen
const maxImbalance = 2; // how much farther the color scale reaches on one side of the true value than on the other

export class Estimates {
  /** @type {(number | null)[]} by node, after the applied changes */
  #values;
  #applied = 0;
  #changes;

  /**
   * @param {{node: number[], at: number[], value: (number | null)[]}} changes
   * @param {Curve[]} curves with the true value and the range of the estimates, unless no honest node has a value
   * @param {import('./audience.js').Audience} audience
   * @param {number} n the number of nodes
   */
  constructor(changes, curves, audience, n) {
    const [truths, ...edges] = ['true_value', 'estimate_min', 'estimate_max']
      .map((name) => curves.find((curve) => curve.name === name));
    this.#changes = changes;
    this.#values = new Array(n).fill(null);
    this.truths = truths;
    this.audience = audience;

    /** The middle of the color scale, which is the true value at the end. */
    this.middle = truths?.value.findLast((value) => value !== null) ?? 0;
    const honest = changes.value.filter((value, i) => value !== null && audience.counts(changes.node[i]));
    const below = honest.reduce((most, value) => Math.max(most, this.middle - value), 0);
    const above = honest.reduce((most, value) => Math.max(most, value - this.middle), 0);

    // Some estimates of a sum are far too large for a moment, and would give all others the same color.
    const reach = above > 0 && below > 0 ? maxImbalance * below : Infinity;
    const fallback = Math.max(below, above) || Math.abs(this.middle) || 1;
    this.lowest = this.middle - (below || fallback);
    this.highest = this.middle + Math.min(above || fallback, Math.max(reach, firstHighest(changes) - this.middle));
    this.isExceeded = this.middle + above > this.highest;

    /** When estimates change visibly, ascending. */
    this.moveTimes = this.#findMoves();
    /** From when on all estimates stay within the tolerance; undefined if they do not end there. */
    this.convergedAt = edges.every(Boolean) ? this.#findConvergence(edges) : undefined;
  }

  /**
   * @param {Curve[]} edges the lowest and the highest estimate
   * @returns {number | undefined}
   */
  #findConvergence(edges) {
    const times = [...new Set(edges.flatMap(({ at }) => at))].sort(ascending);
    const isFar = (/** @type {number} */ t) => {
      const truth = this.truthAt(t);
      return edges.some((edge) => !(Math.abs(valueAt(edge, t) - truth) <= tolerance * Math.abs(truth)));
    };
    return times[times.findLastIndex(isFar) + 1];
  }

  /** @returns {number[]} */
  #findMoves() {
    const { node, at, value } = this.#changes;
    const shown = new Map(); // by node: its estimate after its last visible change
    const minDifference = minMove * (this.highest - this.lowest);
    return at.filter((time, i) => {
      const isVisible = !(Math.abs(value[i] - shown.get(node[i])) < minDifference);
      if (isVisible) {
        shown.set(node[i], value[i]);
      }
      return isVisible && time > 0;
    });
  }

  /**
   * @param {number} t
   * @returns {(number | null)[]} the estimate of each node; valid until the next call
   */
  at(t) {
    const { node, at, value } = this.#changes;
    const wanted = countUntil(at, t);
    if (wanted < this.#applied) {
      this.#values.fill(null);
      this.#applied = 0;
    }
    for (; this.#applied < wanted; this.#applied++) {
      this.#values[node[this.#applied]] = value[this.#applied];
    }
    return this.#values;
  }

  /**
   * @param {number} t
   * @returns {number[]} the estimates of the honest nodes that have one
   */
  honestAt(t) {
    return this.at(t).filter((value, node) => value !== null && this.audience.counts(node));
  }

  /**
   * @param {number} t
   * @returns {number}
   */
  truthAt(t) {
    return (this.truths && valueAt(this.truths, t)) ?? this.middle;
  }

  /**
   * deviation places an estimate on the color scale. The square root keeps small errors visible.
   * @param {number} value
   * @returns {number} from -1 for the lowest estimates over 0 for the true value to 1
   */
  deviation(value) {
    const error = value - this.middle;
    const reach = error < 0 ? this.middle - this.lowest : this.highest - this.middle;
    return Math.sign(error) * Math.sqrt(Math.min(1, Math.abs(error) / reach));
  }

  /**
   * @param {number} node
   * @returns {{at: number, value: number}[]} its estimates; of several at one time only the last
   */
  changesOf(node) {
    const { node: nodes, at, value } = this.#changes;
    return [...nodes.keys()].filter((i) => nodes[i] === node).map((i) => ({ at: at[i], value: value[i] }))
      .filter((change, i, all) => change.value !== null && all[i + 1]?.at !== change.at);
  }
}

/**
 * @param {{at: number[], value: (number | null)[]}} changes
 * @returns {number} the highest estimate at the start
 */
function firstHighest({ at, value }) {
  return value.slice(0, countUntil(at, 0)).reduce((most, each) => Math.max(most, each ?? -Infinity), -Infinity);
}

/**
 * @param {Curve} curve
 * @param {number} t
 * @returns {number | null}
 */
export function valueAt({ at, value }, t) {
  return value[countUntil(at, t) - 1] ?? null;
}
