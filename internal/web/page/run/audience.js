// @ts-check
// Which nodes of a run the figures count, and which are Byzantine or hold a changed text at a moment.
import { countUntil } from '../base/search.js';

export class Audience {
  /** @param {import('./recording.js').Recording} recording */
  constructor(recording) {
    const { n, conducts = [], texts = [], byzantine = [], subscribers } = recording;
    this.byzantine = new Set(byzantine);
    this.subscribers = subscribers && new Set(subscribers);
    this.outsiders = subscribers ? [...Array(n).keys()].filter((node) => !this.subscribers.has(node)) : [];
    this.size = n - new Set([...byzantine, ...this.outsiders]).size;
    this.conducts = Map.groupBy(conducts, ({ node }) => node);
    this.conductTimes = conducts.map(({ at }) => at);
    this.texts = listChangedTexts(texts, recording);
  }

  /**
   * @param {number} node
   * @returns {boolean} whether the figures count it: it is honest, and subscribes
   */
  counts(node) {
    return !this.byzantine.has(node) && this.subscribes(node);
  }

  /**
   * @param {number} node
   * @returns {boolean} whether it takes the messages of the run
   */
  subscribes(node) {
    return this.subscribers?.has(node) ?? true;
  }

  /** @returns {string} the noun for a node that counts */
  get noun() {
    return `${this.byzantine.size > 0 ? 'honest ' : ''}${this.subscribers ? 'subscriber' : 'node'}`;
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {string} honest, drop, corrupt or lie, or two of them as in lie+drop
   */
  conductOf(node, t) {
    return this.conducts.get(node)?.findLast(({ at }) => at <= t)?.conduct ?? 'honest';
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {boolean} whether it drops messages then
   */
  drops(node, t) {
    return this.conductOf(node, t).includes('drop');
  }

  /**
   * @param {number} t
   * @returns {number} how often a conduct has changed until then
   */
  version(t) {
    return countUntil(this.conductTimes, t);
  }

  /**
   * @param {string} conduct
   * @returns {boolean} whether any node has it at any time
   */
  has(conduct) {
    return [...this.conducts.values()].flat().some((change) => change.conduct.includes(conduct));
  }

  /**
   * @param {number} t
   * @returns {number[]} the nodes that hold a changed text of any message
   */
  changedAt(t) {
    return [...new Set(this.texts.filter(({ from, to }) => from <= t && t < to).map(({ node }) => node))];
  }

  /**
   * @param {number} node
   * @param {number} t
   * @returns {string[]} what sets the node apart
   */
  describe(node, t) {
    const words = { drop: 'drops messages', corrupt: 'corrupts messages', lie: 'lies', honest: 'not at this time' };
    const conducts = this.conductOf(node, t).split('+').map((conduct) => words[conduct]);
    return [
      this.byzantine.has(node) && `Byzantine: ${conducts.join(' and ')}`,
      this.subscribers?.has(node) === false && 'does not subscribe',
      this.changedAt(t).includes(node) && 'holds a changed text',
    ].filter(Boolean);
  }
}

/**
 * @param {{node: number, message: number, at: number, changed: boolean}[]} changes
 * @param {import('./recording.js').Recording} recording
 * @returns {{node: number, from: number, to: number}[]} from when to when nodes hold a changed text
 */
function listChangedTexts(changes, recording) {
  const spans = [];
  const latest = new Map();
  for (const { node, message, at, changed } of changes) {
    const key = `${node} ${message}`;
    if (latest.has(key)) {
      latest.get(key).to = Math.min(latest.get(key).to, at);
    }
    if (changed) {
      latest.set(key, { node, from: at, to: recording.nextCrash(node, at) });
      spans.push(latest.get(key));
    }
  }
  return spans;
}
