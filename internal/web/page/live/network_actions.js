// @ts-check
// The buttons of the selected node of a running network.
import { element, find } from '../base/dom.js';
import { nodeText } from '../base/words.js';
import { confirmAction } from './network_dialog.js';
import { pauseOf } from './network_panel.js';

/**
 * @typedef {object} Action
 * @property {string} label
 * @property {() => unknown} run
 * @property {string} [key] which works even while the button is folded away
 * @property {string} [title]
 * @property {boolean} [danger]
 * @property {boolean} [isFolded]
 */

export class NodeActions {
  /** @type {import('./network.js').State} */
  state;
  #isExpanded = false;

  /**
   * @param {import('../app.js').Page} page
   * @param {import('./network_commands.js').Commands} commands
   * @param {import('./network_panel.js').NetworkPanel} panel
   * @param {import('./network_faults.js').Faults} faults
   */
  constructor(page, commands, panel, faults) {
    this.page = page;
    this.commands = commands;
    this.panel = panel;
    this.faults = faults;
    find('hint').textContent = 'Click a node to see its peers and its messages, or to remove it.';

    const close = element('button', { id: 'close-node', className: 'quiet', ariaLabel: 'Close', title: 'Close (Esc)' },
      '✕');
    close.addEventListener('click', () => page.choose(-1));
    const buttons = find('node').querySelector('.buttons');
    find('node').querySelector('h2').after(close, element('div', { id: 'node-address', className: 'hint' }), buttons,
      element('div', { id: 'node-now' }));
  }

  /**
   * @param {import('./network.js').State} state
   * @returns {void}
   */
  update(state) {
    this.state = state;
  }

  /**
   * of lists the actions. The everyday ones come first, and the others are folded until the user asks for them.
   * @param {number} node an index in the picture
   * @returns {Action[]}
   */
  of(node) {
    const { panel, faults, state: { computes, can_lie: canLie } } = this;
    const { data } = this.page.sides[0];
    const [id, name] = [data.ids[node], nodeText(data, node)];
    const condition = panel.conditionOf(id);
    if (condition === 'removed') {
      return [];
    }

    const send = { label: 'Send', key: 'm', run: () => panel.send(id, name) };
    const write = computes === 'mean' ? { label: 'Set input', key: 'v', run: () => panel.edit('set-input', id) }
      : { label: 'Write', key: 'v', run: () => panel.edit('write', id) };
    const remove = {
      label: 'Remove', key: 'x', run: () => this.#remove(id, name), danger: true,
      title: 'The node leaves the network permanently, and its peers forget it',
    };
    const crash = {
      label: 'Crash', key: 'k', run: () => faults.inject(`crash ${id}`), danger: true,
      title: 'The process ends without warning, and can be restarted',
    };
    const restart = { label: 'Restart', key: 'r', run: () => this.#restart(id, name) };
    const pauseFault = pauseOf(this.state.faults, id);
    const pause = pauseFault ? { label: 'Resume', key: 'u', run: () => faults.heal(pauseFault) }
      : { label: 'Pause', key: 'u', run: () => faults.inject(`pause ${id}`) };
    const more = { label: this.#isExpanded ? 'Less' : 'More', run: () => this.#toggle() };

    /** @type {Action[]} */
    const everyday = [computes ? write : send, remove, { crashed: restart, paused: pause }[condition] ?? crash, more];
    const others = [
      ...[crash, restart, pause, write].filter((action) => !everyday.includes(action)),
      { label: 'Partition around it', key: 'h', run: () => faults.partition(id) },
      { label: 'Cut its outgoing links', key: 'c', run: () => faults.inject(`cut ${id} -> all`) },
      { label: 'Make it drop messages', run: () => faults.inject(`drop ${id}`) },
      { label: 'Make it corrupt messages', key: 'o', run: () => faults.inject(`corrupt ${id}`) },
      ...canLie ? [{ label: 'Make it lie', key: 'y', run: () => this.#lie(id, name) }] : [],
    ];
    return [...everyday, ...others.map((action) => ({ ...action, isFolded: !this.#isExpanded }))];
  }

  /** @returns {void} */
  #toggle() {
    this.#isExpanded = !this.#isExpanded;
    this.page.choose(this.page.chosen);
  }

  /**
   * restart asks first, unless the node has crashed and has nothing to lose.
   * @param {number} id
   * @param {string} name
   * @returns {Promise<void>}
   */
  async #restart(id, name) {
    const { ids, states } = this.state;
    const text = 'A new process replaces it. What the node has only in its memory is lost.';
    if (states[ids.indexOf(id)] === 'dead' ||
      await confirmAction({ title: `Restart node ${name}?`, text, action: 'Restart' })) {
      await this.commands.run(['restart-node', id]);
    }
  }

  /**
   * @param {number} id
   * @param {string} name
   * @returns {Promise<void>}
   */
  async #remove(id, name) {
    const text = 'Its process ends, and the node leaves the network permanently.';
    if (await confirmAction({ title: `Remove node ${name}?`, text, action: 'Remove' })) {
      this.panel.returnFocusFrom('node');
      await this.commands.run(['remove-node', id]);
    }
  }

  /**
   * lie asks for the false value, if the network computes with values.
   * @param {number} id
   * @param {string} name
   * @returns {Promise<void>}
   */
  async #lie(id, name) {
    if (!['mean', 'median'].includes(this.state.computes)) {
      return this.faults.inject(`lie ${id}`);
    }
    const input = element('input', { name: 'claim', type: 'number', step: 'any', value: '1000' });
    const field = element('label', {}, 'Value to report', input);
    const text = 'It reports this value until you heal the fault. Without a value, it reports its input.';
    if (await confirmAction({ title: `Make node ${name} lie?`, text, action: 'Make it lie', field })) {
      await this.faults.inject(input.value ? `lie ${id} with ${input.value}` : `lie ${id}`);
    }
  }
}
