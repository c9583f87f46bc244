// @ts-check
// The table "All settings": every flag of gossip simulate, with a field for each of the two runs.
import { element, fromHTML } from '../base/dom.js';
import { catalog } from '../catalog.js';
import { presetOf, withFlags } from './settings.js';

/** @typedef {{name: string, usage: string, value: string}} Flag */

// Flags that change nothing in the picture of one run.
const hidden = ['runs', 'baseline', 'warmup', 'every-run', 'trace-hash', 'data', 'label', 'per', 'against'];

const markup = `
  <form id="all-settings" method="dialog" popover aria-label="All settings" autocomplete="off">
    <div class="top">
      <h2>All settings</h2>
      <button type="button" popovertarget="all-settings" popovertargetaction="hide">Cancel</button>
      <button class="primary" autofocus>Apply</button>
      <p class="hint">These are the flags of <code>gossip simulate</code>. The second run has the settings of the first,
        except those that you enter for it; "none" removes one. Separate several faults or parameters by semicolons.</p>
    </div>
    <div class="rows"></div>
  </form>`;

export class FlagTable {
  /** @type {Flag[] | undefined} */
  flags;

  /** @param {import('../app.js').Page} page */
  constructor(page) {
    this.page = page;
    this.form = fromHTML(markup).querySelector('form');
    this.form.addEventListener('submit', async () => {
      if (await page.load(this.#read(), 0, { play: true })) {
        this.form.hidePopover();
      }
    });
  }

  /**
   * @param {URLSearchParams} settings those that the fields begin with
   * @returns {Promise<void>}
   */
  async open(settings) {
    this.flags ??= await this.page.ask('/flags');
    const topology = { name: 'topology', usage: 'kind and parameter, like random-regular 3, or file PATH', value: '' };
    const processes = { name: 'processes', usage: 'run real processes, not the simulator', value: 'false' };
    const shown = [topology, ...this.flags, ...catalog.isSite ? [] : [processes]]
      .filter((flag) => !hidden.includes(flag.name));
    this.form.querySelector('.rows').replaceChildren(...shown.map((flag) => row(flag, settings)));
    this.form.showPopover();
  }

  /** @returns {URLSearchParams} the settings that the fields have now */
  #read() {
    const values = [...new FormData(this.form)].flatMap(([name, text]) =>
      (String(text).trim().match(/("(\\.|[^"])*"|[^;])+/g) ?? []) // a quoted name may have a semicolon
        .map((value) => [name, value.trim().replace(/^none$/, '')]));
    return withFlags(this.page.settings, values);
  }
}

/**
 * @param {Flag} flag
 * @param {URLSearchParams} settings
 * @returns {HTMLElement}
 */
function row({ name, usage, value }, settings) {
  /** @type {(setting: string, run: string, placeholder: string) => HTMLInputElement} */
  const field = (setting, run, placeholder) => element('input', {
    name: setting, ariaLabel: `${name} of the ${run} run`, placeholder,
    value: settings.getAll(setting).map((text) => text || 'none').join('; '),
  });
  return element('div', { className: 'row' },
    element('p', {}, element('code', {}, name), element('small', {}, usage)),
    field(name, 'first', presetOf(settings)[name] ?? value.replace('[]', '')),
    field(`right.${name}`, 'second', 'second run: same'));
}
