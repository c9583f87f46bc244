// @ts-check
// SVG files: the picture with its captions and its legend, laid out as on the page, and the sequence diagrams.
import { themes } from '../base/colors.js';
import { find } from '../base/dom.js';

/** @typedef {{x: number, y: number}} Origin the point of the window that is the upper left corner of the file */

const margin = 20;
const lineHeight = 18; // of the lines below the legend
const serializer = new XMLSerializer();
const round = (/** @type {number} */ number) => Math.round(number * 10) / 10;

/**
 * @param {import('./side.js').Side[]} sides
 * @param {number} t
 * @returns {string}
 */
export function pictureToSVG(sides, t) {
  const stage = find('stage').getBoundingClientRect();
  const legend = find('legend');
  const key = legend.getBoundingClientRect();
  const { color: dim, fontFamily } = getComputedStyle(legend);
  const parts = sides.flatMap(({ view, box, caption, color }) => {
    const { x, y } = box.getBoundingClientRect();
    const network = view.toSVG(t).replace('<svg ', `<svg x="${round(x - stage.x)}" y="${round(y - stage.y)}" `);
    const mark = sides.length > 1 ? [markToSVG(caption, color, stage)] : [];
    return [network, ...mark, ...textsToSVG(caption, stage)];
  });
  const below = { x: key.x - margin, y: key.y - stage.height - 6 };
  parts.push(...textsToSVG(legend, below), ...iconsToSVG(legend, below));

  const context = document.createElement('canvas').getContext('2d');
  context.font = `13px ${fontFamily}`;
  const fits = (line) => context.measureText(line).width <= stage.width - 2 * margin;
  let y = Math.ceil(key.bottom - below.y);
  for (const line of sourceOf(sides).flatMap((text) => wrap(text, fits))) {
    parts.push(`<text x="${margin}" y="${y += lineHeight}" font-size="13" fill="${dim}">${escape(line)}</text>`);
  }
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${round(stage.width)} ${y + margin / 2}"` +
      ` font-family="${fontFamily.replaceAll('"', "'")}">`,
    `<rect width="100%" height="100%" fill="${themes[sides[0].view.theme].background}"/>`,
    ...parts, '</svg>\n',
  ].join('\n');
}

/**
 * @param {import('./side.js').Side[]} sides
 * @returns {string} their diagrams beside each other, each below its title
 */
export function diagramsToSVG(sides) {
  const { background, name } = themes[sides[0].view.theme];
  const diagrams = sides.map((side) => side.diagram.toSVG());
  const [{ width }] = diagrams;
  const top = 2 * margin;
  const parts = sides.flatMap((side, i) => [
    `<text x="${i * width + margin / 2}" y="${margin + 5}" font-size="15" fill="${name}">` +
      `${escape(`${side.data.title}: ${side.about}`)}</text>`,
    String(diagrams[i]).replace('<svg ', `<svg x="${i * width}" y="${top}" `),
  ]);
  const height = top + Math.max(...diagrams.map((diagram) => diagram.height));
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${sides.length * width} ${height}" ` +
      'font-family="system-ui, sans-serif">',
    `<rect width="100%" height="100%" fill="${background}"/>`, ...parts, '</svg>\n',
  ].join('\n');
}

/**
 * @param {HTMLElement} caption
 * @param {string} color
 * @param {Origin} origin
 * @returns {string} the square before the title of one of two sides
 */
function markToSVG(caption, color, origin) {
  const { x, y } = caption.getBoundingClientRect();
  const size = 0.75 * parseFloat(getComputedStyle(caption.querySelector('.title')).fontSize);
  return `<rect x="${round(x - origin.x)}" y="${round(y + size / 3 - origin.y)}" width="${round(size)}" ` +
    `height="${round(size)}" rx="3" fill="${color}"/>`;
}

/**
 * @param {import('./side.js').Side[]} sides
 * @returns {string[]} what was run, which the page shows outside of the picture
 */
function sourceOf(sides) {
  const { judged } = sides[0].data;
  const networks = [...new Set(sides.map((side) => side.about))].join(' | ');
  return judged ? [networks, judged.verdict, judged.program] : [networks];
}

/**
 * @param {string} text
 * @returns {string} as XML
 */
function escape(text) {
  return serializer.serializeToString(new Text(text));
}

/**
 * textsToSVG writes each visible line of text in an element. The lines keep their widths also in another font.
 * @param {HTMLElement} parent
 * @param {Origin} origin
 * @returns {string[]}
 */
function textsToSVG(parent, origin) {
  const texts = [];
  const walker = document.createTreeWalker(parent, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.parentElement.checkVisibility({ visibilityProperty: true })) {
      const { fontSize, fontWeight, color } = getComputedStyle(node.parentElement);
      const look = `font-size="${Math.round(parseFloat(fontSize))}" font-weight="${fontWeight}" fill="${color}"`;
      texts.push(...linesOf(node).map(({ text, box }) =>
        `<text x="${round(box.x - origin.x)}" y="${round(box.y + 0.8 * box.height - origin.y)}" ${look} ` +
        `textLength="${round(box.width)}" lengthAdjust="spacingAndGlyphs">${escape(text)}</text>`));
    }
  }
  return texts;
}

/**
 * @param {Node} node a text
 * @returns {{text: string, box: DOMRect}[]} the lines into which the browser has broken it
 */
function linesOf(node) {
  const part = (start, end) => {
    const range = new Range();
    range.setStart(node, start);
    range.setEnd(node, end);
    return range;
  };
  const lines = [];
  for (const { index, 0: character } of node.textContent.matchAll(/\S/gu)) {
    const end = index + character.length;
    const { top, height } = part(index, end).getBoundingClientRect();
    if (top < lines.at(-1)?.top + height / 2) {
      lines.at(-1).end = end;
    } else {
      lines.push({ start: index, end, top });
    }
  }
  return lines.map(({ start, end }) => part(start, end))
    .map((range) => ({ text: range.toString(), box: range.getBoundingClientRect() }));
}

/**
 * @param {HTMLElement} parent
 * @param {Origin} origin
 * @returns {string[]} copies of the images in an element
 */
function iconsToSVG(parent, origin) {
  return [...parent.querySelectorAll('svg')].map((icon) => {
    const { x, y, width, height } = icon.getBoundingClientRect();
    const place = `x="${round(x - origin.x)}" y="${round(y - origin.y)}" width="${round(width)}" ` +
      `height="${round(height)}"`;
    return serializer.serializeToString(icon).replace('<svg ', `<svg ${place} `);
  });
}

/**
 * wrap breaks a text between words, and within a word that is wider than a line.
 * @param {string} text
 * @param {(line: string) => boolean} fits
 * @returns {string[]} the lines
 */
function wrap(text, fits) {
  const lines = [''];
  for (const piece of text.split(/(?= )/).flatMap((word) => fits(word) ? [word] : [...word])) {
    if (fits(lines.at(-1) + piece)) lines[lines.length - 1] += piece;
    else lines.push(piece.trimStart());
  }
  return lines;
}
