// @ts-check
// Colors for the values of the shared state. A value that names a color, such as "green", gets that color, and
// no other value gets a similar one.
import { maxHues, messageColor } from './colors.js';

/** @typedef {{dark: string, light: string}} Color as #rrggbb, for each theme */

/**
 * @typedef {object} Message
 * @property {string} text
 * @property {number} origin a node; -1 if it is unknown
 * @property {number} at
 * @property {string} [key] it is a value of this key, and its text is "KEY = VALUE"
 * @property {Color} [color] replaces the color by index or by time
 */

const lightness = { dark: [0.64, 0.95], light: [0.3, 0.6] }; // in OKLCH, for a contrast of 3:1
const minDistance = 90; // in RGB, between colors that are told apart
const maxKnown = 1000;

/**
 * colorValues returns the messages, with a color for each one that is a value.
 * @param {Message[]} messages
 * @param {Map<string, Color>} [known] by text: earlier colors, which are kept where possible; it is updated
 * @returns {Message[]}
 */
export function colorValues(messages, known = new Map()) {
  const colors = messages.map(namedColor);
  const named = colors.filter((color) => color);
  const isFree = (/** @type {Color} */ color) => named.every((other) => distance(color, other) >= minDistance) &&
    colors.every((other) => other?.dark !== color.dark);
  const hues = Array.from({ length: maxHues }, (_, i) => shadesOf(messageColor(i)));
  messages.forEach(({ text }, i) => colors[i] ??= [known.get(text)].find((color) => color && isFree(color)));
  messages.forEach((_, i) => colors[i] ??= hues.find(isFree) ?? hues[i % maxHues]);
  if (known.size > maxKnown) {
    known.clear();
  }
  messages.forEach(({ text }, i) => known.set(text, colors[i]));
  return messages.map((message, i) => message.key ? { ...message, color: colors[i] } : message);
}

/**
 * withNamedColors colors the values of a recording only if one of them names a color, and none has a color yet.
 * @param {Message[]} messages
 * @returns {Message[]}
 */
export function withNamedColors(messages) {
  return messages.some(namedColor) && !messages.some(({ color }) => color) ? colorValues(messages) : messages;
}

/**
 * @param {Message} message
 * @returns {Color | undefined} the CSS color that the message names, if it is a value
 */
function namedColor({ key, text }) {
  const name = key && text.match(/ = ([a-z][a-z ]*)$/i)?.[1].replaceAll(' ', '');
  return name && !/^(transparent|currentcolor)$/i.test(name) && CSS.supports('color', `rgb(from ${name} r g b)`)
    ? shadesOf(name) : undefined;
}

/**
 * @param {string} color in CSS
 * @returns {Color} the color, made lighter or darker where it would have too little contrast
 */
function shadesOf(color) {
  const context = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
  const [dark, light] = [lightness.dark, lightness.light].map(([min, max]) => {
    context.fillStyle = `oklch(from ${color} clamp(${min}, l, ${max}) min(c, 0.2) h)`;
    context.fillRect(0, 0, 1, 1);
    const channels = [...context.getImageData(0, 0, 1, 1).data.slice(0, 3)];
    return `#${channels.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
  });
  return { dark, light };
}

/**
 * @param {Color} a
 * @param {Color} b
 * @returns {number}
 */
function distance(a, b) {
  return Math.hypot(...[1, 3, 5].map((i) =>
    parseInt(a.dark.slice(i, i + 2), 16) - parseInt(b.dark.slice(i, i + 2), 16)));
}
