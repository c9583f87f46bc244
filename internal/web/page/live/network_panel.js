// @ts-check
// The controls of a running network, except those for faults.
import { element, find, fromHTML } from '../base/dom.js';
import { amount, isolate, nodeText } from '../base/words.js';
import { confirmAction } from './network_dialog.js';
import { insertIntoTabOrder } from './network_focus.js';

/** @typedef {import('./network.js').State} State */

const loadSeconds = 10;
const isPhone = matchMedia('(max-width: 760px)'); // as in network.css
const computed = { mean: 'computes the mean', median: 'computes a median', model: 'trains a model' };

const markup = `
  <p id="offline" role="alert" hidden>The connection is lost. Is <code>gossip ui</code> still running?</p>
  <div id="network-controls">
    <section id="running">
      <h2 id="network-name"></h2>
      <p id="nodes" role="status"></p>
      <p id="network-about" class="hint"></p>
      <p class="hint">It keeps running after you end the web UI.</p>
    </section>
    <form id="send" aria-labelledby="send-title" autocomplete="off">
      <div class="row">
        <label class="wide"><b id="send-title">Send a message</b><input name="text" placeholder="Hello"></label>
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
    <section id="inspect">
      <label class="inline"><b>Inspect or remove a node</b><select id="chosen-node"></select></label>
      <div class="buttons">
        <button id="add-node">Add a node</button><button id="stop-network" class="danger">Stop the network</button>
      </div>
    </section>
    <section id="network-faults"></section>
    <details id="write-fold">
      <summary><h2 id="write-title">Shared state</h2></summary>
      <form id="write" class="row" aria-labelledby="write-title" autocomplete="off">
        <label class="wide">Key <input name="key" value="color" required></label>
        <label class="wide">Value <input name="value" value="green" required></label>
        <label>At node <select name="node"></select></label>
        <button>Write</button>
      </form>
      <ul id="writes" class="replays" aria-label="Replays of the latest writes"></ul>
    </details>
    <details id="load-fold">
      <summary><h2 id="load-title">Load</h2></summary>
      <form id="load" class="row" aria-labelledby="load-title" autocomplete="off">
        <label class="wide inline"><input name="rate" type="number" value="100" min="0.1" max="100000" step="any"
          required> messages/s for ${loadSeconds} s</label>
        <button id="toggle-load">Start</button>
      </form>
    </details>
    <section id="history" aria-busy="true">
      <h2>Messages <b id="message-total"></b></h2>
      <ul id="sent" class="replays"></ul>
      <p id="no-messages" class="hint">The nodes hold none yet.</p>
    </section>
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
    for (const id of ['send', 'write']) { // in a narrow window, the picture may be out of view
      find(id).addEventListener('submit', () => find('stage').scrollIntoView({ block: 'nearest' }));
    }
    this.chooser = /** @type {HTMLSelectElement} */ (find('chosen-node'));
    this.chooser.addEventListener('change', () =>
      page.choose(page.sides[0].data.ids.indexOf(Number(this.chooser.value))));
    insertIntoTabOrder(this.chooser, find('node'));
    find('add-node').addEventListener('click', () => commands.run(['add-node']));
    find('stop-network').addEventListener('click', () => this.#stop());
  }

  /**
   * @param {State} state
   * @returns {void}
   */
  update(state) {
    const { ids, computes, protocol, membership, topology, topics } = this.state = state;
    const conditions = ids.map((id) => this.conditionOf(id));
    const count = (/** @type {string} */ condition) => conditions.filter((other) => other === condition).length;
    const others = [...new Set(conditions)].filter((condition) => condition !== 'running').sort();
    find('nodes').textContent = [`${amount(count('running'), 'node')} running`,
      ...others.map((condition) => `${count(condition)} ${condition}`)].join(', ');
    const peers = state.members ? `membership ${membership}` : `topology ${topology}`;
    const links = state.faults.filter(isFromStart).map(({ fault }) => fault);
    const settings = [`Protocol ${protocol}${computes && ` (${computed[computes]})`}`, peers, ...links];
    find('network-about').textContent = `${settings.join(', ')}.`;

    ['send', 'history', 'load-fold'].forEach((id) => find(id).hidden = Boolean(computes));
    find('set-input').hidden = computes !== 'mean';
    const onlyWrites = Boolean(computes) && computes !== 'mean';
    find('write').querySelector('button').classList.toggle('primary', onlyWrites);
    if (onlyWrites) {
      find('write-fold').toggleAttribute('open', true);
    }

    find('topics').hidden = topics.length === 0;
    setOptions(find('topics').querySelector('select'),
      [new Option('None: all nodes', ''), ...topics.map((topic) => new Option(isolate(topic), topic))]);
    for (const menu of this.nodeMenus) {
      setOptions(menu, ids.map((id, i) =>
        Object.assign(new Option(nodeText(state, i), String(id)), { disabled: conditions[i] !== 'running' })));
    }
    const allNodes = ids.map((id, i) => new Option(nodeText(state, i), String(id)));
    setOptions(this.chooser, [new Option('None', ''), ...allNodes]);
  }

  /**
   * noteSelection shows which node is selected.
   * @param {number | undefined} id undefined if none is
   * @returns {void}
   */
  noteSelection(id) {
    if (id === this.chosen) {
      return;
    }

    this.chosen = id;
    this.chooser.value = this.state.ids.includes(id) ? String(id) : '';
    if (isPhone.matches) {
      find('playback').scrollIntoView({ block: 'start' }); // the card follows it, and the picture stays above it
    } else if (id !== undefined) {
      find('results').scrollTo(0, 0);
    }

    this.returnFocusFrom(id === undefined ? 'node' : 'node-holds');
  }

  /**
   * returnFocusFrom moves the keyboard's focus to the menu of the nodes, if it is on a button that will disappear. The
   * focus of a click stays, because the menu would take the keys of the shortcuts.
   * @param {'node' | 'node-holds'} part the whole card, or its peers and messages
   * @returns {void}
   */
  returnFocusFrom(part) {
    if (find(part).querySelector(':focus-visible')) {
      this.chooser.focus();
    }
  }

  /**
   * send asks for a text, and submits the form with it.
   * @param {number} id of the node that sends it
   * @param {string} name of that node
   * @returns {Promise<void>}
   */
  async send(id, name) {
    if (this.conditionOf(id) !== 'running') {
      this.page.fail(new Error(`Node ${id} cannot send (state: ${this.conditionOf(id)}). Select another node.`));
      return;
    }

    const form = /** @type {HTMLFormElement} */ (find('send'));
    const input = element('input', { name: 'text', placeholder: 'Hello', autocomplete: 'off' });
    const topic = find('topics').querySelector('select').value;
    const isConfirmed = await confirmAction({
      title: `Send a message from node ${name}`,
      text: topic ? `It goes to the subscribers of the topic ${topic}.` : 'Gossip carries it to the other nodes.',
      field: element('label', {}, 'Text', input),
      action: 'Send',
      isHarmless: true,
    });
    if (isConfirmed) {
      form.querySelector('input').value = input.value;
      form.querySelector('select').value = String(id);
      form.requestSubmit();
    }
  }

  /**
   * edit moves the focus to the value in a form.
   * @param {'write' | 'set-input'} form
   * @param {number} id of the node at which the form will act
   * @returns {void}
   */
  edit(form, id) {
    if (this.conditionOf(id) === 'running') {
      find(form).querySelector('select').value = String(id);
    }

    const input = [...find(form).querySelectorAll('input')].at(-1);
    find(form).closest('details')?.toggleAttribute('open', true);
    input.focus();
    input.select();
  }

  /**
   * @param {number} id
   * @returns {string[]} a line for each fault that names a node, except for those that its condition tells
   */
  faultsOf(id) {
    const faults = this.state.faults.filter(({ name, nodes }) => nodes?.includes(id) && !/^(pause|crash)/.test(name));
    return faults.map(({ fault }) => `Fault: ${fault}`);
  }

  /**
   * @param {number} id
   * @returns {string} such as "running" or "crashed"
   */
  conditionOf(id) {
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

    this.page.choose(-1); // the card of a node would push the charts of the load out of view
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
 * isFromStart is Fault.IsFromStart of the package record.
 * @param {import('./network.js').Fault} fault
 * @returns {boolean} whether it is a link setting that the network was started with
 */
export function isFromStart({ kind, run }) {
  return !kind && !run;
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
