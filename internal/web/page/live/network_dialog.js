// @ts-check
// A modal dialog that asks before an action is carried out.
import { element } from '../base/dom.js';

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {string} text what the action will do
 * @property {string} action the label of the button that confirms it
 * @property {HTMLLabelElement} [field] an input that the action needs
 * @property {boolean} [isHarmless]
 */

/**
 * confirmAction shows a question until the user answers it. Escape cancels.
 * @param {Question} question
 * @returns {Promise<boolean>} whether the user confirmed
 */
export function confirmAction({ title, text, action, field, isHarmless }) {
  const cancel = element('button', { id: 'cancel', type: 'button', autofocus: !field }, 'Cancel');
  const className = isHarmless ? 'primary' : 'danger';
  const confirm = element('button', { id: 'confirm', className, value: 'yes' }, action);
  const dialog = element('dialog', { id: 'confirmation' }, element('form', { method: 'dialog' },
    element('h2', { id: 'confirmation-title' }, title), element('p', { id: 'confirmation-text' }, text), field ?? '',
    element('div', { className: 'buttons' }, cancel, confirm)));
  dialog.setAttribute('aria-labelledby', 'confirmation-title');
  dialog.setAttribute('aria-describedby', 'confirmation-text');
  dialog.addEventListener('keydown', (event) => event.stopPropagation()); // the page's shortcuts wait
  cancel.addEventListener('click', () => dialog.close());
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => dialog.addEventListener('close', () => {
    dialog.remove();
    resolve(dialog.returnValue === 'yes');
  }));
}
