// @ts-check
// The time bar. Each side has a row: labeled milestones above a histogram of its deliveries and of its nodes'
// changes of opinion. Below the rows is the time axis.
import { ticks, tickText, unitFor } from '../base/axis.js';
import { themes } from '../base/colors.js';
import { element } from '../base/dom.js';
import { stateColor } from '../picture/opinions.js';
import { faultSpans, milestones } from '../run/milestones.js';

/** @typedef {import('./side.js').Side} Side */
/** @typedef {import('../run/milestones.js').Milestone & {item: HTMLElement}} Mark */

const labelGap = 12; // pixels
const maxLeader = 110; // pixels from a mark to the middle of a label on one line
const maxFaultTicks = 200;

/** @type {Track | undefined} */
let track;

/**
 * drawArrivals draws the whole time bar.
 * @param {Element} picture the SVG element that covers it
 * @param {Side[]} sides
 * @param {{start: number, end: number}} range of the playback
 * @returns {void}
 */
export function drawArrivals(picture, sides, { start, end }) {
  track ??= new Track(picture);
  Object.assign(track, { sides, start, end });
  track.draw();
}

/**
 * markFuture gives the class "later" to the labels after a moment, so that a lesson can hide them.
 * @param {number} t
 * @returns {void}
 */
export function markFuture(t) {
  track?.markFuture(t);
}

class Track {
  /** @type {Side[]} */
  sides = [];
  start = 0;
  end = 1;
  /** @type {{at: number, item: Element}[]} */
  #timed = [];
  #t = 0;
  #width = 0;

  /** @param {Element} picture */
  constructor(picture) {
    this.picture = picture;
    this.rows = element('div', { className: 'rows' });
    picture.before(this.rows);
    // Drawing may change the height, which an observer must not do at once.
    const redraw = () => this.rows.clientWidth !== this.#width && this.draw();
    new ResizeObserver(() => requestAnimationFrame(redraw)).observe(this.rows);
  }

  /** @returns {void} */
  draw() {
    this.#width = this.rows.clientWidth;
    this.#timed = [];
    this.picture.replaceChildren();
    const rows = this.sides.map((side) => this.#makeRow(side));
    const axis = element('div', { className: 'axis', ariaHidden: 'true' });
    this.rows.replaceChildren(...rows.map(({ box }) => box), axis);
    if (this.#width === 0 || this.#isInstant) {
      return;
    }
    const placed = rows.map(({ list, marks }) => this.#placeLabels(list, marks));
    rows.forEach(({ bar, marks }, i) => {
      this.#drawBar(this.sides[i], bar, i === 0 ? 'var(--left)' : 'var(--right)');
      marks.forEach((mark) => this.#drawMark(mark, bar, placed[i].get(mark), this.sides[i].view.theme));
    });
    this.#drawAxis(axis);
    this.picture.parentElement.style.setProperty('--bar-top', `${rows[0].bar.offsetTop}px`);
    this.markFuture(this.#t);
  }

  /**
   * @param {number} t
   * @returns {void}
   */
  markFuture(t) {
    this.#t = t;
    this.#timed.forEach(({ at, item }) => item.classList.toggle('later', at > t));
  }

  /** @returns {boolean} whether no time passes, as in the picture of an idle network */
  get #isInstant() {
    return this.end - this.start <= 1;
  }

  /**
   * @param {number} at a time
   * @returns {number} its position in pixels
   */
  #x(at) {
    return this.#width * Math.min(1, Math.max(0, (at - this.start) / (this.end - this.start)));
  }

  /**
   * @param {Side} side
   * @returns {{box: HTMLElement, list: HTMLElement, bar: HTMLElement, marks: Mark[]}}
   */
  #makeRow(side) {
    const all = this.#isInstant ? [] : milestones(side);
    const marks = all.filter(({ at }) => this.start <= at && at <= this.end).map((milestone) => ({
      ...milestone, item: element('li', {}, element('b', {}, milestone.label), ' ',
        element('span', {}, `${side.recording.round ? 'in' : 'at'} ${side.time(milestone.at)}`)),
    }));
    const list = element('ol', { ariaLabel: `Events of ${side.data.title}` }, ...marks.map(({ item }) => item));
    const bar = element('div', { className: 'bar' });
    this.#timed.push(...marks);
    return { box: element('div', { className: 'side-row' }, list, bar), list, bar, marks };
  }

  /**
   * placeLabels writes each label on one line, or else on two. It does the latter also if the labels would be
   * far from their marks. If they still do not fit, the least important ones go.
   * @param {HTMLElement} list
   * @param {Mark[]} marks
   * @returns {Map<Mark, number>} for each label that is shown, where the line from its mark meets it
   */
  #placeLabels(list, marks) {
    let shown = marks;
    const fits = () => shown.reduce((sum, { item }) => sum + item.offsetWidth + labelGap, -labelGap) <= this.#width;
    const isFar = ([{ at }, x]) => Math.abs(x - this.#x(at)) > maxLeader;
    list.classList.toggle('stacked', !fits() || [...this.#spaceLabels(marks)].some(isFar));
    while (!fits()) {
      const least = shown.reduce((a, b) => b.rank >= a.rank ? b : a);
      least.item.classList.add('visually-hidden');
      shown = shown.filter((mark) => mark !== least);
    }
    return this.#spaceLabels(shown);
  }

  /**
   * @param {Mark[]} shown whose labels fit side by side
   * @returns {Map<Mark, number>} see placeLabels
   */
  #spaceLabels(shown) {
    const widths = shown.map(({ item }) => item.offsetWidth);
    const lefts = spaceOut(shown.map(({ at }, i) => this.#x(at) - widths[i] / 2), widths, this.#width);
    shown.forEach(({ item }, i) => item.style.left = `${lefts[i]}px`);
    return new Map(shown.map((mark, i) => {
      const isBelow = lefts[i] <= this.#x(mark.at) && this.#x(mark.at) <= lefts[i] + widths[i];
      return [mark, isBelow ? this.#x(mark.at) : lefts[i] + widths[i] / 2];
    }));
  }

  /**
   * @param {Side} side
   * @param {HTMLElement} bar
   * @param {string} color of the side
   * @returns {void}
   */
  #drawBar({ recording, view: { theme } }, bar, color) {
    const { offsetTop: top, offsetHeight: height } = bar;
    const spans = faultSpans(recording).filter(({ from, to }) => to > this.start && from <= this.end);
    const lasting = spans.filter(({ kind }) => !['crash', 'absence', 'link'].includes(kind)).map(({ from, to }) =>
      `M${this.#x(from)} ${top}H${this.#x(to)}v${height}H${this.#x(from)}Z`);
    this.#addPath(lasting, { fill: 'var(--warning)', opacity: 0.16 });
    this.#drawHistogram(recording.estimates?.moveTimes ?? recording.deliveries.at, bar, color);
    const changes = recording.showsDetection ? recording.detection.opinions : [];
    const byColor = Map.groupBy(changes.filter(({ state, before, isForgotten }) => state !== before && !isForgotten),
      ({ state }) => stateColor(state, theme));
    byColor.forEach((group, each) => this.#drawHistogram(group.map(({ at }) => at), bar, each));
    const begun = spans.filter(({ kind, from }) => kind !== 'absence' && from >= this.start);
    const starts = [...new Set(begun.map(({ from }) => this.#x(from)))];
    this.#addPath(starts.slice(0, maxFaultTicks).map((x) => `M${x} ${top}v${height}`), { stroke: 'var(--warning)' });
  }

  /**
   * @param {number[]} times
   * @param {HTMLElement} bar
   * @param {string} color
   * @returns {void}
   */
  #drawHistogram(times, { offsetTop, offsetHeight }, color) {
    const count = Math.ceil(this.#width / 5);
    const step = this.#width / count;
    const bins = new Array(count).fill(0);
    times.forEach((at) => bins[Math.min(count - 1, Math.floor(this.#x(at) / step))]++);
    const highest = Math.max(2, ...bins);
    const lines = bins.map((events, i) => events === 0 ? '' :
      `M${(i + 0.5) * step} ${offsetTop + offsetHeight}v${-0.9 * offsetHeight * Math.sqrt(events / highest)}`);
    this.#addPath(lines, { stroke: color, 'stroke-width': step - 1.5 });
  }

  /**
   * drawMark draws a line across the bar, which leads to the label.
   * @param {Mark} mark
   * @param {HTMLElement} bar
   * @param {number | undefined} labelX where the line meets the label, if that is shown
   * @param {string} theme
   * @returns {void}
   */
  #drawMark({ at, kind }, { offsetTop, offsetHeight }, labelX, theme) {
    const { suspect, dead } = themes[theme];
    const stroke = { fault: 'var(--warning)', repair: 'var(--good)', spread: 'var(--text)', suspect, dead }[kind];
    const leader = labelX === undefined ? '' : `v-1L${labelX} ${offsetTop - 7}`;
    const line = `M${this.#x(at)} ${offsetTop + offsetHeight}V${offsetTop}${leader}`;
    this.#timed.push({ at, item: this.#addPath([line], { stroke, 'stroke-width': 1.5 }) });
  }

  /**
   * @param {HTMLElement} axis
   * @returns {void}
   */
  #drawAxis(axis) {
    const unit = unitFor(this.sides[0].recording, this.end);
    const labelWidth = unit.name === 'rounds' ? 7.5 : 5.5; // in letters, with the gap to the next one
    const space = this.#width / (labelWidth * parseFloat(getComputedStyle(axis).fontSize));
    for (const value of ticks(this.start / unit.length, this.end / unit.length, space, unit.name === 'rounds')) {
      const [at, item] = [value * unit.length, element('span', {}, tickText(value, unit))];
      axis.append(item);
      const left = Math.max(0, this.#x(at) - item.offsetWidth / 2);
      item.style.left = `${Math.min(left, this.#width - item.offsetWidth)}px`;
      const tick = this.#addPath([`M${this.#x(at)} ${axis.offsetTop}v4`], { stroke: 'var(--border)' });
      this.#timed.push({ at, item }, { at, item: tick });
    }
  }

  /**
   * @param {string[]} parts of the path
   * @param {Record<string, string | number>} style
   * @returns {SVGPathElement}
   */
  #addPath(parts, style) {
    const path = document.createElementNS('http://www.w3.org/2000/svg', 'path');
    path.setAttribute('d', parts.join(''));
    Object.entries({ fill: 'none', ...style }).forEach(([name, value]) => path.style.setProperty(name, `${value}`));
    this.picture.append(path);
    return path;
  }
}

/**
 * spaceOut moves labels apart. Those that collide form a row, centered on where they want to be.
 * @param {number[]} wanted the left edge of each, in the order in which they must stay
 * @param {number[]} widths
 * @param {number} space which is enough for all
 * @returns {number[]} their left edges
 */
function spaceOut(wanted, widths, space) {
  /** @type {{first: number, count: number, width: number, sum: number}[]} sum is of the wanted left edges of a row */
  const rows = [];
  const leftOf = (/** @type {typeof rows[0]} */ { sum, count, width }) =>
    Math.max(0, Math.min(space + labelGap - width, sum / count));
  wanted.forEach((left, i) => {
    let row = { first: i, count: 1, width: widths[i] + labelGap, sum: left };
    while (rows.length > 0 && leftOf(rows.at(-1)) + rows.at(-1).width > leftOf(row)) {
      const { first, count, width, sum } = rows.pop();
      row = { first, count: count + row.count, width: width + row.width, sum: sum + row.sum - row.count * width };
    }
    rows.push(row);
  });
  return rows.flatMap((row) => {
    let next = leftOf(row);
    return widths.slice(row.first, row.first + row.count).map((width) => {
      next += width + labelGap;
      return next - width - labelGap;
    });
  });
}
