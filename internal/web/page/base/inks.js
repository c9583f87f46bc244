// @ts-check
// The colors of links, packets and Byzantine nodes. Lines and marks have a contrast of at least 3:1 to the
// background. A Byzantine node has its "fill" while it holds a message, and else its "tint".

const dark = {
  eager: '#7088ab',
  lazy: '#5d6f88',
  selected: '#e6edf3',
  first: '#ffffff',
  duplicate: '#ff8f5a',
  lost: '#ff4d6d',
  announcement: '#4fd8ff',
  request: '#c9a2ff',
  control: '#b4c2d4',
  drop: '#e0566c',
  dropTint: '#24121a',
  dropFill: '#6e1f2f',
  dropLine: '#a84254',
  corrupt: '#ff5cf0',
  corruptTint: '#231026',
  corruptFill: '#86217d',
  lie: '#ffb020',
  lieTint: '#241b0e',
  lieFill: '#7d4f00',
};

/** @type {typeof dark} */
const light = {
  eager: '#546d92',
  lazy: '#8491a3',
  selected: '#111827',
  first: '#111827',
  duplicate: '#d9480f',
  lost: '#d6002f',
  announcement: '#0277b5',
  request: '#7c22ce',
  control: '#55637a',
  drop: '#c4163a',
  dropTint: '#fff5f6',
  dropFill: '#f7b9c3',
  dropLine: '#dc6a7e',
  corrupt: '#b000a8',
  corruptTint: '#fff4fe',
  corruptFill: '#f2b5ee',
  lie: '#a84c06',
  lieTint: '#fff8ed',
  lieFill: '#fad199',
};

/** @typedef {keyof typeof dark} Ink */

/** @type {Record<string, Record<Ink, string>>} by theme */
export const inks = { dark, light };
