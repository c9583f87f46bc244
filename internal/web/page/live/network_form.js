// @ts-check
// What the live view shows while no network runs: what a real network is, and a form that starts one.
import { element, find, fromHTML } from '../base/dom.js';
import { catalog } from '../catalog.js';
import { startNetwork } from './network_start.js';

const markup = `
  <section id="start-screen" aria-labelledby="start-title">
    <div>
      <p id="ended"></p>
      <h2 id="start-title">Run gossip on a real network</h2>
      <p>A real network is <b id="process-count"></b> on this machine. Nodes talk to each other over TCP.
        Nothing is simulated: send a message, crash a node or cut the network in two, and watch what happens.</p>
      <div id="processes" aria-hidden="true"></div>
    </div>
    <form id="start" class="card">
      <fieldset>
        <label><span>Nodes <span id="start-size" aria-hidden="true"></span></span>
          <input name="nodes" type="range"></label>
        <div>
          <label>Protocol <select name="protocol" aria-describedby="about-protocol"></select></label>
          <p id="about-protocol" class="hint"></p>
        </div>
        <div>
          <label>Membership <select name="membership" aria-describedby="about-membership"></select></label>
          <p id="about-membership" class="hint"></p>
        </div>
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
    this.nodes = form.querySelector('input');
    this.protocol = form.querySelectorAll('select')[0];
    this.membership = form.querySelectorAll('select')[1];
    Object.assign(this.nodes, { min: status.min_nodes, max: status.max_nodes, value: status.default_nodes });
    this.protocol.append(...catalog.protocols.map(optionOf));
    this.membership.append(...catalog.memberships.map(optionOf));
    this.protocol.value = status.default_protocol;
    find('stop-command').textContent = commands.line(['stop-network']);
    form.addEventListener('input', () => this.#explain());
    form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.#start();
    });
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
    const count = this.nodes.valueAsNumber;
    find('start-size').textContent = String(count);
    find('process-count').textContent = processesText(count);
    find('processes').style.setProperty('--columns', count > 24 ? '16' : '8');
    find('processes').replaceChildren(...Array.from({ length: count }, (_, i) => element('i', {}, String(i + 1))));
    find('start-command').textContent = this.commands.line(this.#words());
  }

  /** @returns {string[]} the command that has the effect of the form */
  #words() {
    const membership = this.membership.selectedIndex > 0 ? ['--membership', this.membership.value] : [];
    return ['start-network', '-n', this.nodes.value, '--protocol', this.protocol.value, ...membership,
      '--ports-origin', '0', ...this.status.open ? ['--open'] : []];
  }

  /** @returns {Promise<void>} */
  async #start() {
    if (this.fields.disabled) {
      return;
    }
    const choices = {
      nodes: this.nodes.valueAsNumber, protocol: this.protocol.value, membership: this.membership.value,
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
