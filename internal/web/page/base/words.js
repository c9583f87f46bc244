// @ts-check
// Numbers and amounts as text.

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

/**
 * @param {number} count
 * @param {string} thing a noun in the singular
 * @returns {string} such as "1 hop" or "1,200 packets"
 */
export function amount(count, thing) {
  return `${number(count)} ${thing}${count === 1 ? '' : 's'}`;
}
