// @ts-check
// A list of messages that shows one page at a time, with the newest first.
import { element } from '../base/dom.js';
import { number, setText } from '../base/words.js';

/**
 * Source is messageSource of network_messages.go.
 * @typedef {{origin: number, time_ns: string, holder: number}} Source
 */

/**
 * Listed is listedMessage of network_messages.go.
 * @typedef {object} Listed
 * @property {Source} source
 * @property {string} text
 * @property {string} from
 * @property {number} sent_ms
 * @property {{ids: number[], text: string}[]} [paths]
 */

/**
 * MessagePage is messagePage of network_messages.go.
 * @typedef {{messages: Listed[], skip: number, size: number, total: number, problem?: string}} MessagePage
 */

/** @type {MessagePage} */
export const emptyPage = { messages: [], skip: 0, size: 0, total: 0 };

export class PagedList {
  #page = emptyPage;
  #problem = element('div', { className: 'hint problem' });
  #range = element('small');
  #newer = element('button', { name: 'newer' }, 'Newer');
  #older = element('button', { name: 'older' }, 'Older');
  #pager = element('div', { className: 'pager', hidden: true }, this.#range, this.#newer, this.#older);

  /**
   * @param {HTMLElement} list
   * @param {(message: Listed) => HTMLLIElement} itemOf
   * @param {(skip: number) => void} turn is called when the user asks for another page
   */
  constructor(list, itemOf, turn) {
    this.list = list;
    this.itemOf = itemOf;
    list.after(this.#problem, this.#pager);
    this.#newer.addEventListener('click', () => turn(Math.max(0, this.#page.skip - this.#page.size)));
    this.#older.addEventListener('click', () => turn(this.#page.skip + this.#page.size));
  }

  /**
   * @param {MessagePage} page
   * @returns {void}
   */
  show(page) {
    const { messages, skip, size, total, problem = '' } = page;
    this.#page = page;
    showItems(this.list, messages, this.itemOf);
    setText(this.#problem, problem);

    const last = Math.min(total, skip + size);
    this.#pager.hidden = skip === 0 && last === total;
    this.#newer.disabled = skip === 0;
    this.#older.disabled = last === total;
    setText(this.#range, skip < last ? `${number(skip + 1)}–${number(last)} of ${number(total)}` : '');
  }
}

/**
 * showItems gives a list one item for each value. The items of unchanged values stay in the document, so that a
 * report from the network takes away neither a click nor the focus.
 * @template Value
 * @param {HTMLElement} list
 * @param {Value[]} values
 * @param {(value: Value) => HTMLLIElement} itemOf
 * @returns {void}
 */
export function showItems(list, values, itemOf) {
  const keys = values.map((value) => JSON.stringify(value));
  const kept = new Map();
  for (const item of /** @type {HTMLElement[]} */ ([...list.children])) {
    if (keys.includes(item.dataset.key)) {
      kept.set(item.dataset.key, item);
    } else {
      item.remove();
    }
  }

  values.forEach((value, i) => {
    const item = kept.get(keys[i]) ?? itemOf(value);
    item.dataset.key = keys[i];
    if (list.children[i] !== item) {
      list.insertBefore(item, list.children[i] ?? null);
    }
  });
}

/**
 * @param {Listed} message
 * @returns {string} the time of day at which it was sent, as get-messages -t prints it
 */
export function sentTime({ sent_ms: sentMS }) {
  return new Date(sentMS).toLocaleTimeString('en-GB');
}
