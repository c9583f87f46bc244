// @ts-check
// Painting a part of a sequence diagram, on a canvas or as SVG. Lengths are in CSS pixels.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { countUntil } from '../base/search.js';
import { traceGlyph } from '../picture/glyphs.js';
import { disc, fill, stroke } from '../picture/nodes.js';
import { stateColor } from '../picture/opinions.js';
import { probeColors } from '../picture/probes.js';

/** @typedef {import('../picture/view.js').Context} Context */
/** @typedef {import('./layout.js').Layout} Layout */

/**
 * Sheet is the part of a diagram that is painted.
 * @typedef {object} Sheet
 * @property {Layout} layout
 * @property {import('./arrows.js').Recording} recording
 * @property {(t: number) => string} timeText
 * @property {CanvasRenderingContext2D} meter measures texts
 * @property {string} theme
 * @property {number} width
 * @property {number} height
 * @property {number} top how far the rows are scrolled
 * @property {number} now a time; Infinity if nothing is in the future
 * @property {number} future the opacity of what is still to come
 */

export const rowHeight = 20;
export const headHeight = 32;
const timeWidth = 70;
const maxLaneWidth = 150;
const font = '12px system-ui, sans-serif';
const boldFont = `600 ${font}`;

/**
 * @param {number} width of a diagram
 * @returns {number} how many lanes it can have
 */
export function lanesIn(width) {
  return Math.max(16, Math.floor((width - timeWidth) / 28));
}

/**
 * @param {Pick<Sheet, 'layout' | 'width'>} sheet
 * @param {number} node
 * @returns {number} the x of its lane
 */
export function laneX({ layout: { lanes }, width }, node) {
  const space = width - timeWidth - 4;
  const step = Math.min(maxLaneWidth, space / lanes.length);
  return timeWidth + space / 2 + step * (lanes.indexOf(node) + 0.5 - lanes.length / 2);
}

/**
 * @param {number} row may have a fraction
 * @returns {number} its y in the whole diagram
 */
export function rowY(row) {
  return headHeight + (row + 1) * rowHeight;
}

/**
 * @param {Layout} layout
 * @param {number} t
 * @returns {number} the row of a time; it is just below the last row until then, and moves on toward the next
 */
export function rowAt({ times }, t) {
  const count = countUntil(times, t);
  const progress = (t - times[count - 1]) / (times[count] - times[count - 1]) || 0;
  return count - 0.6 + 0.5 * progress;
}

/**
 * @param {Context} c
 * @param {Sheet} sheet
 * @returns {void}
 */
export function paintDiagram(c, sheet) {
  const { layout, theme, width, height, top, now } = sheet;
  const palette = { ...inks[theme], ...probeColors[theme],
    ...Object.fromEntries(['suspect', 'dead', 'alive'].map((state) => [state, stateColor(state, theme)])) };
  const [first, last] = [Math.floor(top / rowHeight) - 2, Math.ceil((top + height) / rowHeight)];
  const isVisible = (/** @type {import('./layout.js').Rows} */ rows) => rows.last >= first && rows.first <= last;
  /** @type {(at: number, paint: () => void) => void} */
  const from = (at, paint) => {
    c.globalAlpha = at > now ? sheet.future : 1;
    if (c.globalAlpha > 0) {
      paint();
    }
    c.globalAlpha = 1;
  };
  const [arrows, bands] = [layout.arrows.filter(isVisible), layout.bands.filter(isVisible)];
  fill(c, themes[theme].background, () => c.rect(0, 0, width, height));
  paintLanes(c, sheet);
  bands.forEach((band) => from(band.from, () => paintBand(c, sheet, band)));
  for (let row = Math.max(0, first); row <= last && row < layout.times.length; row++) {
    from(layout.times[row], () => paintTime(c, sheet, row));
  }
  arrows.forEach((arrow) => from(arrow.start, () => paintArrow(c, sheet, arrow, palette[arrow.ink])));
  arrows.forEach((arrow) => from(arrow.end, () => paintArrowLabel(c, sheet, arrow, palette[arrow.ink])));
  for (const { at, node, text, ink, first: row } of layout.notes.filter(isVisible)) {
    from(at, () => paintTag(c, sheet, text, [laneX(sheet, node), rowY(row) - top], palette[ink], true));
  }
  if (Number.isFinite(now)) {
    fill(c, themes[theme].cursor, () => c.rect(0, rowY(rowAt(layout, now)) - top, width, 1.5));
  }
  paintHeads(c, sheet);
}

/**
 * paintLanes paints a line for each node, which is thick while the node has the only message of the run.
 * @param {Context} c
 * @param {Sheet} sheet
 * @returns {void}
 */
function paintLanes(c, sheet) {
  const { layout, recording, theme, height, top, now, future } = sheet;
  const { byNode, deliveries, lostAt, messages } = recording;
  const y = (/** @type {number} */ row) => Math.min(height, Math.max(0, rowY(row) - top));
  fill(c, themes[theme].lane, () => layout.lanes.forEach((node) => c.rect(laneX(sheet, node) - 0.5, 0, 1, height)));
  for (const node of messages.length === 1 ? layout.lanes : []) {
    for (const i of (byNode.get(node) ?? []).filter((each) => future > 0 || deliveries.at[each] <= now)) {
      const at = deliveries.at[i];
      const arrival = layout.notes.find((note) => note.isRebuilt && note.node === node && note.at === at) ??
        layout.arrows.find(({ to, end, isFirstCopy }) => isFirstCopy && to === node && end === at) ??
        layout.notes.find((note) => note.isDelivery && note.node === node && note.at === at);
      const [begin, end] = [y(arrival?.last ?? rowAt(layout, at)), y(lostAt[i] < Infinity ? rowAt(layout, lostAt[i])
        : Infinity)];
      fill(c, themes[theme].waitingOutline, () => c.rect(laneX(sheet, node) - 2, begin, 4, end - begin));
    }
  }
}

/**
 * @param {Context} c
 * @param {Sheet} sheet
 * @param {Layout['bands'][number]} band
 * @returns {void}
 */
function paintBand(c, sheet, { first, last, nodes, text }) {
  const { layout: { lanes }, theme, width, height, top } = sheet;
  const [begin, end] = [Math.max(0, rowY(first) - top), Math.min(height, rowY(last) - top)];
  const middles = nodes?.filter((node) => lanes.includes(node)).map((node) => laneX(sheet, node));
  const opacity = c.globalAlpha;
  c.globalAlpha *= middles ? 0.35 : 0.1;
  fill(c, themes[theme].fault, () => middles ? middles.forEach((x) => c.rect(x - 8, begin, 16, end - begin))
    : c.rect(timeWidth, begin, width - timeWidth, end - begin));
  c.globalAlpha = opacity;
  const x = middles?.[0] ?? (timeWidth + width) / 2;
  paintTag(c, sheet, text, [x, rowY(first) - top], themes[theme].fault);
  if (last < Infinity) {
    const ending = { crash: 'restart', absent: 'join' }[text] ?? `end of ${text}`;
    paintTag(c, sheet, ending, [x, rowY(last) - top], themes[theme].fault);
  }
}

/**
 * paintTime writes the time of a row, unless the row above has the same.
 * @param {Context} c
 * @param {Sheet} sheet
 * @param {number} row
 * @returns {void}
 */
function paintTime(c, { layout: { times }, timeText, theme, top }, row) {
  const text = timeText(times[row]);
  if (row === 0 || text !== timeText(times[row - 1])) {
    Object.assign(c, { font, textAlign: 'center', fillStyle: themes[theme].waitingText });
    c.fillText(text, timeWidth / 2, rowY(row) - top + 4);
  }
}

/**
 * @param {Sheet} sheet
 * @param {Layout['arrows'][number]} arrow
 * @returns {number[]} the x and y of its start and its end; a lost packet ends before the lane of its receiver
 */
function endsOf(sheet, { from, to, first, last, loss }) {
  const [x, target] = [laneX(sheet, from), laneX(sheet, to)];
  const gap = loss ? Math.min(14, Math.abs(target - x) / 2) : 2;
  return [x, rowY(first) - sheet.top, target - Math.sign(target - x) * gap, rowY(last) - sheet.top];
}

/**
 * @param {Context} c
 * @param {Sheet} sheet
 * @param {Layout['arrows'][number]} arrow
 * @param {string} color
 * @returns {void}
 */
function paintArrow(c, sheet, arrow, color) {
  const [startX, startY, x, y] = endsOf(sheet, arrow);
  const isUnknown = arrow.end > sheet.now && sheet.future === 0;
  stroke(c, color, arrow.isFirstCopy && !isUnknown ? 2 : 1.2, () => {
    c.moveTo(startX, startY);
    c.lineTo(x, y);
  });
  if (arrow.loss && !isUnknown) {
    const trace = () => traceGlyph(c, 'slashed-ring', [x, y], 5.5);
    fill(c, themes[sheet.theme].background, trace);
    stroke(c, themes[sheet.theme].lost, 2, trace);
  } else if (!isUnknown) {
    const angle = Math.atan2(startY - y, startX - x);
    fill(c, color, () => {
      c.moveTo(x, y);
      [-0.4, 0.4].forEach((turn) => c.lineTo(x + 10 * Math.cos(angle + turn), y + 10 * Math.sin(angle + turn)));
    });
  }
}

/**
 * paintArrowLabel writes the label in the row of the arrival, which has no other: behind the receiver if there is
 * space, and else before it.
 * @param {Context} c
 * @param {Sheet} sheet
 * @param {Layout['arrows'][number]} arrow
 * @param {string} color
 * @returns {void}
 */
function paintArrowLabel(c, sheet, arrow, color) {
  const { meter, theme, width } = sheet;
  const [startX, , x, y] = endsOf(sheet, arrow);
  meter.font = font;
  const half = meter.measureText(arrow.label).width / 2 + 2;
  const direction = Math.sign(x - startX) || 1;
  const behind = x + direction * (half + 8);
  const fits = behind - half >= timeWidth - 4 && behind + half <= width;
  const middle = fits ? behind : x - direction * (half + 12);
  fill(c, themes[theme].background, () => c.roundRect(middle - half, y - 7, 2 * half, 14, 4));
  Object.assign(c, { font, textAlign: 'center', fillStyle: color });
  c.fillText(arrow.label, middle, y + 4);
}

/**
 * paintTag writes a text in a frame, at a place or beside it, as far as the width allows.
 * @param {Context} c
 * @param {Sheet} sheet
 * @param {string} text it is cut if it is wider than the lanes
 * @param {number[]} place x and y
 * @param {string} color
 * @param {boolean} [isBeside] then a dot marks the place, where packets may begin
 * @returns {void}
 */
function paintTag(c, { meter, theme, width }, text, [x, y], color, isBeside = false) {
  meter.font = font;
  const letters = [...text];
  let shown = text;
  while (meter.measureText(shown).width > width - timeWidth - 16 && letters.pop()) {
    shown = `${letters.join('')}…`;
  }
  const half = meter.measureText(shown).width / 2 + 6;
  const goesRight = x + 2 * half + 10 < width || width - x > x - timeWidth;
  const wanted = isBeside ? x + (goesRight ? 1 : -1) * (half + 7) : x;
  const middle = Math.max(timeWidth + half, Math.min(width - half - 2, wanted));
  if (isBeside) {
    fill(c, color, () => disc(c, x, y, 4));
  }
  const trace = () => c.roundRect(middle - half, y - 8, 2 * half, 16, 8);
  fill(c, themes[theme].background, trace);
  stroke(c, color, 1, trace);
  Object.assign(c, { font, textAlign: 'center', fillStyle: color });
  c.fillText(shown, middle, y + 4);
}

/**
 * @param {Context} c
 * @param {Sheet} sheet
 * @returns {void}
 */
function paintHeads(c, sheet) {
  const { layout: { lanes, focus }, recording: { ids }, theme, width } = sheet;
  const { area, name, background } = themes[theme];
  fill(c, area, () => c.rect(0, 0, width, headHeight));
  Object.assign(c, { font, textAlign: 'center', fillStyle: themes[theme].waitingText });
  c.fillText('Time ↓', timeWidth / 2, headHeight / 2 + 4);
  for (const node of lanes) {
    const x = laneX(sheet, node);
    if (node === focus) {
      fill(c, name, () => disc(c, x, headHeight / 2, Math.max(11, 4 * String(ids[node]).length + 2)));
    }
    Object.assign(c, { font: boldFont, fillStyle: node === focus ? background : name });
    c.fillText(String(ids[node]), x, headHeight / 2 + 4);
  }
}
