// @ts-check
// The caption of a side: a large figure and what it counts, and the text alternative of the picture.
import { element } from '../base/dom.js';
import { amount, number, percent, setText, shortNumber } from '../base/words.js';
import { marksSpreaders } from '../picture/nodes.js';
import { describeMesh } from '../picture/overlay.js';
import { partitionAt } from '../picture/partitions.js';
import { memberHeadline } from './headline.js';

/** @typedef {import('./side.js').Side} Side */

const restMs = 200; // the text alternative follows when the time has stood still for so long
const playingMs = 2000; // and so often during the playback
const help = 'Press N to select the next node, and shift N for the previous one. Plus and minus zoom, and 0 resets ' +
  'the zoom.';

let made = 0; // captions, for the IDs of their elements

export class Caption {
  title = element('span', { className: 'title' });
  figure = element('strong', { className: 'coverage' });
  count = element('span', { className: 'count' });
  predicate = element('span', { className: 'predicate' });
  outcome = element('span', { className: 'outcome' });
  box = element('figcaption', {}, this.title, this.figure, this.count, this.predicate, this.outcome);
  alternative = element('span', { className: 'alternative', id: `picture-${++made}`, hidden: true });
  #timer = 0;
  #describedAt = -Infinity;

  /**
   * @param {Side} side
   * @param {HTMLCanvasElement} canvas
   */
  constructor(side, canvas) {
    const { title, judged, ids } = side.data;
    this.side = side;
    this.title.textContent = title;
    if (judged) {
      const { length } = judged.missing;
      this.outcome.textContent = length === 0 ? 'no final read lacks it'
        : `missing at ${number(length)} of ${amount(ids.length, 'node')} at the end`;
      this.box.classList.toggle('failed', length > 0);
    }
    canvas.setAttribute('aria-labelledby', this.alternative.id);
    canvas.setAttribute('aria-description', help);
  }

  /**
   * @param {number} t
   * @returns {void}
   */
  draw(t) {
    const headline = this.side.prompt ?? memberHeadline(this.side, t);
    const describe = this.side.recording.estimates ? accuracy : coverage;
    const [figure, count, predicate] = headline ? [headline.figure, headline.text, ''] : describe(this.side, t);
    if (this.side.data.is_cut) {
      const isAtCut = t >= this.side.recording.end;
      setText(this.outcome, isAtCut ? 'The run goes on, but is too large to show.' : '\u00a0');
      this.box.classList.add('failed');
    } else if (!this.side.data.judged) {
      const { view } = this.side;
      const outcome = describeEnd(this.side, t) || describeMesh(view, t) || describeSpreaders(view, t);
      const blank = mayEndEarly(this.side) ? '\u00a0' : ''; // keeps the line, so that the network does not move
      setText(this.outcome, outcome || blank);
    }
    setText(this.figure, figure);
    setText(this.count, count);
    setText(this.predicate, predicate && ` ${predicate}`);
    clearTimeout(this.#timer);
    if (performance.now() - this.#describedAt > playingMs) {
      this.#describe(t);
    } else {
      const isPlaying = () => document.documentElement.matches('.playing'); // frames may be slow
      this.#timer = setTimeout(() => isPlaying() || this.#describe(t), restMs);
    }
  }

  /**
   * @param {number} t
   * @returns {void}
   */
  #describe(t) {
    const { side, side: { recording } } = this;
    this.#describedAt = performance.now();
    const crashed = recording.crashed(t).length;
    const sides = partitionAt(recording, t).now?.sides;
    const sizes = sides && [...Map.groupBy(sides, Number).values()].map(({ length }) => number(length));
    setText(this.alternative, [
      `${this.title.textContent}. Network: ${side.about}.`,
      `At ${side.time(t)}: ${this.count.textContent}${this.predicate.textContent}.`,
      crashed > 0 && `${amount(crashed, 'node')} crashed.`,
      sizes && `A partition divides it into sides of ${new Intl.ListFormat('en').format(sizes)} nodes.`,
    ].filter(Boolean).join(' '));
  }
}

/**
 * @param {Side} side
 * @param {number} t
 * @returns {string[]} the percentage, what it counts, and what is true of these
 */
function coverage({ recording, now, data: { judged } }, t) {
  const { messages, finals, audience, topic, hasKeys } = recording;
  if (messages.length === 0) {
    return ['', 'no messages', ''];
  }
  const isSum = finals.length > 1;
  const live = recording.down(t).length > 0 ? 'live ' : '';
  const noun = `${recording.removed.length > 0 ? 'reporting ' : live}${audience.noun}`;
  const total = isSum ? `${number(now.wanted)} deliveries` : amount(now.wanted, noun);
  const verb = now.has === 1 ? 'has' : 'have';
  const value = messages.length > 1 ? 'final value' : 'value';
  const predicate = isSum ? `of ${amount(finals.length, hasKeys ? 'value' : 'message')}`
    : `${verb} the ${hasKeys || judged ? value : 'message'}`;
  const changed = audience.changedAt(t).filter((node) => audience.counts(node)).length;
  return [
    percent(now.has, now.wanted),
    `${number(now.has)} of ${total}${topic ? ` (topic ${topic})` : ''}`,
    changed > 0 ? `${predicate}, ${amount(changed, 'node')} with a changed text` : predicate,
  ];
}

/**
 * @param {Side} side of an aggregation
 * @param {number} t
 * @returns {string[]} the largest error of an estimate, the range of the estimates, and the true value
 */
function accuracy({ recording: { estimates } }, t) {
  const values = estimates.honestAt(t);
  const truth = estimates.truthAt(t);
  const predicate = `The true value is ${shortNumber(truth)}`;
  if (values.length === 0) {
    return ['', 'No node has an estimate', predicate];
  }

  const [lowest, highest] = [Math.min(...values), Math.max(...values)];
  const error = Math.max(truth - lowest, highest - truth);
  const isNegligible = error < 1e-3 * (estimates.highest - estimates.lowest);
  const [low, high] = [lowest, highest].map(shortNumber);
  const same = values.length === 1 ? `One estimate: ${low}` : `All estimates: ${low}`;
  return [
    `±${isNegligible ? 0 : shortNumber(Number(error.toPrecision(2)))}`,
    low === high ? same : `Estimates: ${low} to ${high}`,
    predicate,
  ];
}

/**
 * @param {import('../picture/view.js').View} view
 * @param {number} t
 * @returns {string} how many nodes are spreading a message; "" if the protocol or the picture does not tell
 */
function describeSpreaders(view, t) {
  const { states, runEnd } = view.recording;
  if (!marksSpreaders(view)) {
    return '';
  }
  const count = states.spreadingAt(t);
  if (count > 0 && t > runEnd) { // nothing is known of a later time
    return `The run has ended, with ${number(count)} still spreading`;
  }
  return count === 0 ? 'No node is spreading' : `${amount(count, 'node')} ${count === 1 ? 'is' : 'are'} spreading`;
}

/**
 * @param {Side} side
 * @returns {boolean} whether the other side can outlast its run while its nodes would still be active
 */
function mayEndEarly({ recording }) {
  return Boolean(recording.estimates ?? recording.members) && document.documentElement.matches('.two');
}

/**
 * @param {Side} side
 * @param {number} t
 * @returns {string} that the picture has stopped at the end of the run; "" until then
 */
function describeEnd(side, t) {
  const { runEnd, round } = side.recording;
  const hasEnded = t > runEnd && mayEndEarly(side);
  return hasEnded ? `This run ended ${round ? 'in' : 'at'} ${side.time(runEnd)}` : '';
}
