// @ts-check
// The sequence diagram of one side: it scrolls with the clock, and a click on it sets the clock or selects a node.
import { element } from '../base/dom.js';
import { SVGContext } from '../base/svg.js';
import { setText } from '../base/words.js';
import { layOut } from './layout.js';
import { headHeight, lanesIn, laneX, paintDiagram, rowAt, rowHeight, rowY } from './paint.js';

/** @typedef {import('../stage/side.js').Side} Side */

const maxSavedRows = 600;
const savedWidth = 900;
const help = 'Sequence diagram. To have its events as text, press N to select a node.';

export class Diagram {
  about = element('p', { className: 'hint' });
  canvas = element('canvas', { role: 'img', ariaLabel: help });
  sheet = element('div', {}, this.canvas);
  scroller = element('div', { className: 'scroller', tabIndex: 0 }, this.sheet);
  box = element('div', { className: 'diagram' }, this.about, this.scroller);
  /** @type {(t: number) => void} */
  onseek = () => {};
  /** @type {import('./layout.js').Layout | undefined} */
  layout;
  #key = ''; // of the layout
  #followed = NaN; // the time to which the diagram has scrolled

  /** @param {Side} side */
  constructor(side) {
    this.side = side;
    this.context = this.canvas.getContext('2d');
    this.scroller.onscroll = () => this.draw();
    this.canvas.onclick = ({ offsetX, offsetY }) => this.#click(offsetX, offsetY);
    this.resized = new ResizeObserver(() => this.draw());
    this.resized.observe(this.box);
  }

  /**
   * draw shows the moment of the side, unless the diagram is hidden.
   * @returns {void}
   */
  draw() {
    const { side, canvas, scroller, context } = this;
    if (!document.documentElement.matches('.with-diagram') || side.t === undefined || scroller.clientWidth === 0) {
      return;
    }
    const key = `${side.view.chosen} ${lanesIn(scroller.clientWidth)} ${side.recording.end}`;
    if (key !== this.#key) {
      this.layout = layOut(this.#recording, side.view.chosen, lanesIn(scroller.clientWidth));
      [this.#key, this.#followed] = [key, NaN];
      setText(this.about, this.layout.about);
      this.sheet.style.height = `${rowY(this.layout.times.length + 1)}px`;
    }
    const { clientWidth: width, clientHeight: height } = scroller;
    if (side.t !== this.#followed) {
      const y = rowY(rowAt(this.layout, this.#followed = side.t));
      const isInView = y > scroller.scrollTop + headHeight + rowHeight && y < scroller.scrollTop + 0.75 * height;
      scroller.scrollTop = isInView ? scroller.scrollTop : y - 0.75 * height;
    }
    const [across, down] = [width, height].map((length) => Math.round(length * devicePixelRatio));
    if (canvas.width !== across || canvas.height !== down) {
      Object.assign(canvas, { width: across, height: down }).style.height = `${height}px`;
      context.scale(devicePixelRatio, devicePixelRatio);
    }
    paintDiagram(context, this.#sheetOf(this.layout, { width, height, top: scroller.scrollTop, now: side.t }));
  }

  /** @returns {SVGContext} the whole diagram, or of a long one the rows around the present */
  toSVG() {
    const { t, view } = this.side;
    const layout = layOut(this.#recording, view.chosen, lanesIn(this.scroller.clientWidth || savedWidth));
    const rows = Math.min(layout.times.length, maxSavedRows);
    const first = Math.max(0, Math.min(layout.times.length - rows, Math.round(rowAt(layout, t) - rows / 2)));
    const c = new SVGContext(savedWidth, rowY(rows));
    const now = isPredicting() ? t : Infinity;
    paintDiagram(c, this.#sheetOf(layout, { width: c.width, height: c.height, top: first * rowHeight, now }));
    return c;
  }

  /** @returns {void} */
  remove() {
    this.resized.disconnect();
    this.box.remove();
  }

  /** @returns {import('./arrows.js').Recording} */
  get #recording() {
    return /** @type {import('./arrows.js').Recording} */ (this.side.recording);
  }

  /**
   * @param {import('./layout.js').Layout} layout
   * @param {{width: number, height: number, top: number, now: number}} part
   * @returns {import('./paint.js').Sheet}
   */
  #sheetOf(layout, part) {
    const { side } = this;
    return { ...part, layout, recording: this.#recording, timeText: (t) => side.time(t, true), meter: this.context,
      theme: side.view.theme, future: isPredicting() ? 0 : 0.4 };
  }

  /**
   * @param {number} x
   * @param {number} y in the canvas
   * @returns {void}
   */
  #click(x, y) {
    const { layout, scroller, side: { view } } = this;
    scroller.blur(); // the arrow keys would scroll it
    if (y < headHeight) {
      const width = scroller.clientWidth;
      const distance = (/** @type {number} */ node) => Math.abs(laneX({ layout, width }, node) - x);
      const nearest = layout.lanes.reduce((best, node) => distance(node) < distance(best) ? node : best);
      view.onchoose(nearest === view.chosen ? -1 : nearest);
    } else if (layout.times.length > 0) {
      const row = Math.round((y + scroller.scrollTop - rowY(0)) / rowHeight);
      this.#followed = layout.times[Math.min(layout.times.length - 1, Math.max(0, row))];
      this.onseek(this.#followed);
    }
  }
}

/** @returns {boolean} whether a lesson hides the future */
function isPredicting() {
  return document.documentElement.matches('.predicting');
}
