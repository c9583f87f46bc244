// @ts-check
// The timeline that gossip simulate --plot draws: a row for each member that was suspected, dead or really down.
import { ticks, tickText, unitFor } from '../base/axis.js';
import { themes } from '../base/colors.js';
import { element } from '../base/dom.js';
import { nodeText } from '../base/words.js';
import { Readout } from './readout.js';

/** @typedef {import('./side.js').Side} Side */
/** @typedef {import('../run/findings.js').Interval} Interval */
/** @typedef {import('../run/findings.js').Timeline} Timeline */
/** @typedef {{start: number, end: number}} Range */

const gradeClasses = ['', 'down', 'suspected', 'dead-for-few', 'dead-for-pool']; // by render.Grade
const maxTicks = { usual: 4, inRounds: 2.5 };
const maxRead = 5; // members whose state is shown under the pointer
const nearEnd = 90; // percent of the axis; a centered label would be cut off from there on

export class TimelineChart {
  /** @type {Side} */
  #side;
  /** @type {Range} */
  #range;
  /** @type {Readout} */
  #readout;

  /**
   * @param {HTMLElement} box to which the chart is added
   * @param {Side} side whose recording has a timeline
   * @param {object} options
   * @param {Range} options.range of the playback
   * @param {boolean} options.isOfTwo whether the chart must name its side
   * @param {(t: number) => void} [options.onseek] gets the time that the user clicks
   */
  constructor(box, side, { range, isOfTwo, onseek }) {
    this.#side = side;
    this.#range = range;
    const { title, remark = '', legend, faults = [], rows = [] } = side.recording.findings.timeline;

    this.#readout = new Readout((position) => this.#read(position), onseek);
    const lanes = element('div', { className: 'lanes' },
      ...faults.map((fault) => this.#faultLane(fault)),
      ...rows.map((row) => this.#memberLane(row)),
      this.#readout.area);
    const key = element('ul', { className: 'key' },
      ...legend.map(({ grade, name }) =>
        element('li', {}, element('span', { className: `sample ${gradeClasses[grade]}` }, name))));

    this.box = element('div', { className: 'chart timeline', role: 'img', ariaLabel: this.#describe() },
      element('h2', {}, title),
      ...isOfTwo ? [element('p', { className: 'title' }, side.data.title)] : [],
      ...rows.length > 0 ? [key, lanes, this.#axis()] : [],
      element('p', { className: 'hint' }, remark),
      this.#readout.box);

    const { suspect, dead } = themes[side.view.theme];
    this.box.style.setProperty('--color', side.color);
    this.box.style.setProperty('--suspect', suspect);
    this.box.style.setProperty('--dead', dead);
    this.box.style.setProperty('--digits', `${String(side.recording.ids[rows.at(-1)?.node] ?? '').length}`);
    box.append(this.box);
  }

  /** @returns {void} */
  remove() {
    this.#readout.remove();
    this.box.remove();
  }

  /**
   * @param {number} position a fraction of the time axis
   * @returns {import('./readout.js').Reading} the members that have a bar there, the worst states first
   */
  #read(position) {
    const { recording } = this.#side;
    const { legend, rows = [] } = recording.findings.timeline;
    const t = this.#range.start + position * (this.#range.end - this.#range.start);
    const states = rows.flatMap(({ node, bars }) =>
      bars.filter(({ from, to }) => from <= t && t <= to).map(({ grade }) => ({ node, grade })));

    const worst = states.toSorted((a, b) => b.grade - a.grade).slice(0, maxRead).map(({ node, grade }) => ({
      sample: element('span', { className: `sample ${gradeClasses[grade]}` }, `Node ${nodeText(recording, node)}`),
      value: legend.find((entry) => entry.grade === grade).name,
    }));
    return { t, time: this.#side.time(t), rows: worst, dots: [] };
  }

  /** @returns {string} the text alternative, which has the worst state of each member */
  #describe() {
    const { recording } = this.#side;
    const { title, remark = '', legend, rows = [] } = recording.findings.timeline;
    const members = rows.map(({ node, bars }) => {
      const worst = bars.reduce((most, { grade }) => Math.max(most, grade), 0);
      const { name } = legend.find(({ grade }) => grade === worst);
      return `Node ${nodeText(recording, node)}: ${name}.`;
    });
    return [`${title}.`, ...members, remark].join(' ').trim();
  }

  /**
   * @param {Timeline['faults'][0]} fault
   * @returns {HTMLElement}
   */
  #faultLane({ label, intervals }) {
    const bars = intervals.map((interval) => this.#bar(interval, ''));
    return element('div', { className: 'fault' },
      element('span', {}, label),
      element('div', { className: 'bars' }, ...bars));
  }

  /**
   * @param {Timeline['rows'][0]} row
   * @returns {HTMLElement}
   */
  #memberLane({ node, bars }) {
    const { recording } = this.#side;
    const drawn = bars.map((bar) => this.#bar(bar, gradeClasses[bar.grade]));
    return element('div', { className: 'member' },
      element('span', { title: `Node ${nodeText(recording, node)}` }, `${recording.ids[node]}`),
      element('div', { className: 'bars' }, ...drawn));
  }

  /**
   * @param {Interval} interval
   * @param {string} className
   * @returns {HTMLElement}
   */
  #bar({ from, to }, className) {
    const bar = element('i', { className });
    bar.style.left = `${this.#percent(from)}%`;
    bar.style.width = `${this.#percent(to) - this.#percent(from)}%`;
    return bar;
  }

  /** @returns {HTMLElement} */
  #axis() {
    const { start, end } = this.#range;
    const unit = unitFor(this.#side.recording, end);
    const isInRounds = unit.name === 'rounds';
    const most = isInRounds ? maxTicks.inRounds : maxTicks.usual;
    const values = ticks(start / unit.length, end / unit.length, most, isInRounds);
    const labels = values.map((value) => {
      const position = this.#percent(value * unit.length);
      const label = element('span', { className: position > nearEnd ? 'at-end' : '' }, tickText(value, unit));
      label.style.left = `${position}%`;
      return label;
    });
    return element('div', { className: 'axis' }, ...labels);
  }

  /**
   * @param {number} t
   * @returns {number} its position on the time axis
   */
  #percent(t) {
    const { start, end } = this.#range;
    return 100 * Math.min(1, Math.max(0, (t - start) / (end - start)));
  }
}
