// @ts-check
// Numbers, amounts and the names of nodes as text.

const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc]/; // the blocks of Hebrew, Arabic and related scripts
const firstStrongIsolate = '\u2068';
const popIsolate = '\u2069';

/**
 * setText leaves the page alone if nothing changed, since this happens at each frame.
 * @param {Node} element
 * @param {string} text
 * @returns {void}
 */
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

export const number = new Intl.NumberFormat('en').format;

const threeDigits = new Intl.NumberFormat('en', { maximumSignificantDigits: 3, useGrouping: false }).format;

/**
 * @param {number} value
 * @returns {string} with three digits, or with all digits before the point if there are up to six
 */
export function shortNumber(value) {
  const size = Math.abs(value);
  if (size >= 1e6 || size > 0 && size < 1e-4) {
    return value.toExponential(1).replace('e+', 'e');
  }
  return size >= 1000 ? value.toFixed(0) : threeDigits(value);
}

/**
 * @param {number} count
 * @param {string} thing a noun in the singular
 * @returns {string} such as "1 hop" or "1,200 packets"
 */
export function amount(count, thing) {
  return `${number(count)} ${thing}${count === 1 ? '' : 's'}`;
}

/**
 * @param {number} count
 * @param {number} total
 * @returns {string} rounded, but 0% only for none and 100% only for all
 */
export function percent(count, total) {
  const rounded = Math.round(100 * count / Math.max(1, total));
  if (count > 0 && rounded === 0) {
    return '<1%';
  }
  return `${count < total ? Math.min(99, rounded) : rounded}%`;
}

/**
 * isolate prepares a user's text for its place in an English one. If it is written from right to left, it gets the
 * invisible marks that keep its punctuation on the correct side. A text with an element of its own needs none; see
 * unicode-bidi in style.css.
 * @param {string} text in "key = value", the key does not decide the direction of the value
 * @returns {string}
 */
export function isolate(text) {
  if (!rightToLeft.test(text)) {
    return text;
  }

  const [key] = text.match(/^\S+ = /) ?? [''];
  return `${key}${firstStrongIsolate}${text.slice(key.length)}${popIsolate}`;
}

/**
 * @param {string} text of a user
 * @param {number} limit in characters
 * @returns {string} ready to be a part of another text, see isolate
 */
export function shorten(text, limit) {
  const characters = [...text];
  return isolate(characters.length > limit ? `${characters.slice(0, limit - 1).join('')}…` : text);
}

/**
 * The server writes for the command line. withFlagHelp says where the page has a flag that a text advises.
 * @param {string} text
 * @returns {string}
 */
export function withFlagHelp(text) {
  const advises = /(?:[;,] |\b(?:add|with|use) )--[a-z]/.test(text) && !text.includes('gossip ');
  return advises ? `${text.replace(/\.$/, '')}. Here, flags are in Experiment, under "All settings".` : text;
}

/**
 * nodeText returns the ID of a node, with its name if it has one: 3 (Berlin).
 * @param {{ids: (number | string)[], names?: string[]}} recording
 * @param {number} node an index
 * @returns {string}
 */
export function nodeText({ ids, names }, node) {
  return names?.[node] ? `${ids[node]} (${isolate(names[node])})` : String(ids[node]);
}
