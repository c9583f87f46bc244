// @ts-check
// The command line that makes the same run as the page shows.
import { copyFrom, element } from '../base/dom.js';

export class CommandBox {
  /** @param {...HTMLElement} buttons further ones beside "Copy" */
  constructor(...buttons) {
    this.text = element('pre', { id: 'command' });
    this.copy = element('button', { id: 'copy-command', onclick: () => copyFrom(this.text, this.copy) }, 'Copy');
    this.box = element('section', { className: 'command', ariaLabel: 'Command line' },
      element('div', { className: 'buttons' }, element('h2', {}, 'Command line'), ...buttons, this.copy), this.text);
  }

  /**
   * @param {string[]} commands one for each side
   * @returns {void}
   */
  show(commands) {
    // A line breaks only between a value and the next flag.
    const parts = commands.join('\n\n').split(/( (?=-)|\n\n)/);
    this.text.replaceChildren(...parts.map((part, i) => i % 2 === 0 ? element('span', {}, part) : part));
    this.copy.textContent = 'Copy';
  }
}
