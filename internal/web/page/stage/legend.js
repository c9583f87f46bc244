// @ts-check
// The legend below the picture: what the colors of nodes mean, and the marks that the runs have.
import { unitFor } from '../base/axis.js';
import { maxHues, messageColor, outlineOf, themes } from '../base/colors.js';
import { element, find } from '../base/dom.js';
import { shorten, shortNumber, withFlagHelp } from '../base/words.js';
import { packetLegend } from '../picture/entries.js';
import { polygons } from '../picture/glyphs.js';
import { glowOpacity, marksSpreaders } from '../picture/nodes.js';
import { hasGroups } from '../picture/partitions.js';
import { memberLegend } from '../picture/probes.js';
import { isComplete, isDense } from '../picture/selection.js';

/** @typedef {import('./side.js').Side} Side */

/**
 * Entry is one item of the legend.
 * @typedef {object} Entry
 * @property {keyof typeof shapes | keyof typeof polygons} shape
 * @property {string} color
 * @property {string} label
 */

const maxLabel = 32; // characters of a message
const maxNamed = 5; // nodes in a note

// The SVG of each shape that is no polygon of a packet, from -8 to 8 in both directions. By default it is an outline.
const shapes = {
  dot: '<circle r="4" fill="currentColor"/>',
  'small-dot': '<circle r="2" fill="currentColor"/>',
  'hollow-dot': '<circle r="4"/>',
  'small-square': '<path d="M-2 -2h4v4h-4z" fill="currentColor"/>',
  disc: '<circle r="6.5" fill="currentColor"/>',
  glow: `<circle r="6" stroke-width="4" opacity="${glowOpacity}"/>`,
  'slashed-ring': '<circle r="4.5"/><path d="M-3.2 3.2L3.2 -3.2"/>',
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
  triangle: '<path d="M0 -6L6.5 5.5H-6.5z"/>',
  bars: '<path d="M-2.5 -5V5M2.5 -5V5" stroke-width="2.5"/>',
};

/**
 * @param {import('../app.js').Page} page
 * @returns {void}
 */
export function showLegend({ sides, theme }) {
  const recordings = sides.map((side) => side.recording);
  const entries = distinct([...nodeEntries(sides, theme), ...packetLegend(sides.map((side) => side.view)),
    ...memberLegend(recordings, theme), ...sides.flatMap((side) => judgedEntries(side, theme))]);
  const keys = [
    timeScale(sides, theme), ...estimateScales(sides, theme), messageList(sides, theme),
    entries.length > 0 && list(entries), list([], 'at-node'),
  ];
  const notes = sides.map((side) => placesNote(side) || linksNote(side));
  find('legend').replaceChildren(...keys.filter(Boolean), ...paragraphs(notes));

  const hasMap = sides.some(({ places }) => places.projection);
  const mapNote = hasMap ? 'Overlapping nodes are moved apart. Coastlines: Natural Earth.' : '';
  find('notes').replaceChildren(...paragraphs([...runNotes(sides), mapNote]));
}

/**
 * showLegendOfNode adds the marks that only the selected node has. They float above the legend, so that selecting a
 * node does not move the picture.
 * @param {import('../app.js').Page} page
 * @returns {void}
 */
export function showLegendOfNode({ sides, chosen }) {
  const views = sides.map((side) => side.view);
  const known = new Set([...find('legend').querySelectorAll('.marks li')].map((item) => item.textContent));
  const entries = chosen < 0 || views.length === 0 ? [] : distinct(packetLegend(views, chosen));
  const added = entries.filter(({ label }) => !known.has(label));
  find('legend').querySelector('.at-node')?.replaceWith(list(added, 'at-node'));
}

/**
 * @param {Entry[]} entries
 * @returns {Entry[]} one for each label
 */
function distinct(entries) {
  return [...new Map(entries.map((entry) => [entry.label, entry])).values()];
}

/**
 * @param {string[]} notes
 * @returns {HTMLElement[]} one for each different note that is not empty
 */
function paragraphs(notes) {
  return [...new Set(notes)].filter(Boolean).map((text) => element('p', { className: 'note' }, text));
}

/**
 * @param {string[]} colors
 * @param {string} theme
 * @returns {SVGSVGElement}
 */
function colorBands(colors, theme) {
  const bands = colors.map((color, i) => `<path d="M${16 * i} 1h16v10h-16z" fill="${color}"
    stroke="${outlineOf(color, theme)}"/>`);
  return svg(`-1 0 ${16 * colors.length + 2} 12`, bands.join(''));
}

/**
 * @param {Side[]} sides
 * @param {string} theme
 * @returns {HTMLElement[]} the color scale of the estimates, and the color of the true value
 */
function estimateScales(sides, theme) {
  const all = sides.flatMap(({ recording }) => recording.estimates ?? []);
  if (all.length === 0) {
    return [];
  }

  const ranges = all.map(({ lowest, highest, isExceeded }) =>
    [shortNumber(lowest), `${isExceeded ? '≥ ' : ''}${shortNumber(highest)}`]);
  const [low, high] = new Set(ranges.map(String)).size === 1 ? ranges[0] : ['too low', 'too high'];
  const { deviations } = themes[theme];
  return [
    element('p', { className: 'scale' }, element('b', {}, 'Estimate'),
      element('span', {}, low), colorBands(deviations, theme), element('span', {}, high)),
    list([{ shape: 'disc', color: deviations[deviations.length >> 1], label: 'near the true value' }]),
  ];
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
  const isExceeded = timed.some(({ recording: { deliveries, messages } }) =>
    deliveries.at.at(-1) - messages[0].at > late);
  const { name: unit, length } = unitFor({ round }, late);
  const end = Number((late / length).toPrecision(3));
  const last = `${isExceeded ? '≥ ' : ''}${end} ${unit === 'rounds' && end === 1 ? 'round' : unit}`;
  // late is 1 µs if only the origin gets the message, and then no time has a color of its own.
  const parts = late > 1 ? [element('span', {}, `0 ${unit}`), colorBands(ramp, theme), element('span', {}, last)]
    : [icon({ shape: 'dot', color: ramp[0], label: '' }), element('span', {}, `0 ${unit}`)];
  const title = timed[0].recording.isCatchUp ? 'Time in the catch-up' : 'Delivery time';
  return element('p', { className: 'scale of-time' }, element('b', {}, title), ...parts);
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
  const { waitingOutline, fault, glow, paused } = themes[theme];
  /** @type {Entry[]} */
  const entries = [];
  if (sides.some(({ recording }) => recording.messages.length > 0)) {
    entries.push({ shape: 'hollow-dot', color: waitingOutline, label: 'not reached' });
  }
  if (sides.some(({ recording }) => recording.estimates?.honestAt(0).length < recording.audience.size)) {
    entries.push({ shape: 'hollow-dot', color: waitingOutline, label: 'no estimate' });
  }
  if (sides.some(({ view }) => marksSpreaders(view))) {
    entries.push({ shape: 'glow', color: glow, label: 'still spreading' });
  }
  if (sides.some(({ recording }) => recording.crashes.size > 0)) {
    entries.push({ shape: 'cross', color: fault, label: 'crashed' });
  }
  if (sides.some(({ recording }) => recording.pauses.length > 0)) {
    entries.push({ shape: 'bars', color: paused, label: 'paused' });
  }

  const fates = new Set(sides.flatMap(({ recording }) => recording.fates));
  if (fates.size > 0) {
    const label = `${new Intl.ListFormat('en', { type: 'disjunction' }).format(fates)} since`;
    entries.push({ shape: 'dashed-ring', color: waitingOutline, label });
  }
  return entries;
}

/**
 * @param {Side} side
 * @param {string} theme
 * @returns {Entry[]} the marks of marks.js that the run has
 */
function judgedEntries({ data: { judged } }, theme) {
  const { lost, missing, unknown } = themes[theme];
  /** @type {[boolean, Entry][]} */
  const marks = !judged ? [] : [
    [judged.drops.length > 0, { shape: 'slashed-ring', color: lost, label: 'lost packet' }],
    [judged.missing.length > 0, { shape: 'ring', color: missing, label: 'lacks the value at the end' }],
    [judged.sources.some((source) => source.unknown),
      { shape: 'dashed-ring', color: unknown, label: 'sender unknown' }],
  ];
  return marks.filter(([isUsed]) => isUsed).map(([, entry]) => entry);
}

/**
 * @param {Side[]} sides
 * @returns {string[]} what to know about the runs; a note on only one of two sides begins with its title
 */
function runNotes(sides) {
  const lists = sides.map(({ data }) => data.note?.split('\n') ?? []);
  const firstWithFlag = lists.flat().find((text) => withFlagHelp(text) !== text); // only this one gets the help
  return lists.flatMap((texts, i) => texts.map((text) => {
    const isShared = lists.every((list) => list.includes(text));
    const label = isShared ? 'Note' : `Note on ${sides[i].data.title}`;
    return `${label}: ${text === firstWithFlag ? withFlagHelp(text) : text}`;
  }));
}

/**
 * @param {Side} side
 * @returns {string} what the places of the nodes mean, or which nodes on a map of the Earth have no coordinates
 */
function placesNote({ places, recording, data: { coordinates, names, ids } }) {
  if (places.shape === 'rings' && recording.messages.length > 0) {
    return 'Nodes are drawn from the center outward, in the order in which they get the message.';
  }

  const unplaced = places.projection ? [...coordinates.keys()].filter((node) => !coordinates[node]) : [];
  const which = unplaced.length > maxNamed ? `${unplaced.length} nodes`
    : new Intl.ListFormat('en').format(unplaced.map((node) => names?.[node] || `node ${ids[node]}`));
  return unplaced.length > 0 ? `No coordinates for ${which}: drawn beside neighbors.` : '';
}

/**
 * @param {Side} side
 * @returns {string} what the picture does not show of the links
 */
function linksNote({ places, recording, view }) {
  if (hasGroups(view)) {
    return 'Each node is a peer of all nodes outside of its shaded group.';
  }
  if (isComplete(recording)) {
    return 'Each node is a peer of all others. These links are not drawn.';
  }
  const lacksLinks = !view.marks.has('links') && (isDense(recording) || places.world);
  return lacksLinks ? 'Select a node to see all its links and packets.' : '';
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
  const markup = shape in polygons
    ? `<polygon points="${polygons[shape].flat()}" transform="scale(3.4)" fill="currentColor" stroke="none"/>`
    : shapes[shape];
  const made = svg('-8 -8 16 16', `<g fill="none" stroke="currentColor" stroke-width="1.5">${markup}</g>`);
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
