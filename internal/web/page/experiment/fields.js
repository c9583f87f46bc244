// @ts-check
// The menus, sliders, switches and text fields for the controls that the server describes; see package form.
import { element } from '../base/dom.js';

/**
 * @typedef {{value: string, label: string, doc?: string}} Choice
 * @typedef {object} Control
 * @property {string} name
 * @property {'menu' | 'slider' | 'switch' | 'field'} kind
 * @property {string} label
 * @property {string} doc
 * @property {string} [detail]
 * @property {string} value
 * @property {Choice[]} options
 */

export class Field {
  /**
   * @param {Control} control
   * @param {(value: string) => void} onchange
   */
  constructor(control, onchange) {
    const { name, kind } = this.control = control;
    const id = `field-${name}`;
    const types = { slider: 'range', switch: 'checkbox', field: 'text' };
    this.input = kind === 'menu' ? element('select', { id, name }) : element('input', { id, name, type: types[kind] });
    this.label = element('label', { htmlFor: id });
    this.shown = element('span', { className: 'value', ariaHidden: 'true' });
    this.doc = element('p', { id: `${id}-doc`, className: 'hint' });
    this.box = element('div', { className: `field ${kind}` }, this.label, this.shown, this.input, this.doc);
    this.box.classList.toggle('parameter', name.startsWith('param.'));
    this.input.setAttribute('aria-describedby', this.doc.id);
    this.input.addEventListener('input', () => this.#showValue());
    this.input.addEventListener('change', () => onchange(this.value));
    this.input.addEventListener('pointerdown', () => this.isHeld = kind === 'slider');
    ['pointerup', 'pointercancel', 'change'].forEach((type) =>
      this.input.addEventListener(type, () => this.isHeld = false));
    this.update(control);
  }

  /** @returns {string} the value that the user has chosen */
  get value() {
    const { input, control: { kind, options } } = this;
    if (kind === 'switch') {
      return String(/** @type {HTMLInputElement} */ (input).checked);
    }
    return kind === 'slider' ? options[Number(input.value)].value : input.value.trim();
  }

  /**
   * update shows a newer description, unless the user is dragging the slider.
   * @param {Control} control
   * @returns {void}
   */
  update(control) {
    if (this.isHeld) {
      return;
    }
    const { input } = this;
    const { kind, label, doc, detail, value, options } = this.control = control;
    this.label.textContent = label;
    this.doc.textContent = doc;
    this.box.title = detail ?? '';
    if (input instanceof HTMLSelectElement) {
      fillMenu(input, options, value);
    } else if (kind === 'slider') {
      input.max = String(options.length - 1);
      input.valueAsNumber = options.findIndex((option) => option.value === value);
    } else if (kind === 'switch') {
      input.checked = value === 'true';
    } else {
      input.value = value;
    }
    this.#showValue();
  }

  /** @returns {void} */
  #showValue() {
    const { input, control: { kind, options } } = this;
    if (kind === 'slider') {
      this.shown.textContent = input.ariaValueText = options[Number(input.value)].label;
      input.style.setProperty('--filled', `${100 * Number(input.value) / Math.max(1, options.length - 1)}%`);
    }
  }
}

/**
 * fillMenu lists choices with their explanations. It leaves an unchanged list alone, which may be open.
 * @param {HTMLSelectElement} menu
 * @param {Choice[]} choices
 * @param {string} value the one to select; the first if there is no such choice
 * @returns {void}
 */
export function fillMenu(menu, choices, value) {
  const key = JSON.stringify(choices);
  if (menu.dataset.choices !== key) {
    menu.dataset.choices = key;
    menu.replaceChildren(...choices.map((choice) => {
      const option = new Option(choice.label, choice.value);
      option.dataset.doc = choice.doc ?? ''; // shown by experiment.css, where the browser can style options
      option.title = choice.doc ?? '';
      return option;
    }));
  }
  menu.selectedIndex = Math.max(0, choices.findIndex((choice) => choice.value === value));
}
