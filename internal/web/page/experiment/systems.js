// @ts-check
// The mode "Real systems": one run for each preset.
import { element, find, fromHTML } from '../base/dom.js';
import { catalog } from '../catalog.js';
import { CommandBox } from './command.js';
import { Luck } from './luck.js';
import { flagsOf, looksOf, withFlags } from './settings.js';

/** @typedef {(typeof catalog.presets)[number]} Preset */

const markup = `
  <div id="systems">
    <p class="hint">Each of these simulations has the protocol and the default parameters of a real system.</p>
    <fieldset id="spreading"><legend>Spreading a message</legend></fieldset>
    <fieldset id="detecting"><legend>Detecting a crash</legend></fieldset>
  </div>`;

const firstPreset = 'ethereum'; // it moves at once, while the nodes of bitcoin wait for timers
const worldNote = ' This run places the nodes in cities around the world.' +
  ' Its times are not those of the real network, which has thousands of nodes that validate each message.';

/**
 * @param {import('../app.js').Page} page
 * @returns {Promise<void>}
 */
export async function showSystems(page) {
  page.panel.append(fromHTML(markup));
  /** @type {(preset: Preset) => Promise<boolean>} */
  const run = (preset) =>
    page.load(withFlags(page.settings, flagsFor(preset)), 0, { play: true, titles: [preset.name] });
  for (const preset of catalog.presets) {
    const radio = element('input', { type: 'radio', name: 'system', value: preset.name, onchange: () => run(preset) });
    const text = element('span', {}, element('b', {}, preset.name), element('small', {}, preset.summary));
    find(detectsFailures(preset) ? 'detecting' : 'spreading').append(element('label', {}, radio, text));
  }
  const watch = element('p', { id: 'mechanism' });
  const about = element('div');
  const details = element('details', { id: 'about-system', className: 'more' },
    element('summary', {}, 'Sources, and what is left out'), about);
  const edit = element('a', { id: 'edit-system', className: 'button primary' }, 'Experiment');
  const command = new CommandBox(edit);
  page.panel.append(command.box);
  new Luck(page);
  page.onload = async () => {
    const preset = presetNamed(page.settings.get('preset'));
    const radio = [...find('systems').querySelectorAll('input')].find(({ value }) => value === preset.name);
    radio.checked = true;
    radio.parentElement.after(watch, details);
    watch.textContent = mechanismOf(preset) + (page.settings.get('latency') === preset.latency ? worldNote : '');
    about.replaceChildren(...preset.about.map((paragraph) => element('p', {}, paragraph)));
    edit.href = `?${new URLSearchParams([...flagsOf(page.settings), ...looksOf(page.settings)])}`;
    const { settings } = page;
    const commands = await page.ask('/commands', flagsOf(settings));
    if (settings === page.settings) { // else the user has chosen another system meanwhile
      command.show(commands);
    }
  };
  const asked = new URLSearchParams(location.search);
  const preset = presetNamed(asked.get('preset'));
  if (asked.get('preset') === preset.name && flagsOf(asked).size > 1) {
    await page.load(asked, 0, { play: true, titles: [preset.name] });
  } else {
    await run(preset);
  }
}

/**
 * @param {string | null} name
 * @returns {Preset} the firstPreset if there is none of that name
 */
function presetNamed(name) {
  return catalog.presets.find((preset) => preset.name === name) ?? presetNamed(firstPreset);
}

/**
 * @param {Preset} preset
 * @returns {boolean}
 */
function detectsFailures({ settings }) {
  return catalog.memberships.some(({ name, fullView }) => name === settings.membership && fullView);
}

/**
 * @param {Preset} preset
 * @returns {string} what to watch for in its run
 */
function mechanismOf(preset) {
  const { protocol, membership } = preset.settings;
  /** @type {(rows: {name: string, summary: string}[], wanted: string) => string} */
  const summaryOf = (rows, wanted) => rows.find(({ name }) => name === wanted)?.summary ?? '';
  if (detectsFailures(preset)) {
    return `In this system, ${summaryOf(catalog.memberships, membership)}. Node 8 crashes; watch the others find out.`;
  }
  return `The nodes ${summaryOf(catalog.protocols, protocol)}. The picture follows the first copy to each node; ` +
    '"All details" adds the other packets.';
}

/**
 * @param {Preset} preset
 * @returns {string[][]} the flags of a run that shows what the system is for
 */
function flagsFor(preset) {
  const crash = [['num-nodes', '16'], ['messages', '0'], ['fault', 'crash 8 at 2s']];
  // Links stay visible with few nodes, but if only a part of the nodes accepts links, the graph needs many.
  const nodes = preset.settings.reachable ? '200' : '40';
  const latency = preset.latency ? [['latency', preset.latency]] : [];
  return [['preset', preset.name], ...latency, ...detectsFailures(preset) ? crash : [['num-nodes', nodes]]];
}
