// @ts-check
// The figures of a replayed message, as gossip trace prints them.
import { element, find } from '../base/dom.js';
import { shorten } from '../base/words.js';

/**
 * Trace is traceSummary of network_replay.go.
 * @typedef {{origin: number, time_ns: string, text: string, rows: string[][]}} Trace
 */

const maxTitle = 24; // characters of the message

export class TraceTable {
  #title = element('h2');
  #rows = element('tbody');
  #box = element('section', { id: 'trace', hidden: true }, this.#title, element('table', {}, this.#rows));

  constructor() {
    find('charts').before(this.#box);
  }

  /**
   * show has the figures of the newest message of a replay.
   * @param {import('./network.js').Data | undefined} replayed undefined for the present
   * @returns {void}
   */
  show(replayed) {
    const trace = replayed?.traces?.at(-1);
    this.#box.hidden = !trace;
    if (!trace) {
      return;
    }

    this.#title.textContent = `Trace of “${shorten(trace.text, maxTitle)}”`;
    this.#rows.replaceChildren(...trace.rows.map(([label, value]) =>
      element('tr', {}, element('th', { scope: 'row' }, label), element('td', {}, value))));
  }
}
