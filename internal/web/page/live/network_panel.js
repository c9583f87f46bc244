// @ts-check
// The controls of a running network, except those for faults.
import { find, fromHTML } from '../base/dom.js';
import { amount, nodeText } from '../base/words.js';
import { confirmAction } from './network_dialog.js';

/** @typedef {import('./network.js').State} State */

const loadSeconds = 10;
const computed = { mean: 'computes the mean', median: 'computes a median', model: 'trains a model' };

const markup = `
  <p id="offline" role="alert" hidden>The connection is lost. Is <code>gossip ui</code> still running?</p>
  <div id="network-controls">
    <section id="running">
      <h2 id="network-name"></h2>
      <p id="nodes" role="status"></p>
      <p id="network-about" class="hint"></p>
      <p class="hint">It keeps running after you end the web UI.</p>
      <div class="buttons">
        <button id="add-node">Add a node</button><button id="stop-network" class="danger">Stop the network</button>
      </div>
    </section>
    <form id="send" aria-labelledby="send-title" autocomplete="off">
      <h2 id="send-title">Send a message</h2>
      <div class="row">
        <label class="wide">Text <input name="text" placeholder="Hello"></label>
        <label>From node <select name="node"></select></label>
        <button class="primary">Send</button>
      </div>
      <label id="topics" class="inline">Topic <select name="topic"></select></label>
    </form>
    <form id="set-input" aria-labelledby="input-title" autocomplete="off">
      <h2 id="input-title">Change an input of the mean</h2>
      <div class="row">
        <label class="wide">New input <input name="value" type="number" step="any" value="1000" required></label>
        <label>At node <select name="node"></select></label>
        <button class="primary">Set</button>
      </div>
    </form>
    <form id="write" aria-labelledby="write-title" autocomplete="off">
      <h2 id="write-title">Write to the shared state</h2>
      <div class="row">
        <label class="wide">Key <input name="key" value="color" required></label>
        <label class="wide">Value <input name="value" value="green" required></label>
        <label>At node <select name="node"></select></label>
        <button>Write</button>
      </div>
    </form>
    <section id="network-faults"></section>
    <section id="history">
      <h2>Messages so far</h2>
      <ul id="sent"></ul>
      <p class="hint">None yet. Each one is recorded, so that you can replay it.</p>
    </section>
    <form id="load" aria-labelledby="load-title" autocomplete="off">
      <h2 id="load-title">Load</h2>
      <div class="row">
        <label class="wide inline"><input name="rate" type="number" value="100" min="0.1" max="100000" step="any"
          required> messages/s for ${loadSeconds} s</label>
        <button id="toggle-load">Start</button>
      </div>
    </form>
  </div>
  <section id="last-action">
    <h2>Last action as a command</h2>
    <code id="last-command" class="command-line"></code>
    <p id="said" class="hint" role="status"></p>
  </section>`;

export class NetworkPanel {
  /** @type {State} */
  state;
  /** @type {AbortController | undefined} of the load that is running */
  #load;

  /**
   * @param {import('../app.js').Page} page
   * @param {import('./network_commands.js').Commands} commands
   * @param {string} name of the network
   */
  constructor(page, commands, name) {
    this.page = page;
    this.commands = commands;
    page.panel.append(fromHTML(markup));
    find('network-name').textContent = `Network “${name}”`;
    find('play').classList.remove('primary'); // here the main action is to send
    this.nodeMenus = [...find('network-controls').querySelectorAll('select')].filter((menu) => menu.name === 'node');
    onSubmit('send', ({ text, node, topic }) =>
      commands.run(['send-message', ...topic ? [`--topic=${topic}`] : []], [node, text || 'Hello']));
    onSubmit('write', ({ key, value, node }) => commands.run(['set', '--node', node], [key.trim(), value]));
    onSubmit('set-input', ({ value, node }) => commands.run(['set-input', '--node', node], [value]));
    onSubmit('load', ({ rate }) => this.#toggleLoad(Number(rate)));
    for (const id of ['send', 'write']) { // on a phone, the picture may be out of view
      find(id).addEventListener('submit', () => find('picture').scrollIntoView({ block: 'end' }));
    }
    find('add-node').addEventListener('click', () => commands.run(['add-node']));
    find('stop-network').addEventListener('click', () => this.#stop());
  }

  /**
   * @param {State} state
   * @returns {void}
   */
  update(state) {
    const { ids, computes, protocol, membership, kind, topics } = this.state = state;
    const conditions = ids.map((id) => this.#conditionOf(id));
    const count = (/** @type {string} */ condition) => conditions.filter((other) => other === condition).length;
    const others = [...new Set(conditions)].filter((condition) => condition !== 'running').sort();
    find('nodes').textContent = [`${amount(count('running'), 'node')} running`,
      ...others.map((condition) => `${count(condition)} ${condition}`)].join(', ');
    const peers = state.members ? `membership ${membership}` : `topology ${kind}`;
    find('network-about').textContent = `Protocol ${protocol}${computes && ` (${computed[computes]})`}, ${peers}.`;
    find('send').hidden = find('load').hidden = Boolean(computes);
    find('set-input').hidden = computes !== 'mean';
    find('write').querySelector('button').classList.toggle('primary', Boolean(computes) && computes !== 'mean');
    find('topics').hidden = topics.length === 0;
    setOptions(find('topics').querySelector('select'),
      [new Option('None: all nodes', ''), ...topics.map((topic) => new Option(topic, topic))]);
    for (const menu of this.nodeMenus) {
      setOptions(menu, ids.map((id, i) =>
        Object.assign(new Option(nodeText(state, i), String(id)), { disabled: conditions[i] !== 'running' })));
    }
  }

  /**
   * chooseNode makes the forms act at a node that the user has just selected.
   * @param {number} id
   * @returns {void}
   */
  chooseNode(id) {
    if (id !== this.chosen && this.#conditionOf(id) === 'running') {
      this.nodeMenus.forEach((menu) => menu.value = String(id));
    }
    this.chosen = id;
  }

  /**
   * send sends the text of the form.
   * @param {number} id of the node that sends it
   * @returns {void}
   */
  send(id) {
    const form = /** @type {HTMLFormElement} */ (find('send'));
    if (this.#conditionOf(id) !== 'running') {
      this.page.fail(new Error(`Node ${id} cannot send (state: ${this.#conditionOf(id)}). Select another node.`));
      return;
    }
    form.querySelector('select').value = String(id);
    form.requestSubmit();
  }

  /**
   * edit moves the focus to the value in a form.
   * @param {'write' | 'set-input'} form
   * @param {number} id of the node at which the form will act
   * @returns {void}
   */
  edit(form, id) {
    this.chosen = undefined;
    this.chooseNode(id);
    const input = [...find(form).querySelectorAll('input')].at(-1);
    input.focus();
    input.select();
  }

  /**
   * @param {number} id
   * @returns {string} how the node is now, and the faults that name it
   */
  describe(id) {
    const faults = this.state.faults.filter(({ name, nodes }) => nodes?.includes(id) && !/^(pause|crash)/.test(name));
    return [`State: ${this.#conditionOf(id)}`, ...faults.map(({ fault }) => `Fault: ${fault}`)].join('\n');
  }

  /**
   * @param {number} id
   * @returns {string} such as "running" or "crashed"
   */
  #conditionOf(id) {
    const { ids, states, faults } = this.state;
    const state = states[ids.indexOf(id)] ?? 'removed';
    if (state === 'stalled') {
      return pauseOf(faults, id) ? 'paused' : 'not responding';
    }
    return state === 'dead' ? 'crashed' : state;
  }

  /**
   * toggleLoad starts a load, or interrupts the one that is running.
   * @param {number} rate in messages per second
   * @returns {Promise<void>}
   */
  async #toggleLoad(rate) {
    if (this.#load) {
      return this.#load.abort();
    }
    this.#load = new AbortController();
    find('toggle-load').textContent = 'Stop';
    const words = ['bench', '--rate', rate, '--messages', Math.ceil(rate * loadSeconds)];
    await this.commands.run(words, [], this.#load.signal);
    find('toggle-load').textContent = 'Start';
    this.#load = undefined;
  }

  /** @returns {Promise<void>} */
  async #stop() {
    const data = this.state.durable ? 'stay on disk, for gossip start-network --resume' : 'are lost';
    const text = `All its processes end. Their messages and shared state ${data}.`;
    if (await confirmAction({ title: 'Stop the network?', text, action: 'Stop the network' })) {
      this.#load?.abort();
      this.commands.show(['stop-network'], 'Running…');
      await this.page.ask('/network/stop').finally(() => this.commands.show(['stop-network'], ''));
    }
  }
}

/**
 * @param {import('./network.js').Fault[]} faults
 * @param {number} id
 * @returns {import('./network.js').Fault | undefined} the fault that has paused a node
 */
export function pauseOf(faults, id) {
  return faults.find(({ name, nodes }) => name.startsWith('pause') && nodes.includes(id));
}

/**
 * @param {string} id of a form
 * @param {(fields: Record<string, string>) => void} act gets its values by name
 * @returns {void}
 */
export function onSubmit(id, act) {
  const form = /** @type {HTMLFormElement} */ (find(id));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    act(Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)])));
  });
}

/**
 * setOptions keeps the choice of a menu if it is still on offer. Equal options leave an open menu alone.
 * @param {HTMLSelectElement} menu
 * @param {HTMLOptionElement[]} options
 * @returns {void}
 */
function setOptions(menu, options) {
  if (options.length === menu.length && options.every((option, i) => option.isEqualNode(menu.options[i]))) {
    return;
  }
  const enabled = options.filter(({ disabled }) => !disabled);
  const chosen = enabled.find(({ value }) => value === menu.value) ?? enabled[0];
  menu.replaceChildren(...options);
  menu.required = options.some(({ disabled }) => disabled); // the form is not sent if no node runs
  menu.selectedIndex = options.indexOf(chosen);
}
