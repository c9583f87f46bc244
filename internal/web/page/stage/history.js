// @ts-check
// The events of the selected node just before and after this moment.
import { element } from '../base/dom.js';
import { countUntil } from '../base/search.js';
import { number } from '../base/words.js';
import { eventsOf } from '../sequence/events.js';

/** @typedef {import('./side.js').Side & {recording: import('../sequence/arrows.js').Recording}} Side */

const shown = { past: 3, pastOfTwo: 1, future: 1 }; // events
const maxLines = 6; // of one event

export class History {
  #heading = element('h3');
  #list = element('ol');
  box = element('div', { className: 'history side' }, this.#heading, this.#list);
  /** @type {import('../sequence/events.js').NodeEvent[] | undefined} */
  #events;
  /** @type {number[]} */
  #times = [];
  #past = -1; // how many of the events the list shows as past

  /** @param {(t: number) => void} seek */
  constructor(seek) {
    this.seek = seek;
  }

  /**
   * @param {Side | undefined} side
   * @param {number} node
   * @returns {void}
   */
  draw(side, node) {
    this.box.hidden = !side || node >= side.recording.n;
    if (this.box.hidden) {
      return;
    }
    const events = eventsOf(side.recording, node);
    if (events !== this.#events) {
      [this.#events, this.#times, this.#past] = [events, events.map(({ at }) => at), -1];
    }
    const past = countUntil(this.#times, side.t);
    if (past !== this.#past) {
      this.#past = past;
      this.#showEvents(side, past);
    }
  }

  /**
   * @param {Side} side
   * @param {number} past
   * @returns {void}
   */
  #showEvents(side, past) {
    const events = this.#events;
    const isOfTwo = document.documentElement.matches('.two');
    const first = Math.max(0, past - (isOfTwo ? shown.pastOfTwo : shown.past));
    const title = isOfTwo ? `${side.data.title}. ` : '';
    const withoutPast = events.length > 0 ? 'Its first event is still to come' : 'It has no events';
    // A lesson hides what is later, because it may tell the answer.
    this.#heading.replaceChildren(title, past > 0 ? `Event ${number(past)}` : '',
      element('span', { className: 'later' }, past > 0 ? ` of ${number(events.length)}` : withoutPast));
    this.#list.replaceChildren(...events.slice(first, past + shown.future).map(({ at, lines }, i) => {
      const more = lines.length > maxLines ? [`and ${lines.length - maxLines + 1} more`] : [];
      const texts = [...lines.slice(0, maxLines - more.length), ...more];
      const state = { className: first + i < past ? '' : 'later', ariaCurrent: String(first + i === past - 1) };
      return element('li', { ...state, onclick: () => this.seek(at) },
        element('b', {}, `${first + i < past ? '' : 'Next: '}${side.time(at, true)}`),
        ...texts.map((text) => element('span', {}, text)));
    }));
  }
}
