// @ts-check
// What the live view shows while no network runs: what a real network is, and a form that starts one.
import { element, find, fromHTML } from '../base/dom.js';
import { catalog } from '../catalog.js';
import { latencyMS, startNetwork } from './network_start.js';
import { topologyOption } from './network_topologies.js';

const markup = `
  <section id="start-screen" aria-labelledby="start-title">
    <div>
      <p id="ended"></p>
      <h2 id="start-title">Run gossip on a real network</h2>
      <p>Each node is a process on this machine, and talks to its peers over TCP. Send a message, see the paths that it
        takes, and remove a node.</p>
    </div>
    <form id="start" class="card">
      <fieldset>
        <fieldset id="topologies"><legend>Topology</legend></fieldset>
        <div id="size">
          <label>Nodes <input id="start-size" type="number" required></label>
          <input name="nodes" type="range" aria-label="Nodes">
        </div>
        <details id="start-more" class="more">
          <summary>Protocol and membership</summary>
          <div>
            <label>Protocol <select name="protocol" aria-describedby="about-protocol"></select></label>
            <p id="about-protocol" class="hint"></p>
          </div>
          <div>
            <label>Membership <select name="membership" aria-describedby="about-membership"></select></label>
            <p id="about-membership" class="hint"></p>
          </div>
        </details>
      </fieldset>
      <button id="start-network" class="primary">Start the network</button>
      <div id="starting" role="status"></div>
      <p id="start-error" role="alert"></p>
      <p class="hint">The network keeps running after you end <code>gossip ui</code>. Stop it on this page, or run:
        <code id="stop-command"></code></p>
      <div><h3>Equivalent command</h3><code id="start-command" class="command-line"></code></div>
    </form>
  </section>`;

export class StartForm {
  /**
   * @param {import('../app.js').Page} page
   * @param {import('./network_commands.js').Commands} commands
   * @param {import('./network_start.js').Status} status
   */
  constructor(page, commands, status) {
    this.page = page;
    this.commands = commands;
    this.status = status;
    page.panel.prepend(fromHTML(markup));
    const form = find('start');
    this.fields = form.querySelector('fieldset');
    this.nodes = /** @type {HTMLInputElement} */ (form.querySelector('[name=nodes]'));
    this.size = /** @type {HTMLInputElement} */ (find('start-size'));
    this.protocol = form.querySelectorAll('select')[0];
    this.membership = form.querySelectorAll('select')[1];

    find('topologies').append(...status.topologies.map((topology) =>
      topologyOption(topology, topology.name === status.default_topology)));
    for (const input of [this.nodes, this.size]) {
      Object.assign(input, { max: status.max_nodes, value: status.default_nodes });
    }
    this.protocol.append(...catalog.protocols.map(optionOf));
    this.membership.append(...catalog.memberships.map(optionOf));
    this.protocol.value = status.default_protocol;
    find('stop-command').textContent = commands.line(['stop-network']);
    form.addEventListener('input', ({ target }) => {
      this.#matchSizes(target);
      this.#explain();
    });
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#start();
    });
    this.#matchSizes();
    this.#explain();
  }

  /**
   * @param {string} reason why no network runs
   * @returns {void}
   */
  show(reason) {
    if (!this.isStarting) {
      find('ended').textContent = sentence(reason);
      this.#showProgress(false);
    }
  }

  /**
   * update forgets why a start failed, because a network is running.
   * @returns {void}
   */
  update() {
    find('start-error').textContent = '';
  }

  /**
   * matchSizes gives the slider and the number field the same value, which the topology allows.
   * @param {EventTarget} [changed] the control that the user has changed
   * @returns {void}
   */
  #matchSizes(changed) {
    this.nodes.min = this.size.min = String(this.#topology.min_nodes);
    if (changed !== this.size) {
      this.size.value = this.nodes.value;
    } else if (this.size.validity.valid) { // otherwise the browser refuses the form, and says why
      this.nodes.value = this.size.value;
    }
  }

  /**
   * explain describes the choices. It replaces a protocol that cannot run over the membership.
   * @returns {void}
   */
  #explain() {
    const { protocols } = catalog;
    const membership = catalog.memberships[this.membership.selectedIndex];
    protocols.forEach(({ needsLinks }, i) => this.protocol.options[i].disabled = needsLinks && !membership.hasLinks);
    if (this.protocol.selectedOptions[0].disabled) {
      this.protocol.value = catalog.periodicProtocol;
    }
    const limit = membership.hasLinks ? '' : ' It keeps no links, so only periodic protocols run over it.';
    find('about-protocol').textContent = sentence(protocols[this.protocol.selectedIndex].summary);
    find('about-membership').textContent = sentence(membership.summary) + limit;
    find('start-command').textContent = this.commands.line(this.#words());
  }

  /** @returns {import('./network_topologies.js').Topology} the chosen one */
  get #topology() {
    const { value } = /** @type {HTMLInputElement} */ (find('topologies').querySelector(':checked'));
    return this.status.topologies.find(({ name }) => name === value);
  }

  /** @returns {string[]} the command that has the effect of the form */
  #words() {
    const membership = this.membership.selectedIndex > 0 ? ['--membership', this.membership.value] : [];
    const protocol = this.protocol.value === this.status.default_protocol && membership.length === 0 ? []
      : ['--protocol', this.protocol.value];
    return ['start-network', ...this.#topology.words, '-n', this.nodes.value, ...protocol, ...membership,
      '--latency', `${latencyMS}ms`, '--ports-origin', '0', ...this.status.open ? ['--open'] : []];
  }

  /** @returns {Promise<void>} */
  async #start() {
    if (this.fields.disabled) {
      return;
    }
    const choices = {
      topology: this.#topology.name, nodes: this.nodes.valueAsNumber,
      protocol: this.protocol.value, membership: this.membership.value,
    };
    this.isStarting = true;
    this.#showProgress(true); // until the first report of the network hides the form
    try {
      const warnings = await startNetwork(this.page, choices);
      this.commands.show(this.#words(), warnings);
    } catch ({ message, hint }) {
      this.#showProgress(false);
      find('start-error').textContent = `The network did not start: ${message}.${hint ? `\nHint: ${hint}` : ''}`;
    }
    this.isStarting = false;
  }

  /**
   * @param {boolean} isBusy
   * @returns {void}
   */
  #showProgress(isBusy) {
    this.fields.disabled = isBusy;
    find('start-network').ariaDisabled = String(isBusy); // it keeps the focus
    const progress = element('label', {}, `Starting ${processesText(this.nodes.valueAsNumber)}…`,
      element('progress'));
    find('starting').replaceChildren(...isBusy ? [progress] : []);
    if (isBusy) {
      find('start-error').textContent = '';
    }
  }
}

/**
 * @param {number} count
 * @returns {string}
 */
function processesText(count) {
  return count === 1 ? '1 process' : `${count} processes`;
}

/**
 * @param {{name: string}} choice
 * @returns {HTMLOptionElement}
 */
function optionOf({ name }) {
  return new Option(name);
}

/**
 * @param {string} text
 * @returns {string} the text with a capital and a full stop
 */
function sentence(text) {
  return `${text[0].toUpperCase()}${text.slice(1)}.`;
}
