// @ts-check
// What a chart shows under the mouse or a finger: a cursor, a dot on each line, and a box with the time and the values.
import { element } from '../base/dom.js';

/**
 * Reading is what a chart has at one of its times. Its positions are fractions of the area of the curves, from the
 * lower left corner.
 * @typedef {object} Reading
 * @property {number} t in µs
 * @property {string} time as text
 * @property {{sample: HTMLElement, value: string}[]} rows the sample is the entry of a line in the key
 * @property {{x: number, y: number, color: string}[]} dots
 */

const gap = 10; // pixels between the cursor and the box

export class Readout {
  /** @type {number | undefined} where the pointer is, in pixels from the left edge of the window */
  #pointerX;
  #cursor = element('div', { className: 'cursor' });
  #dots = element('div', { className: 'dots' });
  #removed = new AbortController();
  #read;

  /** It covers the curves, and gets the events of the pointer. */
  area = element('div', { className: 'area' }, this.#cursor, this.#dots);
  /** It belongs directly into the element of the chart, which it never leaves. */
  box = element('div', { className: 'readout', hidden: true });

  /**
   * @param {(position: number) => Reading | undefined} read gets a fraction of the time axis
   * @param {(t: number) => void} [onseek] gets the time of a click, in µs
   */
  constructor(read, onseek) {
    const { area } = this;
    this.#read = read;
    area.classList.toggle('seeks', Boolean(onseek));

    area.onpointerdown = (event) => this.#follow(event);
    area.onpointermove = (event) => this.#follow(event);
    area.onclick = (event) => {
      this.#follow(event);
      const reading = read(this.#position);
      if (reading) {
        onseek?.(reading.t);
      }
    };

    // A finger hides a part of the chart, so the values stay after it is lifted, until it touches something else.
    area.onpointerleave = ({ pointerType }) => {
      if (pointerType !== 'touch') {
        this.#hide();
      }
    };
    area.onpointercancel = () => this.#hide(); // the finger scrolls the page
    addEventListener('pointerdown', () => this.#hide(), { capture: true, signal: this.#removed.signal });
  }

  /**
   * update reads the chart again, whose values or size may have changed under a resting pointer.
   * @returns {void}
   */
  update() {
    const reading = this.#position === undefined ? undefined : this.#read(this.#position);
    this.area.classList.toggle('is-read', Boolean(reading));
    this.box.hidden = !reading;
    if (!reading) {
      return;
    }

    this.#cursor.style.left = `${100 * this.#position}%`;
    this.#dots.replaceChildren(...reading.dots.map(dotOf));

    const rows = reading.rows.map(({ sample, value }) => element('div', {}, sample, element('b', {}, value)));
    this.box.replaceChildren(element('p', {}, reading.time), element('div', { className: 'rows' }, ...rows));
    this.#placeBox();
  }

  /** @returns {number | undefined} where the pointer is, as a fraction of the width of the area */
  get #position() {
    if (this.#pointerX === undefined) {
      return undefined;
    }
    const { left, width } = this.area.getBoundingClientRect();
    return Math.min(1, Math.max(0, (this.#pointerX - left) / width)); // a finger can drag beyond the area
  }

  /** @returns {void} */
  remove() {
    this.#removed.abort();
  }

  /**
   * @param {MouseEvent} event
   * @returns {void}
   */
  #follow({ clientX }) {
    this.#pointerX = clientX;
    this.update();
  }

  /** @returns {void} */
  #hide() {
    this.#pointerX = undefined;
    this.update();
  }

  /**
   * placeBox puts the box on the wider side of the cursor, as far as the chart has space for it there.
   * @returns {void}
   */
  #placeBox() {
    const chart = this.box.parentElement.getBoundingClientRect();
    const { width } = this.box.getBoundingClientRect();
    const cursor = this.#cursor.getBoundingClientRect().left - chart.left;

    const wanted = cursor < chart.width / 2 ? cursor + gap : cursor - gap - width;
    this.box.style.left = `${Math.max(0, Math.min(chart.width - width, wanted))}px`;
  }
}

/**
 * @param {Reading['dots'][number]} dot
 * @returns {HTMLElement}
 */
function dotOf({ x, y, color }) {
  const dot = element('i');
  Object.assign(dot.style, { left: `${100 * x}%`, bottom: `${100 * y}%`, background: color });
  return dot;
}
