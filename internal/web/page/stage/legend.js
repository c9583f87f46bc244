// @ts-check
// The legend below the picture: what the colors of nodes mean, and the marks that the runs have.
import { unitFor } from '../base/axis.js';
import { maxHues, messageColor, outlineOf, themes } from '../base/colors.js';
import { element, find } from '../base/dom.js';
import { shorten, withFlagHelp } from '../base/words.js';
import { packetLegend } from '../picture/entries.js';
import { memberLegend } from '../picture/probes.js';

/** @typedef {import('./side.js').Side} Side */

/**
 * Entry is one item of the legend.
 * @typedef {object} Entry
 * @property {keyof typeof shapes} shape
 * @property {string} color
 * @property {string} label
 */

const maxLabel = 32; // characters of a message
const maxNamed = 5; // nodes in a note
const maxNote = 135; // characters; a longer note is among the results, where it takes no space from the picture

// The SVG of each shape, from -8 to 8 in both directions. By default it is an outline.
const shapes = {
  dot: '<circle r="4" fill="currentColor"/>',
  'small-dot': '<circle r="2" fill="currentColor"/>',
  'hollow-dot': '<circle r="4"/>',
  'small-square': '<path d="M-2 -2h4v4h-4z" fill="currentColor"/>',
  disc: '<circle r="6.5" fill="currentColor"/>',
  'thick-ring': '<circle r="5.8" stroke-width="3"/>',
  ring: '<circle r="6.5"/>',
  'dashed-ring': '<circle r="6.5" stroke-dasharray="2.8 2.3"/>',
  arc: '<path d="M0 -6.5A6.5 6.5 0 1 1 -6.5 0" stroke-width="2"/>',
  line: '<path d="M-8 0H8" stroke-width="3"/>',
  'thin-line': '<path d="M-8 0H8" stroke-width="1"/>',
  'dashed-line': '<path d="M-8 0H8" stroke-dasharray="4 2"/>',
  'dotted-line': '<path d="M-8 0H8" stroke-dasharray="1.5 2"/>',
  arrow: '<path d="M-7 0H6M2 -4L6 0L2 4"/>',
  cross: '<path d="M-4 -4L4 4M4 -4L-4 4" stroke-width="2"/>',
  square: '<path d="M-5.5 -5.5h11v11h-11z"/>',
  diamond: '<path d="M0 -6.5L6.5 0L0 6.5L-6.5 0z"/>',
  'solid-diamond': '<path d="M0 -4.5L4.5 0L0 4.5L-4.5 0z" fill="currentColor"/>',
  'small-diamond': '<path d="M0 -2.5L2.5 0L0 2.5L-2.5 0z" fill="currentColor"/>',
  triangle: '<path d="M0 -6L6.5 5.5H-6.5z"/>',
  bars: '<path d="M-2.5 -5V5M2.5 -5V5" stroke-width="2.5"/>',
};

/**
 * @param {import('../app.js').Page} page
 * @returns {void}
 */
export function showLegend({ sides, theme }) {
  const recordings = sides.map((side) => side.recording);
  const entries = [...nodeEntries(sides, theme), ...packetLegend(recordings, theme),
    ...memberLegend(recordings, theme), ...sides.flatMap((side) => judgedEntries(side, theme))];
  const distinct = [...new Map(entries.map((entry) => [entry.label, entry])).values()];
  const keys = [timeScale(sides, theme), messageList(sides, theme), distinct.length > 0 && list(distinct)];
  find('legend').replaceChildren(...keys.filter(Boolean));
  find('notes').replaceChildren();
  for (const text of notes(sides)) {
    find(text.length > maxNote ? 'notes' : 'legend').append(element('p', { className: 'note' }, text));
  }
}

/**
 * @param {Side[]} sides
 * @param {string} theme
 * @returns {HTMLElement | undefined} the color scale, if a side colors its nodes by time
 */
function timeScale(sides, theme) {
  const timed = sides.filter(({ recording: { messages } }) => messages.length === 1 && !messages[0].color);
  if (timed.length === 0) {
    return undefined;
  }
  const [{ view: { late }, data: { round } }] = timed;
  const { ramp } = themes[theme];
  const bands = ramp.map((color, i) => `<path d="M${16 * i} 1h16v10h-16z" fill="${color}"
    stroke="${outlineOf(color, theme)}"/>`);
  const isExceeded = timed.some(({ recording: { deliveries, messages } }) =>
    deliveries.at.at(-1) - messages[0].at > late);
  const { name: unit, length } = unitFor({ round }, late);
  const end = Number((late / length).toPrecision(3));
  const last = `${isExceeded ? '≥ ' : ''}${end} ${unit === 'rounds' && end === 1 ? 'round' : unit}`;
  const scale = svg(`-1 0 ${16 * ramp.length + 2} 12`, bands.join(''));
  // late is 1 µs if only the origin gets the message, and then no time has a color of its own.
  const parts = late > 1 ? [element('span', {}, `0 ${unit}`), scale, element('span', {}, last)]
    : [icon({ shape: 'dot', color: ramp[0], label: '' }), element('span', {}, `0 ${unit}`)];
  return element('p', { className: 'scale' }, element('b', {}, 'Delivery time'), ...parts);
}

/**
 * @param {Side[]} sides
 * @param {string} theme
 * @returns {HTMLElement | undefined} the color of each message, if a side has several
 */
function messageList(sides, theme) {
  const several = sides.map((side) => side.recording)
    .filter(({ messages }) => messages.length > 1 || messages[0]?.color);
  if (several.length === 0) {
    return undefined;
  }
  const count = Math.max(...several.map(({ messages }) => messages.length));
  const entries = Array.from({ length: Math.min(count, maxHues) }, (_, i) => {
    const texts = new Set(several.flatMap(({ messages }) => messages[i] ? [shorten(messages[i].text, maxLabel)] : []));
    const label = [...texts].join(' / ') + (i + maxHues < count ? ', …' : '');
    const color = several[0].messages[i]?.color?.[theme] ?? messageColor(i, theme);
    return /** @type {Entry} */ ({ shape: 'dot', color, label });
  });
  const title = several[0].hasKeys ? 'Values' : 'Messages';
  const heading = count > maxHues ? `${title} (the colors repeat)` : title;
  return element('div', {}, element('b', {}, heading), list(entries, 'values'));
}

/**
 * @param {Side[]} sides
 * @param {string} theme
 * @returns {Entry[]}
 */
function nodeEntries(sides, theme) {
  const { waitingOutline, fault, ramp } = themes[theme];
  /** @type {Entry[]} */
  const entries = [];
  if (sides.some(({ recording }) => recording.messages.length > 0)) {
    entries.push({ shape: 'hollow-dot', color: waitingOutline, label: 'not reached' });
  }
  if (sides.some(({ recording: { states, finals } }) => states?.hasSpreaders && finals.length === 1)) {
    entries.push({ shape: 'disc', color: ramp[3], label: 'spreading it' },
      { shape: 'thick-ring', color: ramp[3], label: 'has it, but has stopped' });
  }
  if (sides.some(({ recording }) => recording.crashes.size > 0)) {
    entries.push({ shape: 'cross', color: fault, label: 'crashed' });
  }
  return entries;
}

/**
 * @param {Side} side
 * @param {string} theme
 * @returns {Entry[]} the marks of marks.js that the run has
 */
function judgedEntries({ data: { judged } }, theme) {
  const { lost, missing, unknown, paused } = themes[theme];
  /** @type {[boolean, Entry][]} */
  const marks = !judged ? [] : [
    [judged.drops.length > 0, { shape: 'cross', color: lost, label: 'lost packet' }],
    [judged.missing.length > 0, { shape: 'ring', color: missing, label: 'lacks the value at the end' }],
    [judged.sources.some((source) => source.unknown),
      { shape: 'dashed-ring', color: unknown, label: 'sender unknown' }],
    [judged.faults.some((fault) => fault.paused.length > 0), { shape: 'bars', color: paused, label: 'paused' }],
  ];
  return marks.filter(([isUsed]) => isUsed).map(([, entry]) => entry);
}

/**
 * @param {Side[]} sides
 * @returns {string[]} what to know about the runs; a note on only one of two sides begins with its title
 */
function notes(sides) {
  const texts = sides.map(({ data }) => withFlagHelp(data.note ?? ''));
  const ofRuns = new Set(texts).size === 1 ? texts.slice(0, 1).map((text) => text && `Note: ${text}`)
    : texts.map((text, i) => text && `Note on ${sides[i].data.title}: ${text}`);
  return [...ofRuns, ...new Set(sides.map(mapNote))].filter(Boolean);
}

/**
 * @param {Side} side
 * @returns {string} what the places of the nodes mean, or where a map of the Earth differs from the coordinates
 */
function mapNote({ places, data: { coordinates, names, ids, messages } }) {
  if (places.shape === 'rings' && messages) {
    return 'Nodes are drawn from the center outward, in the order in which they get the message.';
  }
  if (!places.projection) {
    return '';
  }
  const unplaced = [...coordinates.keys()].filter((node) => !coordinates[node]);
  const which = unplaced.length > maxNamed ? `${unplaced.length} nodes`
    : new Intl.ListFormat('en').format(unplaced.map((node) => names?.[node] || `node ${ids[node]}`));
  const beside = unplaced.length > 0 ? `No coordinates for ${which}: drawn beside neighbors. ` : '';
  return `${beside}Overlapping nodes are moved apart. Coastlines: Natural Earth.`;
}

/**
 * @param {Entry[]} entries
 * @param {string} [className]
 * @returns {HTMLElement}
 */
function list(entries, className = 'marks') {
  return element('ul', { className }, ...entries.map((entry) => element('li', {}, icon(entry), entry.label)));
}

/**
 * @param {Entry} entry
 * @returns {SVGSVGElement}
 */
function icon({ shape, color }) {
  const made = svg('-8 -8 16 16', `<g fill="none" stroke="currentColor" stroke-width="1.5">${shapes[shape]}</g>`);
  made.setAttribute('color', color);
  return made;
}

/**
 * @param {string} viewBox
 * @param {string} markup without any text from users or from the server
 * @returns {SVGSVGElement} a decorative image
 */
function svg(viewBox, markup) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  made.setAttribute('viewBox', viewBox);
  made.ariaHidden = 'true';
  made.innerHTML = markup;
  return made;
}
