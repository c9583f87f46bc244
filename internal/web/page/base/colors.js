// Colors of the picture. A ramp says when a node got a message: early is light, late is dark, also in gray
// and for the color-blind. Hues tell several messages apart.

const colors = { // dark and light
  background: ['#0a0e14', '#ffffff'],
  link: ['#8fb0d8', '#3b4a60'],
  tint: ['#87b0f5', '#5c82b4'], // of the land on a map, and of a side of a partition; see tintOpacity
  area: ['#141b26', '#f2f5f9'], // the background with that tint
  waiting: ['#151d29', '#f6f8fb'],
  waitingOutline: ['#5f6e85', '#7f8c9e'],
  waitingText: ['#97a6ba', '#566274'],
  name: ['#e6edf3', '#111827'],
  first: ['#ffffff', '#111827'],
  cursor: ['#ffd84d', '#2447c5'], // the present, in a sequence diagram
  fault: ['#ff7a59', '#c2410c'],
  lost: ['#ff4d6d', '#d6002f'],
  missing: ['#ff4d6d', '#d6002f'],
  unknown: ['#e6edf3', '#111827'],
  paused: ['#ff7a59', '#c2410c'],
  lane: ['#4a586b', '#b4bdc9'], // of a node in a sequence diagram
  glow: ['#ffb347', '#ffa51f'], // around the nodes that are spreading a message
  pointer: ['#ff6ad5', '#d6249f'], // around the nodes that the text of a lesson points at
  suspect: ['#ff8ad8', '#c0268f'],
  dead: ['#e8684a', '#c2410c'],
  ramp: [
    ['#fff3a8', '#ffdf5d', '#c9dd55', '#7fd06f', '#3fbf8f', '#2aa7ab', '#3b8bc0', '#5b70c8', '#7a4fb5'],
    ['#ffcc1f', '#d4b816', '#97b02a', '#4fa04e', '#1c8f6e', '#127a80', '#1a628f', '#2f4a93', '#4a2a78'],
  ],
  // From estimates far below the true value to those far above it. The middle is the lightest, also in gray.
  deviations: [
    ['#4468e8', '#4a8af0', '#5fb0f0', '#86d2e6', '#b5efc4', '#f3e08a', '#f7b657', '#f28540', '#e5503a'],
    ['#2447c5', '#3a74dd', '#5aa5e8', '#86d0e3', '#a9e8b8', '#f5dc7a', '#f5ab45', '#e8742c', '#c93a1e'],
  ],
  // The hues of Okabe and Ito, as in gossip plot, and darker on white. The first ones differ most, also for the
  // color-blind.
  hues: [
    ['#e69f00', '#1a80c4', '#009e73', '#8fd0f5', '#d55e00', '#cc79a7', '#f0e442', '#8f8f8f'],
    ['#c47a00', '#005a9c', '#00916a', '#3592cc', '#a83800', '#c2609a', '#7d7600', '#4d4d4d'],
  ],
};
const pick = (i) => Object.fromEntries(Object.entries(colors).map(([name, both]) => [name, both[i]]));

export const themes = { dark: pick(0), light: pick(1) };

export const maxHues = colors.hues[0].length;

export const tintOpacity = { fill: 0.08, outline: 0.3 };

const minContrast = 3; // of graphics, by WCAG 2.2, 1.4.11

/**
 * @param {number} message
 * @param {string} [theme] by default that of the page
 * @returns {string}
 */
export function messageColor(message, theme = document.documentElement.matches('.light') ? 'light' : 'dark') {
  return themes[theme].hues[message % maxHues];
}

/**
 * @param {string} color as #rrggbb
 * @returns {string} black or white, whichever is easier to read on the color
 */
export function textOn(color) {
  return contrast(color, '#000000') > contrast(color, '#ffffff') ? '#000000' : '#ffffff';
}

/**
 * @param {string} color as #rrggbb
 * @param {string} theme
 * @returns {string} the color if it has enough contrast in the picture, or else the nearest shade that has
 */
export function outlineOf(color, theme) {
  const { area } = themes[theme];
  const extreme = channels(textOn(area))[0];
  let shade = color;
  while (contrast(shade, area) < minContrast) {
    const mixed = channels(shade).map((value) => Math.round(0.95 * value + 0.05 * extreme));
    shade = `#${mixed.map((value) => value.toString(16).padStart(2, '0')).join('')}`;
  }
  return shade;
}

/**
 * @param {string} a a color as #rrggbb
 * @param {string} b another one
 * @returns {number} their contrast ratio as WCAG defines it, from 1 to 21
 */
function contrast(a, b) {
  const [first, second] = [a, b].map((color) => {
    const [red, green, blue] = channels(color).map((value) => value / 255)
      .map((value) => value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
  });
  return Math.max(first / second, second / first);
}

/**
 * @param {string} color as #rrggbb
 * @returns {number[]} red, green and blue, from 0 to 255
 */
function channels(color) {
  return [1, 3, 5].map((i) => parseInt(color.slice(i, i + 2), 16));
}
