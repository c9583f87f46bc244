// @ts-check
// Injecting faults into the running network, and healing those that are in force.
import { element, find, fromHTML } from '../base/dom.js';
import { isFromStart, onSubmit } from './network_panel.js';

/** @typedef {import('./network.js').Fault} Fault */

const markup = `
  <div class="heading"><h2>Faults</h2><button id="heal" hidden>Heal all</button></div>
  <div class="buttons">
    <button id="partition" title="Break all links between two halves of the network">Partition in half</button>
    <button id="crash-any">Crash a random node</button>
  </div>
  <ul id="in-force" aria-label="Faults in force"></ul>
  <details id="fault-fold" class="more">
    <summary>Other faults</summary>
    <form id="inject" class="row" autocomplete="off">
      <label class="wide">Any fault, in words
        <input name="fault" list="live-faults" placeholder="pause 3 for 10s" required></label>
      <button>Inject</button>
    </form>
    <datalist id="live-faults">
      <option value="crash 30%">End the processes of 30% of the nodes
      <option value="pause 3 for 10s">Suspend node 3 for 10 seconds
      <option value="partition 1..4 for 10s">Separate nodes 1 to 4 from the others
      <option value="cut 1 -> all">Drop all packets that node 1 sends
      <option value="drop 30%">Make 30% of the nodes forward nothing
      <option value="churn 10% every 2s to 20s">Crash and restart nodes repeatedly
      <option value="latency 50ms">Delay every packet
      <option value="loss 10%">Lose packets on every link
    </datalist>
  </details>`;

export class Faults {
  /** @type {import('./network.js').State} */
  state;
  /** @type {Fault[]} the faults in force, oldest first, without the settings that the network was started with */
  #injected = [];

  /**
   * @param {import('../app.js').Page} page
   * @param {import('./network_commands.js').Commands} commands
   */
  constructor(page, commands) {
    this.commands = commands;
    find('network-faults').append(fromHTML(markup));
    onSubmit('inject', ({ fault }) => this.inject(fault));
    find('partition').addEventListener('click', () => this.partition(page.sides[0].data.ids[page.chosen]));
    find('crash-any').addEventListener('click', () => {
      const running = this.state.ids.filter((_, i) => this.state.states[i] === 'running');
      this.inject(`crash ${running[Math.floor(Math.random() * running.length)] ?? 'all'}`);
    });
    find('heal').addEventListener('click', () => commands.run(['heal', 'all']));
    Object.assign(page, {
      addFault: (/** @type {string} */ words) => this.inject(words),
      undoFault: () => this.#injected.length > 0 && this.heal(this.#injected.pop()),
    });
  }

  /**
   * update lists the faults. Their elements stay, so that a report takes away neither a click nor the focus.
   * @param {import('./network.js').State} state
   * @returns {void}
   */
  update(state) {
    this.state = state;
    this.#injected = state.faults.filter((fault) => !isFromStart(fault));

    const list = find('in-force');
    const items = new Map([...list.querySelectorAll('li')].map((item) => [item.dataset.name, item]));
    for (const fault of this.#injected) {
      const item = items.get(fault.name) ?? list.appendChild(this.#itemOf(fault));
      item.querySelector('code').textContent = fault.fault;
      item.querySelector('button').ariaLabel = `Heal ${fault.fault}`;
      items.delete(fault.name);
    }
    items.forEach((item) => item.remove());
    find('heal').hidden = this.#injected.length < 2;
  }

  /**
   * @param {string} words a fault, or "latency" or "loss" with a value
   * @returns {Promise<void>}
   */
  inject(words) {
    const [, setting, value] = words.trim().match(/^(latency|loss) +(\S+)$/) ?? [];
    return setting ? this.commands.run(['fault', `--${setting}=${value}`])
      : this.commands.run(['fault'], [words.trim()]);
  }

  /**
   * @param {Fault} fault
   * @returns {Promise<void>}
   */
  heal({ name }) {
    return this.commands.run(['heal'], [name]);
  }

  /**
   * partition separates the half of the network that is nearest to a node from the other half.
   * @param {number} [id] by default the first node
   * @returns {Promise<void>}
   */
  partition(id) {
    const { ids, edges } = this.state;
    const half = halfAround(Math.max(0, ids.indexOf(id)), ids.length, edges ?? []).map((node) => ids[node]);
    return this.inject(`partition ${half.sort((a, b) => a - b)}`);
  }

  /**
   * @param {Fault} fault
   * @returns {HTMLLIElement}
   */
  #itemOf(fault) {
    const button = element('button', { name: 'heal', onclick: () => this.heal(fault) }, 'Heal');
    const item = element('li', {}, element('code'), button);
    item.dataset.name = fault.name;
    return item;
  }
}

/**
 * halfAround grows a set of nodes along the edges. It prefers nodes that leave the other half connected too, so
 * that a message can reach all of the side on which it is sent.
 * @param {number} first a node
 * @param {number} count of all nodes
 * @param {number[]} edges pairs of nodes
 * @returns {number[]}
 */
function halfAround(first, count, edges) {
  const maxTries = 10; // bounds the time in a large network
  const all = [...Array(count).keys()];
  const ends = Map.groupBy(edges.keys(), (end) => edges[end]);
  const neighbors = all.map((node) => (ends.get(node) ?? []).map((end) => edges[end ^ 1]));
  const half = new Set([first]);
  const leavesRestConnected = (/** @type {number} */ taken) => {
    const isLeft = (/** @type {number} */ node) => node !== taken && !half.has(node);
    const reached = new Set([all.find(isLeft)]);
    reached.forEach((node) => neighbors[node].filter(isLeft).forEach((next) => reached.add(next)));
    return reached.size === count - half.size - 1;
  };
  while (half.size < Math.floor(count / 2)) {
    const next = [...new Set([...half].flatMap((node) => neighbors[node]))].filter((node) => !half.has(node));
    half.add(next.slice(0, maxTries).find(leavesRestConnected) ?? next[0] ?? all.find((node) => !half.has(node)));
  }
  return [...half];
}
