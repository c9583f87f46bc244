// @ts-check
// Finding and creating elements.

/**
 * @param {string} id
 * @returns {HTMLElement}
 */
export function find(id) {
  return document.getElementById(id);
}

/**
 * fromHTML parses constant markup. Text from users or from the server must not be a part of it; see element.
 * @param {string} markup
 * @returns {DocumentFragment}
 */
export function fromHTML(markup) {
  const template = document.createElement('template');
  template.innerHTML = markup;
  return template.content;
}

/**
 * element creates an element. Strings among its children become text, never markup.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Partial<Omit<HTMLElementTagNameMap[Tag], 'style'>>} [properties]
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function element(tag, properties = {}, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/**
 * copyFrom copies the text of an element, or selects it if the browser refuses that.
 * @param {HTMLElement} source
 * @param {HTMLElement} button it says what has happened
 * @returns {Promise<void>}
 */
export async function copyFrom(source, button) {
  try {
    await navigator.clipboard.writeText(source.textContent);
    button.textContent = 'Copied';
  } catch {
    getSelection().selectAllChildren(source);
    button.textContent = 'Selected';
  }
}
