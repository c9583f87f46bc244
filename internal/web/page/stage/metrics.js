// @ts-check
// The table of metrics, with a column for each side.
import { element } from '../base/dom.js';
import { amount, number, setText } from '../base/words.js';
import { kinds } from '../run/recording.js';
import { observedMetrics, observedValue, writeObserved } from './observed.js';

/** @typedef {import('./side.js').Side} Side */
/** @typedef {import('../run/judged.js').JudgedRecording} Recording */

/**
 * @typedef {object} Row
 * @property {string} label
 * @property {string} [name] of the metric on the command line
 * @property {string} explanation
 * @property {(recording: Recording) => unknown} applies whether a run has the metric
 * @property {(side: Side) => string} value at the moment that the side shows
 * @property {boolean} [countsAll] it includes control packets, which real processes do not record
 * @property {boolean} [countsParts] it includes parts, of which real processes record only the last one
 */

const none = '–';
const copies = new Intl.NumberFormat('en', { maximumFractionDigits: 2 }).format;

/** @type {Record<string, Row['applies']>} */
const has = {
  messages: ({ messages }) => messages.length > 0,
  traffic: ({ messages, estimates }) => messages.length > 0 || estimates,
  controlPackets: ({ messages, judged, hasKeys, packets }) =>
    messages.length > 0 && !judged && !hasKeys && packets.kind.includes(kinds.control),
  copies: (recording) => has.controlPackets(recording) || recording.packets.part,
};

/** @type {Row[]} */
const rows = [{
  label: 'Time to 50%', applies: has.messages, value: (side) => side.half <= side.t ? side.duration(side.half) : none,
  explanation: 'When half of the nodes had received the message',
}, {
  label: 'Time to 100%', applies: has.messages, value: (side) => side.all <= side.t ? side.duration(side.all) : none,
  explanation: 'When all nodes had received the message, even if some crashed later',
}, {
  label: 'Longest path', applies: has.messages, value: longestPath,
  explanation: 'The most hops that a message took from its origin to a node',
}, {
  label: 'Packets sent', applies: has.traffic, value: ({ now }) => number(now.sent),
  countsAll: true, countsParts: true,
  explanation: 'All packets that the protocol has sent so far, without those of the membership',
}, {
  label: 'Packets per node', applies: has.traffic, countsAll: true, countsParts: true,
  value: ({ now, recording }) => (now.sent / recording.n).toFixed(2),
  explanation: 'The packets sent, divided by the number of nodes',
}, {
  label: 'Message copies', applies: has.copies, value: ({ now }) => copies(now.copies), countsParts: true,
  explanation: 'The packets that carry a message. A part counts as 1/k of a copy if k parts rebuild the message',
}, {
  label: 'Duplicates', applies: has.messages, value: ({ now }) => copies(now.duplicates), countsParts: true,
  explanation: 'Copies that arrived at a node that already had the message. Each part that does not help to rebuild ' +
    'the message counts as a fraction of a copy',
}];

export class MetricsTable {
  /** @type {{row: Row, side: Side, cell: HTMLElement}[]} those that have a value */
  #cells = [];
  /** @type {HTMLElement} */
  #remark;
  /** @type {Side[]} */
  #sides = [];

  /** @param {HTMLTableElement} table with a head and a body */
  constructor(table) {
    this.table = table;
    this.#remark = element('p', { id: 'remark', className: 'hint' });
    table.after(this.#remark);
  }

  /**
   * show makes the columns for some sides, and hides the rows that apply to none of them.
   * @param {Side[]} sides
   * @returns {void}
   */
  show(sides) {
    const heads = sides.map(({ data: { title } }) =>
      element('th', { className: 'side', scope: 'col', title }, element('span', {}, ...withBreaks(title))));
    this.table.tHead.replaceChildren(element('tr', {}, element('td'), ...heads));
    this.#cells = [];
    this.#sides = sides;

    const [ofMoment, found, observed] = [rows, findingRows(sides), observedRows(sides)]
      .map((group) => group.map((row) => this.#makeRow(row)));
    if (found.length === 0) {
      this.table.tBodies[0].replaceChildren(...ofMoment, ...observed);
      return;
    }

    const isCut = sides.some(({ data }) => data.is_cut);
    const ofRun = [...found, ...observed];
    this.table.tBodies[0].replaceChildren(
      this.#heading(isCut ? 'The recorded part of the run' : 'The whole run', ofRun), ...ofRun,
      this.#heading('Until now', ofMoment), ...ofMoment);
  }

  /**
   * @param {Row} row
   * @returns {HTMLTableRowElement} it is hidden if it applies to no side
   */
  #makeRow(row) {
    const sides = this.#sides;
    const cells = sides.map((side) => ({ row, side, cell: element('td', {}, none) }));
    const applies = (/** @type {{side: Side}} */ { side }) => row.applies(/** @type {Recording} */ (side.recording));
    const isShown = cells.some(applies);

    const hasControls = sides.some(({ recording }) => has.controlPackets(/** @type {Recording} */ (recording)));
    const isUnknown = (/** @type {{side: Side}} */ { side: { data } }) =>
      data.is_real && (row.countsAll && hasControls || row.countsParts && data.deliveries.routes);
    const known = cells.filter((cell) => !isUnknown(cell));
    this.#cells.push(...known.filter((cell) => applies(cell) || isShown && hasValueAnyway(cell)));

    const head = element('th', { scope: 'row', title: row.explanation }, row.label);
    if (row.name) {
      head.append(' ', element('code', {}, ...withBreaks(row.name)));
    }
    return element('tr', { hidden: !isShown }, head, ...cells.map(({ cell }) => cell));
  }

  /**
   * @param {string} text
   * @param {HTMLTableRowElement[]} group the rows that follow
   * @returns {HTMLTableRowElement}
   */
  #heading(text, group) {
    const cell = element('td', { colSpan: 1 + this.#sides.length }, text);
    return element('tr', { className: 'heading', hidden: group.every(({ hidden }) => hidden) }, cell);
  }

  /** @returns {void} */
  draw() {
    this.#cells.forEach(({ row, side, cell }) => setText(cell, row.value(side)));
    setText(this.#remark, remarkOn(this.#sides));
  }
}

/**
 * @param {string} text such as "mode=pushpull"
 * @returns {(string | HTMLElement)[]} its pieces, between which a line may break
 */
function withBreaks(text) {
  return text.split(/(?<=[=_/])/).flatMap((piece, i) => i === 0 ? [piece] : [element('wbr'), piece]);
}

/**
 * @param {Side[]} sides
 * @returns {Row[]} a row for each metric in the table that gossip simulate prints for some side
 */
function findingRows(sides) {
  const shown = sides.filter(({ recording }) => recording.showsFindings);
  const all = shown.flatMap(({ recording }) => recording.findings.metrics ?? []);
  return [...Map.groupBy(all, ({ name }) => name)].map(([name, [{ label, doc }]]) => ({
    label, name, explanation: doc, applies: () => true,
    value: (side) => {
      const { value = null, text, unit } = side.recording.findings.metrics?.find((each) => each.name === name) ?? {};
      return value === null ? none : text ?? writeObserved(value, unit, side);
    },
  }));
}

/**
 * @param {Side[]} sides
 * @returns {Row[]} a row for each metric of the user's observers
 */
function observedRows(sides) {
  return observedMetrics(sides).map(({ name, label, doc, unit }) => ({
    label: `${label} at the end`, explanation: `${doc} (${name})`, applies: () => true,
    value: (side) => {
      const value = observedValue(side, name);
      return value === null ? none : writeObserved(value, unit, side);
    },
  }));
}

/**
 * @param {Side[]} sides
 * @returns {string} what the table leaves unsaid at the moment that the sides show
 */
function remarkOn(sides) {
  const recordings = sides.map(({ recording }) => /** @type {Recording} */ (recording));
  const end = Math.max(...recordings.map((recording) => recording.end));
  const totals = recordings.map(({ packets }) => packets.kind.length);
  const goesOn = sides.some(({ t, now, data }, i) => t >= end && now.sent < totals[i] && !data.is_cut && !data.judged);
  if (!goesOn || !recordings.every(has.messages)) {
    return '';
  }
  return 'Nothing new arrives after this, but nodes go on sending. ' +
    `The whole run has ${totals.map(number).join(' and ')} packets; "All details" plays them all.`;
}

/**
 * @param {{row: Row, side: Side}} cell of a row that only the other side needs
 * @returns {boolean}
 */
function hasValueAnyway({ row, side: { recording } }) {
  return row.applies === has.copies && recording.messages.length > 0;
}

/**
 * @param {Side} side
 * @returns {string} the highest hop count, which is unknown if a sender is
 */
function longestPath({ now, t, recording }) {
  if (t < (/** @type {Recording} */ (recording).firstUnknown ?? Infinity)) {
    return amount(now.hops, 'hop');
  }
  return now.hops > 0 ? `at least ${amount(now.hops, 'hop')}` : 'unknown';
}
