// @ts-check
// The charts of a running network: its traffic under load, and the estimates of a network that computes.
import { element, find } from '../base/dom.js';
import { number } from '../base/words.js';
import { Chart, cssColor } from '../stage/charts.js';

/**
 * Load is load of network_state.go: what all nodes have counted until a moment.
 * @typedef {{at: number, deliveries: number, duplicates: number, bytes: number, slowest_ms: number}} Load
 */

const maxLoads = 60; // reports in the charts
const maxSpans = 600; // points in the chart of estimates
const seconds = { length: 1, name: 's' };

const loadLines = {
  'Copies received per second': ['deliveries', 'duplicates'],
  'Time to the last delivery (ms)': ['slowest'],
  'Traffic (kB/s)': ['kilobytes'],
};
const lineUnits = { deliveries: 'per second', slowest: 'ms', kilobytes: 'kB/s' }; // by the first line of a chart
const estimateLines = ['lowest', 'highest'];

export class LoadCharts {
  /** @type {Load[]} */
  #loads = [];
  #isBusy = false;
  #drawnAt = 0; // Unix ms

  constructor() {
    this.box = element('section', { id: 'live', hidden: true });
    find('charts').before(this.box);
    this.charts = Object.entries(loadLines).map(([title, names]) => newChart(this.box, title, names));
  }

  /**
   * add draws the charts while more messages come than anybody sends by hand. Afterwards they keep that load.
   * @param {Load} load
   * @param {number} nodes
   * @returns {boolean} whether the network is under load
   */
  add(load, nodes) {
    if (load.at - this.#loads.at(-1)?.at < 500) {
      return this.#isBusy; // a rate over so short a time is mostly noise
    }
    const wasBusy = this.#isBusy;
    this.#loads = [...this.#loads, load].slice(wasBusy ? -maxLoads : -4);
    const points = this.#loads.slice(1).map((now, i) => pointOf(this.#loads[i], now));
    this.#isBusy = points.slice(-3).filter(({ deliveries }) => deliveries > 2 * nodes).length > 1;
    if (this.#isBusy || wasBusy) {
      this.box.hidden = false;
      this.#drawnAt = load.at;
      const times = points.map(({ at }) => (at - points[0].at) / 1000);
      Object.values(loadLines).forEach((names, i) =>
        this.charts[i].set(times, ...names.map((name) => points.map((point) => point[name]))));
    }
    return this.#isBusy;
  }

  /**
   * hideIfOld makes space for the charts of a message, unless that may be among the last ones of the load.
   * @returns {void}
   */
  hideIfOld() {
    this.box.hidden ||= this.#loads.at(-1)?.at - this.#drawnAt > 3000;
  }

  /** @returns {void} */
  recolor() {
    Object.values(loadLines).forEach((names, i) => this.charts[i].recolor(linesOf(names)));
  }

  /** @returns {void} */
  clear() {
    this.#loads = [];
    this.#isBusy = false;
    this.box.hidden = true;
  }
}

export class EstimateChart {
  /** @type {number[][]} seconds, lowest, highest */
  #spans = [];
  /** @type {Chart | undefined} */
  #chart;

  constructor() {
    this.box = element('section', { id: 'estimates' });
    find('selection').after(this.box);
  }

  /**
   * add draws the lowest and the highest estimate or test error. Estimates begin anew after a rest.
   * @param {string} computes
   * @param {number} low
   * @param {number} high
   * @returns {void}
   */
  add(computes, low, high) {
    const learns = computes === 'model';
    if (!this.#chart) {
      const about = learns ? 'The fraction of the test rows that a node’s model gets wrong.'
        : 'Each node has its own estimate. They agree when the two lines meet.';
      const place = element('div', { id: 'estimate-chart' });
      this.box.append(element('h2', {}, learns ? 'Test error' : `Estimates of the ${computes}`),
        element('p', { id: 'span' }), element('p', { className: 'hint' }, about), place);
      this.#chart = newChart(place, 'Lowest and highest', estimateLines);
    }
    const [now, last] = [performance.now() / 1000, this.#spans.at(-1)];
    if (!learns && now - last?.[0] > 2) {
      this.#spans = [[now - 0.1, last[1], last[2]]];
    } else if (now - last?.[0] > 0.2) { // the server reports only changes
      this.#spans.push([now - 0.1, last[1], last[2]]);
    }
    const spans = this.#spans = [...this.#spans.slice(-maxSpans), [now, low, high]];
    this.#chart.set(spans.map(([t]) => t - spans[0][0]), spans.map((span) => span[1]), spans.map((span) => span[2]));
    find('span').textContent = [low, high].map((x) => learns ? x.toFixed(4) : x.toPrecision(6)).join(' to ');
  }

  /** @returns {void} */
  recolor() {
    this.#chart?.recolor(linesOf(estimateLines));
  }

  /** @returns {void} */
  clear() {
    this.#chart?.remove();
    this.#chart = undefined;
    this.#spans = [];
    this.box.replaceChildren();
  }
}

/**
 * @param {Load} before
 * @param {Load} now
 * @returns {Record<string, number>} the value of each line between two reports
 */
function pointOf(before, now) {
  const rate = (/** @type {keyof Load} */ name) => Math.max(0, now[name] - before[name]) * 1000 / (now.at - before.at);
  return {
    at: now.at, deliveries: rate('deliveries'), duplicates: rate('duplicates'), kilobytes: rate('bytes') / 1000,
    slowest: now.slowest_ms,
  };
}

/**
 * @param {HTMLElement} box
 * @param {string} title
 * @param {string[]} names of the lines
 * @returns {Chart}
 */
function newChart(box, title, names) {
  const formatWithUnit = (/** @type {number} */ value) => `${number(value)} ${lineUnits[names[0]] ?? ''}`.trim();
  const options = { lines: linesOf(names), format: number, formatWithUnit, unit: seconds };
  return new Chart(box, title, /** @type {ConstructorParameters<typeof Chart>[2]} */ (options));
}

/**
 * @param {string[]} names
 * @returns {{name: string, color: string}[]}
 */
function linesOf(names) {
  return names.map((name, i) => ({ name, color: cssColor(i === 0 ? '--left' : '--right') }));
}
