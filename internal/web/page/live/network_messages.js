// @ts-check
// The list of the messages that the nodes hold. A click on an entry replays its message.
import { element, find } from '../base/dom.js';
import { isolate, number } from '../base/words.js';
import { emptyPage, PagedList, sentTime } from './network_pages.js';

/** @typedef {import('./network_pages.js').Listed} Listed */
/** @typedef {import('./network_pages.js').MessagePage} MessagePage */

export class MessageList {
  #newest = emptyPage; // the server reports each change of this page
  #skip = 0; // of the page that the user has asked for
  /** @type {string[]} the keys of the messages in the picture */
  #replayed = [];

  /**
   * @param {import('../app.js').Page} page
   * @param {(source: import('./network_pages.js').Source) => void} replay
   */
  constructor(page, replay) {
    this.page = page;
    this.replay = replay;
    this.pages = new PagedList(find('sent'), (message) => this.#itemOf(message), (skip) => this.turn(skip));
  }

  /**
   * take notes the newest messages. A page of older ones stays as it is, so that it can be read under load.
   * @param {MessagePage} newest
   * @returns {void}
   */
  take(newest) {
    this.#newest = newest;
    find('history').ariaBusy = 'false';
    find('message-total').textContent = newest.total > 0 ? number(newest.total) : '';
    if (this.#skip === 0) {
      this.#show(newest);
    }
  }

  /**
   * @param {number} skip the number of newer messages
   * @returns {Promise<void>}
   */
  async turn(skip) {
    this.#skip = skip;
    const shown = skip === 0 ? this.#newest : await this.page.ask('/network/messages', { skip });
    if (skip === this.#skip) {
      this.#show(shown);
    }
  }

  /**
   * @param {import('./network_trace.js').Trace[]} traces of the messages that the picture replays
   * @returns {void}
   */
  markReplayed(traces) {
    this.#replayed = traces.map(keyOf);
    this.#mark();
  }

  /** @returns {void} */
  clear() {
    this.#skip = 0;
    this.take(emptyPage);
    find('history').ariaBusy = 'true';
  }

  /**
   * @param {MessagePage} shown
   * @returns {void}
   */
  #show(shown) {
    this.pages.show(shown);
    this.#mark();
  }

  /** @returns {void} */
  #mark() {
    for (const button of find('sent').querySelectorAll('button')) {
      button.ariaCurrent = String(this.#replayed.includes(button.value));
    }
  }

  /**
   * @param {Listed} message
   * @returns {HTMLLIElement}
   */
  #itemOf(message) {
    const { source, text, from } = message;
    const title = `${isolate(text)}\nSent at ${sentTime(message)}. Click to replay it.`;
    const button = element('button', { value: keyOf(source), title, onclick: () => this.replay(source) },
      element('span', {}, text), ' ', element('small', {}, `from node ${from}`));
    return element('li', {}, button);
  }
}

/**
 * @param {{origin: number, time_ns: string}} message
 * @returns {string}
 */
function keyOf({ origin, time_ns: time }) {
  return `${origin} ${time}`;
}
