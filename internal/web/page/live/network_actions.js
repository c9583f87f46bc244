// @ts-check
// The buttons of the selected node of a running network.
import { element, find } from '../base/dom.js';
import { nodeText } from '../base/words.js';
import { confirmAction } from './network_dialog.js';
import { pauseOf } from './network_panel.js';

/** @typedef {{label: string, key: string, run: () => unknown, danger?: boolean}} Action */

export class NodeActions {
  /** @type {import('./network.js').State} */
  state;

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
    find('hint').textContent = 'Click a node, or press N, to inspect it and to act on it.';
    find('node').querySelector('.buttons').before(element('div', { id: 'node-now' }));
  }

  /**
   * @param {import('./network.js').State} state
   * @returns {void}
   */
  update(state) {
    this.state = state;
  }

  /**
   * of lists the actions. network.css hides those after the key A until the user asks for them; their keys
   * always work.
   * @param {number} node an index in the picture
   * @returns {Action[]}
   */
  of(node) {
    const { panel, faults, state: { computes, can_lie: canLie } } = this;
    const { data } = this.page.sides[0];
    const [id, name] = [data.ids[node], nodeText(data, node)];
    const pause = pauseOf(this.state.faults, id);
    const isExpanded = find('node').classList.contains('expanded');
    return [
      ...computes ? [] : [{ label: 'Send', key: 'm', run: () => panel.send(id) }],
      computes === 'mean' ? { label: 'Set input', key: 'v', run: () => panel.edit('set-input', id) }
        : { label: 'Write', key: 'v', run: () => panel.edit('write', id) },
      { label: 'Crash', key: 'k', run: () => faults.inject(`crash ${id}`), danger: true },
      { label: 'Restart', key: 'r', run: () => this.#restart(id, name) },
      pause ? { label: 'Resume', key: 'u', run: () => faults.heal([pause]) }
        : { label: 'Pause', key: 'u', run: () => faults.inject(`pause ${id}`) },
      { label: isExpanded ? 'Less' : 'More', key: 'a', run: () => this.#toggle() },
      { label: 'Partition around it', key: 'h', run: () => faults.partition(id) },
      { label: 'Cut its outgoing links', key: 'c', run: () => faults.inject(`cut ${id} -> all`) },
      { label: 'Make it drop messages', key: 'd', run: () => faults.inject(`drop ${id}`) },
      { label: 'Make it corrupt messages', key: 'o', run: () => faults.inject(`corrupt ${id}`) },
      ...canLie ? [{ label: 'Make it lie', key: 'y', run: () => this.#lie(id, name) }] : [],
      { label: 'Remove it', key: 'x', run: () => this.#remove(id, name), danger: true },
    ];
  }

  /** @returns {void} */
  #toggle() {
    find('node').classList.toggle('expanded');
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
