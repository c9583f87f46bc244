// @ts-check
// "Luck or law?": repeats the runs of the page with the seeds 1 to 100, and shows how their results vary.
import { ask } from '../base/backend.js';
import { element, find } from '../base/dom.js';
import { bandChart, histograms, variedMetrics } from './luck_charts.js';
import { runsOf } from './settings.js';

/** @typedef {import('../app.js').Page} Page */
/** @typedef {import('../run/findings.js').FinalMetric} FinalMetric */

/**
 * Outcome is that of measure.go, with its seed.
 * @typedef {{seed: string, table: FinalMetric[], times: number[], coverage: number[]}} Outcome
 */

const seeds = 100;
const redrawEvery = 10; // runs

export class Luck {
  /** @type {Outcome[][]} by side, ascending by seed */
  #outcomes = [];
  /** @type {Outcome[]} of the runs in the picture */
  #shown = [];
  #experiment = ''; // the settings of these, without the seed
  /** @type {AbortController | undefined} while the runs are made */
  #running;
  /** @type {import('../stage/charts.js').Chart | undefined} */
  #chart;
  #button = element('button', { id: 'run-seeds', onclick: () => this.#running ? this.#stop() : this.#run() });
  #band = element('div');
  #metric = element('select', { id: 'luck-metric', ariaLabel: 'Result to plot', onchange: () => this.#draw() });
  #histograms = element('div');
  #results = element('div', { id: 'luck-results' }, this.#band, this.#metric, this.#histograms);
  #isMetricChosen = false;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.box = element('section', { id: 'luck', hidden: true },
      element('div', { className: 'buttons' }, element('h2', {}, 'Luck or law?'), this.#button), this.#results);
    this.#metric.addEventListener('input', () => this.#isMetricChosen = true);
    find('selection').after(this.box);
    page.onrestyle = () => this.#update();
  }

  /**
   * update keeps the results if only the seed has changed.
   * @returns {Promise<void>}
   */
  async #update() {
    const { sides, settings } = this.page;
    this.box.hidden = sides.length === 0 || sides.some(({ data }) => data.is_real);
    const runs = runsOf(settings).map(({ flags }) => [...flags].filter(([name]) => name !== 'seed').sort());
    if (JSON.stringify(runs) !== this.#experiment) {
      this.#experiment = JSON.stringify(runs);
      [this.#outcomes, this.#shown] = [[], []];
      this.#stop();
    } else if (this.#outcomes.length > 0) {
      const shown = await this.#measure(settings);
      if (settings === this.page.settings) {
        this.#shown = shown;
        this.#draw();
      }
    }
  }

  /**
   * @param {URLSearchParams} settings
   * @param {AbortSignal} [signal]
   * @param {number} [seed] by default those of the sides
   * @returns {Promise<Outcome[]>} one for each side
   */
  #measure(settings, signal, seed) {
    return Promise.all(runsOf(settings).map(async ({ flags }) => {
      flags.set('seed', String(seed ?? flags.get('seed')));
      return { ...await ask('/measure', flags, signal), seed: flags.get('seed') };
    }));
  }

  /** @returns {Promise<void>} */
  async #run() {
    const { signal } = this.#running = new AbortController();
    const { settings } = this.page;
    try {
      this.#button.textContent = 'Stop';
      this.#shown = await this.#measure(settings, signal);
      this.#outcomes = this.#shown.map(() => []);
      for (let seed = 1; seed <= seeds; seed++) {
        (await this.#measure(settings, signal, seed)).forEach((outcome, i) => this.#outcomes[i].push(outcome));
        this.#button.textContent = `Stop after ${seed} of ${seeds}`;
        if (seed % redrawEvery === 0) {
          this.#draw();
        }
        if (seed === redrawEvery || seed === seeds) {
          this.box.scrollIntoView({ block: 'nearest' });
        }
      }
    } catch (error) {
      if (!signal.aborted) {
        this.page.fail(error);
      }
    }
    if (!signal.aborted) {
      this.#stop();
    }
  }

  /** @returns {void} */
  #stop() {
    this.#running?.abort();
    this.#running = undefined;
    this.#button.textContent = `Run ${seeds} seeds`;
    this.#draw();
  }

  /** @returns {void} */
  #draw() {
    const { sides } = this.page;
    this.#chart?.remove();
    this.#chart = undefined;
    this.#results.hidden = !(this.#outcomes[0]?.length > 0);
    this.#button.hidden = this.#outcomes[0]?.length === seeds;
    if (this.#results.hidden) {
      return;
    }
    const series = sides.map((side, i) => ({ side, outcomes: this.#outcomes[i], shown: this.#shown[i] }));
    this.#chart = bandChart(this.#band, series, this.page.seek);
    const metrics = variedMetrics(series);
    const chosen = this.#isMetricChosen && metrics.find(({ name }) => name === this.#metric.value) || metrics[0];
    this.#metric.replaceChildren(...metrics.map(({ name, label }) => new Option(label, name)));
    this.#metric.value = chosen?.name;
    this.#metric.hidden = !chosen; // the settings may name only metrics that no run has
    this.#histograms.replaceChildren(...chosen ? histograms(series, chosen, (seed) => this.#play(seed)) : []);
  }

  /**
   * @param {string} seed
   * @returns {Promise<boolean>}
   */
  #play(seed) {
    const { page } = this;
    const settings = new URLSearchParams(page.settings);
    settings.set('seed', seed);
    find('stage').scrollIntoView({ block: 'nearest' });
    return page.load(settings, 0, { play: true, titles: page.titles });
  }
}
