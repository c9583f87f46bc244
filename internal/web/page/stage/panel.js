// The figures beside the picture: the verdict on an incident, a table, a timeline and curves.
import { unitFor } from '../base/axis.js';
import { maxHues, messageColor, themes } from '../base/colors.js';
import { element } from '../base/dom.js';
import { amount, number } from '../base/words.js';
import { marksSpreaders } from '../picture/nodes.js';
import { phiColors } from '../picture/opinions.js';
import { Chart } from './charts.js';
import { curveCharts } from './curves.js';
import { showMetrics } from './metrics.js';
import { TimelineChart } from './timeline.js';
import { markFuture } from './track.js';

/** @typedef {import('./side.js').Side} Side */
/** @typedef {import('./charts.js').Line & {value: (t: number) => number | null}} Curve */

const points = 240; // of each curve

export class Figures {
  /** @type {(Chart | TimelineChart)[]} */
  charts = [];
  hasTraffic = true; // there is a chart of the packets in flight
  /** @type {Chart | undefined} it follows the chosen node */
  #phiChart;
  #phiNode = -1;
  #range = { start: 0, end: 1 };
  #verdict = element('section', { id: 'pool-verdict', className: 'card', ariaLabel: 'Verdict', hidden: true });

  /**
   * @param {HTMLElement} table with a head and a body
   * @param {HTMLElement} box for the charts
   * @param {(t: number) => void} [seek] moves the playback to a time in µs
   */
  constructor(table, box, seek) {
    this.table = table;
    this.box = box;
    this.seek = seek;
    box.parentElement.prepend(this.#verdict);
  }

  /**
   * show draws the curves of a whole run.
   * @param {Side[]} sides
   * @param {{start: number, end: number}} range of the playback
   * @returns {void}
   */
  show(sides, { start, end }) {
    this.#range = { start, end };
    this.#showVerdicts(sides);
    showMetrics(this.table, sides);
    [...this.charts, this.#phiChart].forEach((old) => old?.remove());
    [this.#phiChart, this.#phiNode] = [undefined, -1];
    this.charts = [...this.#timelines(sides), ...this.#messageCharts(sides), ...this.#curveCharts(sides)];
  }

  /**
   * draw shows the moment that the sides show.
   * @param {Side[]} sides
   * @returns {void}
   */
  draw(sides) {
    markFuture(sides[0].t);
    const node = phiSubject(sides);
    if (node !== this.#phiNode) {
      this.#phiChart?.remove();
      [this.#phiChart, this.#phiNode] = [node < 0 ? undefined : this.#drawPhi(sides, node), node];
    }
  }

  /**
   * showVerdicts shows the sentences that gossip simulate prints below its table.
   * @param {Side[]} sides
   * @returns {void}
   */
  #showVerdicts(sides) {
    const paragraphs = sides.map(({ recording: { findings: { verdict = [] } } }) => {
      const [first = '', ...others] = verdict;
      return element('p', { className: 'side', hidden: !first }, element('b', {}, first), ' ', others.join(' '));
    });
    this.#verdict.replaceChildren(...paragraphs);
    this.#verdict.hidden = paragraphs.every(({ hidden }) => hidden);
  }

  /**
   * @param {Side[]} sides
   * @returns {Chart[]}
   */
  #messageCharts(sides) {
    const spreading = sides.filter(({ recording }) => recording.messages.length > 0);
    if (spreading.length === 0 || this.#range.end <= 1) { // then no time passes
      return [];
    }
    // Detection takes so much longer that the curves of the messages would be vertical lines.
    const last = Math.max(...spreading.map(({ recording }) => 1.2 * recording.spreadEnd));
    const end = sides.some(({ recording }) => recording.detection?.lead) && last < this.#range.end / 4 ? last
      : this.#range.end;
    const percent = (value) => `${value}%`;
    const charts = [this.#chart(sides, 'Coverage', coverage(spreading), { range: [0, 100], format: percent }, end)];
    const { judged, packets } = sides[0].recording;
    if (this.hasTraffic && (!judged || packets.kind.length > 0)) {
      const flying = spreading.map((side) => lineOf(side, (t) => inFlight(side.recording, t)));
      charts.push(this.#chart(sides, 'Packets in flight', flying, counting('packet'), end));
    }
    return charts;
  }

  /**
   * @param {Side[]} sides
   * @returns {Chart[]} those of the metrics that the simulator has measured over time
   */
  #curveCharts(sides) {
    // Estimates go on converging long after that can be seen.
    const lastMove = Math.max(...sides.map(({ recording }) => recording.estimates ? recording.lastChange : Infinity));
    const estimatesEnd = Math.min(this.#range.end, 1.05 * lastMove || Infinity);
    return curveCharts(sides).map(({ title, lines, options }) =>
      this.#chart(sides, title, lines, options, options.range ? estimatesEnd : this.#range.end));
  }

  /**
   * @param {Side[]} sides
   * @returns {TimelineChart[]} one for each side that has a timeline, if some side has something to show in it
   */
  #timelines(sides) {
    const timed = sides.filter(({ recording }) => recording.findings.timeline);
    const isWorthShowing = timed.some(({ recording }) => recording.showsFindings);
    const options = { range: this.#range, isOfTwo: sides.length > 1, onseek: this.seek };
    return isWorthShowing ? timed.map((side) => new TimelineChart(this.box, side, options)) : [];
  }

  /**
   * @param {Side[]} sides
   * @param {number} node
   * @returns {Chart} the phi that the other nodes have for the node
   */
  #drawPhi(sides, node) {
    const accruing = sides.filter(({ recording }) => recording.detection?.phi.has(node));
    const lines = accruing.flatMap((side) => ['highest', 'lowest'].map((which) => ({
      ...styleOf(sides, side, which, phiColors[side.view.theme]), isDashed: which === 'lowest',
      value: (t) => t <= side.recording.runEnd ? side.recording.detection.phiAt(node, which, t) : null,
    })));
    const thresholds = [...new Set(accruing.map(({ recording }) => recording.members.phi.threshold))];
    const limits = thresholds.map((value) => ({ value, label: `Threshold ${value}` }));
    const title = `Phi of node ${accruing[0].recording.ids[node]} at the other nodes`;
    const range = [0, 1.4 * Math.max(...thresholds)];
    const chart = this.#chart(sides, title, lines, { format: number, range, limits, isTall: true });
    this.box.prepend(chart.box);
    return chart;
  }

  /**
   * @param {number} end
   * @returns {number[]} the times at which a curve has its points
   */
  #times(end) {
    const { start } = this.#range;
    return Array.from({ length: points + 1 }, (_, i) => start + (end - start) * i / points);
  }

  /**
   * @param {Side[]} sides
   * @param {string} title
   * @param {Curve[]} lines
   * @param {Partial<import('./charts.js').ChartOptions>} options
   * @param {number} [end] of its time axis
   * @returns {Chart}
   */
  #chart(sides, title, lines, options, end = this.#range.end) {
    const times = this.#times(end);
    const unit = unitFor(sides[0].recording, end);
    const chart = new Chart(this.box, title, { lines, unit, onseek: this.seek, ...options });
    chart.set(times, ...lines.map((line) => times.map(line.value)));
    chart.box.style.setProperty('--zoom', (this.#range.end - times[0]) / (end - times[0]));
    return chart;
  }
}

/**
 * @param {Side[]} sides
 * @returns {number} the node whose phi to show: the chosen one, or else the lead or a failed one, or else any; or -1
 */
function phiSubject(sides) {
  const detections = sides.map(({ recording }) => recording.detection).filter((each) => each?.phi.size > 0);
  const failing = detections.map(({ lead, recording }) =>
    lead?.node ?? recording.crashes.keys().next().value ?? recording.pauses[0]?.nodes[0]);
  const candidates = [sides[0].view.chosen, ...failing, ...detections.map(({ phi }) => phi.keys().next().value)];
  return candidates.find((node) => detections.some(({ phi }) => phi.has(node))) ?? -1;
}

/**
 * @param {Side[]} sides
 * @param {Side} side
 * @param {string} name of one of the side's lines in a chart
 * @param {string} color for that line if there is no other side
 * @returns {{name: string, color: string}}
 */
function styleOf(sides, side, name, color) {
  return sides.length > 1 ? { name: `${name} (${side.data.title})`, color: side.color } : { name, color };
}

/**
 * @param {import('../run/recording.js').Recording} recording
 * @param {number} t
 * @returns {number} the packets in flight; in a run with rounds, those that arrive at the end of the round
 */
function inFlight(recording, t) {
  const { round } = recording;
  return recording.flying(round ? (Math.floor(t / round) + 0.5) * round : t);
}

/**
 * @param {string} thing a noun in the singular
 * @returns {Partial<import('./charts.js').ChartOptions>} those of a chart that counts such things
 */
function counting(thing) {
  return { format: number, formatWithUnit: (count) => amount(count, thing), isCount: true };
}

function lineOf(side, value) {
  return { name: side.data.title, color: side.color, value };
}

// coverage has a line for each side, or for each message of a single side.
function coverage(sides) {
  const [{ recording, spread, view }] = sides;
  if (sides.length > 1 || recording.messages.length === 1) {
    const lines = sides.map((side) => lineOf(side, (t) => 100 * side.spread.at(t).coverage));
    const color = themes[view.theme].name;
    const spreading = (t) => 100 * recording.states.spreadingAt(t) / recording.n;
    return sides.length > 1 || !marksSpreaders(view) ? lines
      : [{ ...lines[0], name: 'have it' }, { name: 'are spreading it', color, value: spreading }];
  }
  return recording.messages.slice(0, maxHues).map(({ text, color }, i) => (
    { name: text, color: color?.[view.theme] ?? messageColor(i), value: (t) => 100 * spread.coverageOf(i, t) }
  ));
}
