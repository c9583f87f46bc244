// @ts-check
// The texts of lessons, with their emphasis, their links and their pointers at nodes. Whatever else they contain stays
// text, because only elements are created here, and no markup is parsed as HTML.
import { element } from '../base/dom.js';

/** @typedef {import('../app.js').Page} Page */

// Emphasis begins and ends at the edge of a word, and does not begin after an operand, so that the asterisks in
// "2*3*4", "β*S*(1-S)" and "(1-p)*k*(n-1)" stay. Only the scripts of formulas count as words here, because some others
// have no spaces.
const wordSign = /[\w*\p{Script=Latin}\p{Script=Greek}\p{N}µ\u{1d400}-\u{1d7ff}]/u.source;
const opening = `(?<!${wordSign}|[)\\]}|%′])`;
const closing = `(?!${wordSign})`;
const phrase = /[^\s*](?:[^*]*[^\s*])?/.source;

// A bare URL ends before a quotation mark, a bracket without its partner, or punctuation that needs no space after it.
// Other punctuation can be inside of it, such as the dash in "Erdős–Rényi", but not at its end.
const urlSign = /[^\s<>"`\p{Pi}\p{Pf}\p{Ps}\p{Pe}—…。、，；：！？]/u.source;
const urlPart = `(?:${urlSign}|[([{]${urlSign}*[)\\]}])`;
const urlEnd = /(?<![.,;:!?'*–،؛؟।])/.source;

const markup = new RegExp([
  /\\(?<escaped>[*[])/.source,
  `${opening}\\*\\*(?<strong>${phrase})\\*\\*${closing}`,
  `${opening}\\*(?<emphasized>${phrase})\\*${closing}`,
  /\[(?<pointer>[^[\]]+)\]\(node:(?<nodes>[^()]*)\)/.source,
  /\[(?<label>[^[\]]+)\]\((?<target>https?:\/\/(?:[^\s()]|\([^\s()]*\))+)\)/.source,
  `\\b(?<address>https?://${urlPart}+)${urlEnd}`,
].join('|'), 'gu');

/**
 * @param {string} [text] in which blank lines separate paragraphs
 * @returns {HTMLElement[]}
 */
export function paragraphs(text = '') {
  return text.split(/\n\s*\n/).filter((part) => part.trim()).map((part) => element('p', {}, ...inline(part.trim())));
}

/**
 * @param {string} text of one paragraph
 * @param {boolean} [isInControl] then links and pointers are only text, because a control cannot contain another
 * @returns {(Node | string)[]}
 */
export function inline(text, isInControl = false) {
  const parts = [];
  let end = 0;
  for (const match of text.matchAll(markup)) {
    parts.push(text.slice(end, match.index), partOf(match.groups, isInControl));
    end = match.index + match[0].length;
  }
  return [...parts, text.slice(end)];
}

/**
 * @param {Record<string, string | undefined>} groups of a match of markup
 * @param {boolean} isInControl
 * @returns {Node | string}
 */
function partOf({ escaped, strong, emphasized, pointer, nodes, label, target, address }, isInControl) {
  if (strong || emphasized) {
    return element(strong ? 'strong' : 'em', {}, ...inline(strong ?? emphasized, isInControl));
  }
  if (escaped || isInControl) {
    return escaped ?? pointer ?? label ?? address;
  }
  if (pointer) {
    const made = element('span', { className: 'pointer', role: 'button', tabIndex: 0 }, ...inline(pointer, true));
    made.dataset.nodes = nodes;
    return made;
  }
  const link = { href: target ?? address, target: '_blank', rel: 'noopener noreferrer' };
  return element('a', link, ...label ? inline(label, true) : [address]);
}

/**
 * listenToPointers makes the pointers in the panel of a page work, including those that are added later. While the
 * mouse or the focus is on one pointer, only its nodes have a ring.
 * @param {Page} page
 * @returns {void}
 */
export function listenToPointers(page) {
  for (const type of ['pointerover', 'pointerout', 'focusin', 'focusout']) {
    page.panel.addEventListener(type, ({ target }) => {
      const pointer = /** @type {Element} */ (target).closest('.pointer');
      if (pointer) {
        showPointers(page, type === 'pointerover' || type === 'focusin' ? [pointer] : undefined);
        page.player.go(page.player.t);
      }
    });
  }
}

/**
 * showPointers decides which nodes have a ring in the next picture.
 * @param {Page} page
 * @param {Element[]} [pointers] by default all in the panel
 * @returns {void}
 */
export function showPointers({ panel, sides }, pointers = [...panel.querySelectorAll('.pointer')]) {
  // A pointer has a list of IDs and ranges, such as "1..4,9".
  const ranges = pointers.flatMap((pointer) => pointer.getAttribute('data-nodes').split(','))
    .map((part) => part.split('..').map(Number));
  const isPointedAt = (/** @type {number} */ id) => ranges.some(([first, last = first]) => first <= id && id <= last);
  for (const { view, recording: { ids } } of sides) {
    view.pointed = [...ids.keys()].filter((node) => isPointedAt(ids[node]));
  }
}
