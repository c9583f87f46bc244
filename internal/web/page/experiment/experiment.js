// @ts-check
// The mode "Experiment": the controls of a simulation. The server describes them, and says what a change does to
// the settings, so this file knows no protocol, topology or parameter.
import { element } from '../base/dom.js';
import { CommandBox } from './command.js';
import { FaultForm } from './faultform.js';
import { FlagTable } from './flags.js';
import { acceptGraphFiles } from './graphfile.js';
import { Group } from './groups.js';
import { Luck } from './luck.js';
import { flagsOf, withDefaults, withFlags } from './settings.js';

/** @typedef {import('../app.js').Page} Page */

const openAtFirst = 2; // groups

/**
 * @param {Page} page
 * @returns {Promise<void>}
 */
export async function showExperiment(page) {
  const experiment = new Experiment(page);
  const { settings } = page;
  await experiment.prepareForm(); // else the first run could play beside an empty panel
  if (await page.load(settings, 0, { play: true }) === false) {
    await experiment.recover(settings);
  }
}

class Experiment {
  /** @type {Map<string, Group>} */
  groups = new Map();
  /** @type {Map<string, string>} the changes that wait for the server, by control */
  waiting = new Map();
  /** @type {string[]} what the last changes did to other settings */
  notes = [];
  /** @type {{query: string, form: object} | undefined} see prepareForm */
  #prepared;

  /** @param {Page} page */
  constructor(page) {
    this.page = page;
    this.faults = new FaultForm(page);
    this.table = new FlagTable(page);
    this.luck = new Luck(page);
    this.graphButton = acceptGraphFiles(page, (topology) => this.change('topology', topology));
    this.list = element('div', { id: 'settings' });
    this.note = element('p', { id: 'adapted', role: 'status' });
    this.command = new CommandBox(
      element('button', { id: 'open-all', onclick: () => this.table.open(page.settings) }, 'All settings'));
    this.command.box.prepend(this.note);
    page.panel.append(this.list, this.command.box, this.table.form);
    this.list.addEventListener('pointerdown', () => this.note.textContent = ''); // it may cover a control
    page.onload = () => this.#describe();
  }

  /**
   * change applies a new value of a control, and runs the simulation again. Changes that come meanwhile follow.
   * @param {string} name
   * @param {string} value
   * @returns {Promise<void>}
   */
  async change(name, value) {
    const { page, waiting } = this;
    waiting.set(name, value);
    if (this.isChanging) {
      return;
    }
    this.isChanging = true;
    const before = page.settings;
    let settings = before;
    const notes = [];
    try {
      for (const [control, newValue] of waiting) {
        waiting.delete(control);
        const reply = await this.#apply(settings, control, newValue);
        settings = withFlags(page.settings, reply.settings);
        notes.push(...reply.notes ?? []);
      }
    } catch (error) {
      waiting.clear();
      page.fail(error);
    }
    this.isChanging = false;
    this.notes.push(...notes);
    if (settings === before || await page.load(settings, 0, { play: true }) === false) {
      this.notes = [];
      await this.#describe(); // the control shows the value of the run again
    }
  }

  /**
   * apply asks the server for the settings after a change. If a graph file needs a flag, it offers the flags.
   * @param {URLSearchParams} settings
   * @param {string} name
   * @param {string} value
   * @returns {Promise<{settings: string, notes?: string[]}>}
   */
  async #apply(settings, name, value) {
    try {
      return await this.page.ask('/change', { settings: String(flagsOf(settings)), name, value });
    } catch (error) {
      if (name === 'topology' && / --(graph-|node-columns|edge-column)/.test(error.hint)) {
        const wanted = new URLSearchParams(settings);
        wanted.set(name, value);
        await this.table.open(wanted);
      }
      throw error;
    }
  }

  /**
   * recover shows a run after the settings in the URL were refused: with the valid ones among them, or else with
   * the defaults. The error stays on the screen.
   * @param {URLSearchParams} refused
   * @returns {Promise<void>}
   */
  async recover(refused) {
    const { page } = this;
    const valid = await this.#apply(refused, '', '').catch(() => undefined);
    const isUseful = valid && valid.settings !== sorted(flagsOf(refused));
    this.notes = ['The URL has settings that were refused, so this run has others.'];
    await page.load(withDefaults(withFlags(refused, isUseful ? valid.settings : '')));
  }

  /**
   * prepareForm gets the controls for the page's settings before their run is made, so that both appear together.
   * @returns {Promise<void>}
   */
  async prepareForm() {
    const flags = flagsOf(this.page.settings);
    const form = await this.page.ask('/form', flags).catch(() => undefined); // the run reports the error
    this.#prepared = form && { query: String(flags), form };
  }

  /** @returns {Promise<any>} the controls for the page's settings */
  async #requestForm() {
    const flags = flagsOf(this.page.settings);
    const prepared = this.#prepared;
    this.#prepared = undefined;
    return prepared?.query === String(flags) ? prepared.form : this.page.ask('/form', flags);
  }

  /**
   * describe shows the controls for the settings of the run. Until then the panel is marked as busy.
   * @returns {Promise<void>}
   */
  async #describe() {
    const { panel } = this.page;
    const request = this.latest = this.#requestForm();
    panel.ariaBusy = 'true';
    const { groups, faults, lengths, commands } = await request.finally(() => {
      if (request === this.latest) {
        panel.ariaBusy = 'false';
      }
    });
    if (request !== this.latest || this.isChanging) {
      return;
    }
    for (const data of groups) {
      const group = this.groups.get(data.name) ?? this.#addGroup(data);
      group.update(data, (name, value) => this.change(name, value));
    }
    this.groups.forEach(({ box }, name) => box.hidden = !groups.some((data) => data.name === name));
    this.faults.update(faults, lengths);
    this.command.show(commands);
    this.note.textContent = this.notes.splice(0).join(' ');
  }

  /**
   * @param {import('./groups.js').GroupData} data
   * @returns {Group}
   */
  #addGroup({ name, title }) {
    const isNetwork = name === 'network';
    const group = new Group(name, title, ...isNetwork ? [this.graphButton] : []);
    const isGiven = name !== 'protocol' && this.page.settings.has(name);
    group.box.open = this.groups.size < openAtFirst || isGiven || name.startsWith('observer-');
    this.groups.set(name, group);
    this.list.append(group.box, ...isNetwork ? [this.faults.group.box] : []);
    return group;
  }
}

/**
 * @param {URLSearchParams} settings
 * @returns {string} a query in the server's order
 */
function sorted(settings) {
  settings.sort();
  return String(settings);
}
