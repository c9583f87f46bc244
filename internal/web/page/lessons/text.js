// @ts-check
// The texts of lessons, with their emphasis, their links and their pointers at nodes. Whatever else they contain stays
// text, because only elements are created here, and no markup is parsed as HTML.
import { element } from '../base/dom.js';

// Emphasis begins and ends at the edge of a word, so that the asterisks in "2*3*4" and "2 * 3 * 4" stay. Only
// ASCII counts as a word here, because some scripts have no spaces.
const markup = new RegExp([
  /\\(?<escaped>[*[])/,
  /(?<![\w*])\*\*(?<strong>[^\s*](?:[^*]*[^\s*])?)\*\*(?![\w*])/,
  /(?<![\w*])\*(?<emphasized>[^\s*](?:[^*]*[^\s*])?)\*(?![\w*])/,
  /\[(?<pointer>[^[\]]+)\]\(node:(?<nodes>[^()]*)\)/,
  /\[(?<label>[^[\]]+)\]\((?<target>https?:\/\/(?:[^\s()]|\([^\s()]*\))+)\)/,
  /\b(?<address>https?:\/\/(?:[^\s()<>"]|\([^\s()<>"]*\))*(?:[^\s()<>".,;:!?'*]|\([^\s()<>"]*\)))/,
].map(({ source }) => source).join('|'), 'g');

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
