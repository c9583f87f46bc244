// @ts-check
// The sections of the experiment's panel, which can be folded.
import { element } from '../base/dom.js';
import { Field } from './fields.js';

/**
 * @typedef {object} GroupData
 * @property {string} name
 * @property {string} title
 * @property {string} summary
 * @property {import('./fields.js').Control[] | null} controls
 * @property {import('./fields.js').Control[] | null} more
 */

export class Group {
  /** @type {Map<string, Field>} */
  fields = new Map();

  /**
   * @param {string} name
   * @param {string} title
   * @param {...Node} extras follow the main controls
   */
  constructor(name, title, ...extras) {
    this.summary = element('span', { className: 'hint' });
    this.main = element('div', { className: 'fields' });
    this.rest = element('div', { className: 'fields' });
    this.moreLabel = element('summary', { id: `more-${name}` });
    this.more = element('details', { className: 'more', hidden: true }, this.moreLabel, this.rest);
    const heading = element('summary', { id: `fold-${name}` }, element('h2', {}, title), this.summary);
    this.box = element('details', { className: 'group' }, heading, this.main, ...extras, this.more);
  }

  /**
   * update shows the controls. Their elements stay, so that the focus does.
   * @param {GroupData} data
   * @param {(name: string, value: string) => void} onchange
   * @returns {void}
   */
  update({ title, summary, controls, more }, onchange) {
    const former = this.fields;
    this.fields = new Map();
    /** @type {(control: import('./fields.js').Control) => HTMLElement} */
    const boxOf = (control) => {
      const { name, kind } = control;
      const isKnown = former.get(name)?.control.kind === kind;
      const field = isKnown ? former.get(name) : new Field(control, (value) => onchange(name, value));
      field.update(control);
      this.fields.set(name, field);
      const repeatsTitle = control.label === title;
      field.box.classList.toggle('lead', repeatsTitle);
      field.label.classList.toggle('visually-hidden', repeatsTitle);
      return field.box;
    };
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    setChildren(this.main, (controls ?? []).map(boxOf));
    setChildren(this.rest, (more ?? []).map(boxOf));
    this.more.hidden = !more?.length;
    this.moreLabel.textContent = `${more?.length} more ${more?.length === 1 ? 'setting' : 'settings'}`;
    this.summary.textContent = summary;
    if (focused !== document.activeElement && focused.isConnected) { // it has moved to the other list
      this.more.open ||= this.more.contains(focused);
      focused.focus();
    }
  }
}

/**
 * setChildren is replaceChildren, but does not touch the children that stay in their order.
 * @param {HTMLElement} parent
 * @param {HTMLElement[]} children
 * @returns {void}
 */
function setChildren(parent, children) {
  [...parent.children].filter((old) => !children.some((child) => child === old)).forEach((old) => old.remove());
  children.forEach((child, i) => {
    if (parent.children[i] !== child) {
      parent.insertBefore(child, parent.children[i] ?? null);
    }
  });
}
