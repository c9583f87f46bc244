// @ts-check
// The shared state of a running network: which nodes hold which value now.
import { maxHues } from '../base/colors.js';
import { element, find } from '../base/dom.js';
import { colorValues } from '../base/value_colors.js';
import { amount, isolate } from '../base/words.js';

/** @typedef {import('./network.js').Data} Data */
/** @typedef {import('../base/value_colors.js').Message} Message */

/**
 * Key is keyHolders of network_keys.go.
 * @typedef {{key: string, values: {value: string, text: string, ids: number[]}[]}} Key
 */

export class SharedState {
  /** @type {Key[]} the latest first */
  #keys = [];
  /** @type {Map<string, import('../base/value_colors.js').Color>} so that a value keeps its color */
  #colors = new Map();
  /** @type {number[]} */
  #live = [];
  /** @type {number[]} the live nodes that answer; only of those it is known that they have no value */
  #running = [];

  /** @param {() => void} onchoose is called when the user chooses the key for the picture */
  constructor(onchoose) {
    this.menu = element('select', { id: 'shown-key' });
    this.list = element('ul', { id: 'holders' });
    this.box = element('section', { id: 'shared-state', hidden: true }, element('h2', {}, 'Shared state now'),
      element('label', { className: 'inline' }, 'Key', this.menu), this.list);
    find('selection').after(this.box);
    this.menu.addEventListener('change', () => {
      this.#listHolders();
      onchoose();
    });
  }

  /** @returns {Key | undefined} the key that the list and the picture show */
  get shown() {
    return this.#keys[this.menu.selectedIndex];
  }

  /**
   * @param {import('./network.js').State} state
   * @returns {void}
   */
  update({ ids, states }) {
    this.#live = ids.filter((_, i) => states[i] !== 'dead');
    this.#running = ids.filter((_, i) => states[i] === 'running');
    this.#listHolders();
  }

  /**
   * take shows the key that changed last, if that is another one than before.
   * @param {Key[]} keys
   * @returns {void}
   */
  take(keys) {
    const name = keys[0]?.key === this.#keys[0]?.key ? this.shown?.key : keys[0]?.key;
    this.#keys = keys;
    this.box.hidden = keys.length === 0;
    this.menu.replaceChildren(...keys.map(({ key }) => new Option(isolate(key), key)));
    this.menu.selectedIndex = Math.max(0, keys.findIndex(({ key }) => key === name));
    this.#listHolders();
  }

  /** @returns {void} */
  clear() {
    this.take([]);
  }

  /**
   * @param {Message[]} messages
   * @returns {Message[]} the messages, with the colors that their values have in the list
   */
  color(messages) {
    return colorValues(messages, this.#colors);
  }

  /**
   * @param {number} id
   * @returns {string[]} a line for each value that a node holds
   */
  heldBy(id) {
    return this.#keys.flatMap(({ values }) => values.filter(({ ids }) => ids.includes(id)))
      .map(({ text }) => `Holds ${isolate(text)}`);
  }

  /**
   * @param {Data} network without messages
   * @returns {Data} the network, in which each node has its value of the shown key from the start
   */
  paint(network) {
    if (!this.shown) {
      return network;
    }
    const held = this.shown.values
      .flatMap(({ ids }, message) => ids.map((id) => ({ node: network.ids.indexOf(id), message })))
      .filter(({ node }) => node >= 0);
    const deliveries = {
      node: held.map(({ node }) => node), message: held.map(({ message }) => message),
      from: held.map(() => -1), at: held.map(() => 0), hop: held.map(() => 0),
    };
    return { ...network, messages: this.#messages(), deliveries };
  }

  /** @returns {Message[]} the values of the shown key */
  #messages() {
    const { key, values } = this.shown;
    return this.color(values.map(({ text }) => ({ text, key, origin: -1, at: 0 })));
  }

  /** @returns {void} */
  #listHolders() {
    if (!this.shown) {
      return this.list.replaceChildren();
    }
    const { values } = this.shown;
    const items = this.#messages().map(({ color }, i) => {
      const item = this.#item(values[i].value, values[i].ids);
      item.style.setProperty('--hue', `light-dark(${color.light}, ${color.dark})`);
      return item;
    }).reverse();
    if (items.length > maxHues) {
      items.splice(maxHues, Infinity, element('li', {}, `and ${amount(items.length - maxHues, 'more value')}`));
    }
    const holders = new Set(values.flatMap(({ ids }) => ids));
    const others = this.#running.filter((id) => !holders.has(id));
    if (others.length > 0) {
      items.push(Object.assign(this.#item('No value', others), { className: 'none' }));
    }
    this.list.replaceChildren(...items);
  }

  /**
   * @param {string} value
   * @param {number[]} ids of its holders
   * @returns {HTMLLIElement}
   */
  #item(value, ids) {
    return element('li', {}, element('b', { title: isolate(value) }, value), ' ',
      element('span', {}, `${ids.length} of ${amount(this.#live.length, 'node')}`), ' ',
      element('small', {}, `${ids.length > 1 ? 'Nodes' : 'Node'} ${ranges(ids)}`));
  }
}

/**
 * @param {number[]} ids ascending
 * @returns {string} such as "1–4, 7"
 */
function ranges(ids) {
  const firsts = ids.filter((id, i) => ids[i - 1] !== id - 1);
  const lasts = ids.filter((id, i) => ids[i + 1] !== id + 1);
  return firsts.map((first, i) => first === lasts[i] ? first : `${first}–${lasts[i]}`).join(', ');
}
