// What nodes with a membership know of each other at a moment: their peers, and who they think is gone.
import { amount, nodeText } from '../base/words.js';

const states = ['suspect', 'dead', 'left'];

/**
 * Opinion is a new state that a node has given a member.
 * @typedef {object} Opinion
 * @property {number} at
 * @property {number} node
 * @property {number} member
 * @property {string} state
 * @property {string} before
 * @property {number} by the node itself if it has concluded that, the node that told it, or -1
 * @property {boolean} isForgotten the node has crashed, so it has no opinion any more
 * @property {number} suspect how many nodes suspect the member now
 * @property {number} gone how many consider it dead or left
 */

export class Members {
  // Only a recording of a trace has these; see members.go.
  /** @type {number[] | undefined} */
  by;
  /** @type {{list: import('./detection.js').Probe[], total: number, timeout: number} | undefined} */
  probes;
  /** @type {{threshold: number, interval: number, series: import('./detection.js').PhiSeries[]} | undefined} */
  phi;
  only_views = false; // see members.go
  showsAllViews = false; // they are drawn like standing links, because the overlay is the subject of the run
  showsLinks = true; // unless they would only be mistaken for probes
  /** @type {string[]} of each change */
  what = [];
  /** @type {Opinion[] | undefined} while history collects them */
  #history;

  constructor(changes, ids, names) {
    Object.assign(this, { at: [] }, changes, { ids, names });
    this.indexes = new Map(ids.map((id, i) => [id, i]));
    // When the picture changes. Views without standing links change for ever, and do not count.
    this.turns = this.at.filter((_, i) => this.standing_links || this.what[i] !== 'peers');
    this.#rewind();
  }

  #rewind() {
    this.applied = 0; // changes
    this.linkChanges = 0; // among them
    this.views = []; // by node: the ids of its peers
    this.opinions = this.ids.map(() => new Map()); // by node: the state of each id
    this.counts = this.ids.map(() => ({ suspect: 0, dead: 0, left: 0 })); // by node: how many think so of it
    this.held = this.ids.map(() => ({ suspect: 0, gone: 0 })); // by node: of how many others it thinks so
  }

  // go sets the moment that the other methods tell of.
  go(t) {
    if (this.at[this.applied - 1] > t) {
      this.#rewind();
    }
    for (let i = this.applied; this.at[i] <= t; i = ++this.applied) {
      const [node, what, others] = [this.node[i], this.what[i], this.others[i] ?? []];
      if (what === 'peers') {
        this.views[node] = others;
        this.linkChanges += this.standing_links || this.showsAllViews ? 1 : 0;
      } else if (what === 'forgets') {
        this.views[node] = [];
        this.opinions[node].forEach((_, id) => this.#setOpinion(node, id, 'alive'));
      } else {
        others.forEach((id) => this.#setOpinion(node, id, what));
      }
    }
  }

  #setOpinion(node, id, state) {
    const member = this.indexes.get(id);
    const counts = this.counts[member];
    const before = this.opinions[node].get(id) ?? 'alive';
    this.opinions[node].set(id, state);
    if (!counts) {
      return;
    }
    states.forEach((each) => {
      const change = (each === state) - (each === before);
      counts[each] += change;
      this.held[node][each === 'suspect' ? each : 'gone'] += change;
    });
    const i = this.applied;
    this.#history?.push({ at: this.at[i], node, member, state, before, by: this.by?.[i] ?? -1,
      isForgotten: this.what[i] === 'forgets', suspect: counts.suspect, gone: counts.dead + counts.left });
  }

  /** @returns {Opinion[]} all of the run, ascending by time */
  history() {
    this.#rewind();
    const all = this.#history = [];
    this.go(Infinity);
    this.#history = undefined;
    this.#rewind();
    return all;
  }

  /** @returns {number[]} the nodes that suspect a node of the picture, or consider it gone */
  accusers() {
    const nodes = [];
    this.held.forEach(({ suspect, gone }, node) => suspect + gone > 0 && nodes.push(node));
    return nodes;
  }

  /**
   * @param {number} node
   * @param {string} state 'suspect', or 'dead', which includes those that have left
   * @returns {number[]} the ids of the nodes of the picture that have this state for the node, ascending
   */
  doubted(node, state) {
    const wanted = state === 'dead' ? ['dead', 'left'] : [state];
    return [...this.opinions[node]].filter(([id, held]) => wanted.includes(held) && this.indexes.has(id))
      .map(([id]) => id).sort((a, b) => a - b);
  }

  // linksOf returns pairs of indexes.
  linksOf(node) {
    return (this.views[node] ?? []).map((id) => [node, this.indexes.get(id)]).filter(([, peer]) => peer >= 0);
  }

  // links lists each link that is always drawn once.
  links() {
    const areDrawn = (this.standing_links || this.showsAllViews) && this.showsLinks;
    const all = areDrawn ? this.views.flatMap((_, node) => this.linksOf(node)) : [];
    return all.filter(([a, b]) => a < b || !this.views[b]?.includes(this.ids[a]));
  }

  // mayBePeer is also true if the view of the node is unknown.
  mayBePeer(node, other) {
    return this.views[node]?.includes(this.ids[other]) ?? true;
  }

  // markOf returns 'suspect' or 'dead', whichever more nodes think, or '' if none does.
  markOf(node) {
    const { suspect, dead, left } = this.counts[node];
    if (suspect > dead + left) {
      return 'suspect';
    }
    return dead + left > 0 ? 'dead' : '';
  }

  // describe says what a node thinks of others, and they of it.
  describe(node, t) {
    this.go(t);
    const [opinions, counts] = [this.opinions[node], this.counts[node]];
    const withName = (id) => this.indexes.has(id) ? nodeText(this, this.indexes.get(id)) : id;
    const list = (ids) => ids?.toSorted((a, b) => a - b).map(withName).join(', ');
    const held = Map.groupBy(opinions?.keys() ?? [], (id) => opinions.get(id));
    return [
      ['peers', this.showsLinks && (this.all_are_peers ? 'all members' : list(this.views[node]))],
      ...states.map((state) => [`considers ${state}`, list(held.get(state))]),
      ...states.map((state) => [`considered ${state} by`, counts?.[state] && amount(counts[state], 'node')]),
    ].filter(([, value]) => value).map((line) => line.join(': ')).join('\n');
  }
}
