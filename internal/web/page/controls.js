// What the user can do: buttons, keys, the settings, faults, and the chosen node.
import { savePage, savePicture } from './export.js';
import { nodeText } from './names.js';
import { changeSetting, fillTable, readTable } from './settings.js';

const find = (id) => document.getElementById(id);

export function listen(page) {
  const { protocol, against } = find('settings').elements;
  against.append(...[...protocol.options].map(({ text }) => new Option(text, `right.protocol=${text}`)));
  page.addFault = (words) => addFault(page, words);
  page.undoFault = () => changeFaults(page, page.settings.getAll('fault').slice(0, -1));
  const actions = {
    'back click': () => step(page, -1),
    'play click': () => page.player.playing ? page.player.pause() : page.player.play(),
    'next click': () => step(page, 1),
    'time input': ({ target }) => seek(page.player, target.valueAsNumber),
    'speed input': () => changeSpeed(page, 0),
    'layout click': () => {
      page.layout = page.layout === 'map' ? 'rings' : 'map';
      return page.show(page.sides.map((side) => side.data), page.player.t);
    },
    'theme click': () => {
      page.settings.set('theme', page.theme === 'light' ? 'dark' : 'light');
      page.takeOver(page.settings);
      page.restyle();
    },
    'save-picture click': () => savePicture(page),
    'save-page click': () => savePage(page),
    'settings change': ({ target }) => page.load(changeSetting(page.settings, target)),
    'faults submit': ({ target: { elements: { fault } } }) => {
      fault.blur(); // gives the keys back
      return page.addFault(fault.value);
    },
    'all-settings beforetoggle': ({ newState }) => newState === 'open' && fillAllSettings(page),
    'all-settings submit': async ({ target }) => {
      if (await page.load(readTable(target, page.settings))) {
        target.hidePopover();
      }
    },
  };
  for (const [name, act] of Object.entries(actions)) {
    const [id, type] = name.split(' ');
    find(id).addEventListener(type, act);
  }
  document.addEventListener('keydown', (event) => press(page, event));
  // What was clicked or chosen gives the keys back: space is for playing. Who chooses by keys goes on typing.
  document.addEventListener('click', ({ target, detail }) => detail > 0 && target.closest('button')?.blur());
  let clickedMenu = null; // :focus-visible cannot tell: in Chromium a clicked select matches it, too
  document.addEventListener('change', ({ target }) => {
    return (target === clickedMenu || target.matches('header input')) && target.blur();
  });
  for (const type of ['keydown', 'pointerdown']) {
    document.addEventListener(type, noteMenu, true);
    document.addEventListener(type, () => find('error').hidePopover(), true); // it has been seen
  }

  /**
   * noteMenu remembers the menu that the mouse opens, until a key is pressed.
   * @param {KeyboardEvent | PointerEvent} event
   * @returns {void}
   */
  function noteMenu({ type, target }) {
    clickedMenu = type === 'pointerdown' ? target.closest('select') : null;
  }
}

function press(page, event) {
  const { key, target, shiftKey } = event;
  const typing = target.matches('input:not([type=range]), select') || key === ' ' && target.matches('button');
  if (typing || page.sides.length === 0 || event.ctrlKey || event.metaKey || event.altKey ||
    document.querySelector(':popover-open')) {
    return;
  }
  const { player, chosen, sides: [{ recording: { n } }] } = page;
  const keys = {
    ArrowLeft: () => step(page, -1, shiftKey),
    ArrowRight: () => step(page, 1, shiftKey),
    Home: () => player.go(0),
    End: () => player.go(player.end),
    '[': () => changeSpeed(page, -1),
    ']': () => changeSpeed(page, 1),
    p: () => toggle(page, 'projector', 'true'),
    z: () => page.undoFault(),
    n: () => page.choose((chosen + 1) % n),
    N: () => page.choose((chosen + n - 1) % n),
    Escape: () => page.choose(-1),
  };
  const name = key === ' ' ? 'Space' : CSS.escape(key.toLowerCase());
  const button = document.querySelector(`[aria-keyshortcuts="${name}"]`);
  const act = keys[key] ?? (button && (() => button.click()));
  if (act) {
    event.preventDefault();
    act();
  }
}

function step(page, direction, hops = false) {
  page.player.step(direction, page.sides.flatMap((side) => side.stops(hops)));
}

/**
 * seek goes to a moment and pauses there, so that the time does not run away from the mouse.
 * @param {import('./player.js').Player} player
 * @param {number} fraction of the run, from 0 to 1
 * @returns {void}
 */
function seek(player, fraction) {
  player.playing = false;
  player.go(player.start + fraction * (player.end - player.start));
}

function changeSpeed({ player }, steps) {
  find('speed').stepUp(steps);
  player.speed = 2 ** find('speed').value;
  player.go(player.t);
}

function toggle(page, name, value) {
  if (page.settings.has(name)) {
    page.settings.delete(name);
  } else {
    page.settings.set(name, value);
  }
  page.takeOver(page.settings);
  page.restyle();
}

// choose shows what happened to a node, and what one can do to it.
export function choose(page, node) {
  page.chosen = node;
  page.sides.forEach((side) => side.view.chosen = node);
  find('node').hidden = node < 0;
  if (node >= 0) {
    find('node').querySelector('h2').textContent = `Node ${nodeText(page.sides[0].recording, node)}`;
    const buttons = page.nodeActions(node).map(({ label, key, run, danger }) => ({
      textContent: `${label} (${key.toUpperCase()})`, ariaKeyShortcuts: key, onclick: run,
      className: danger ? 'danger' : '',
    }));
    // The elements stay: a click is lost if a report from the network replaces its button before the release.
    const box = find('node').querySelector('.buttons');
    if (box.children.length !== buttons.length) {
      box.replaceChildren(...buttons.map(() => document.createElement('button')));
    }
    buttons.forEach((button, i) => Object.assign(box.children[i], button));
  }
  page.player.go(page.player.t);
}

export function crashAction(page, node) {
  const id = page.sides[0].recording.ids[node];
  return { label: 'crash now', key: 'k', run: () => addFault(page, `crash ${id}`), danger: true };
}

// A fault right after this moment leaves the past as it was, since the seed is the same: only the future
// changes.
function addFault(page, words) {
  const unit = page.sides[0].recording.round || 1; // µs
  const t = (Math.floor(page.player.t / unit) + 1) * unit;
  const masked = words.replace(/".*?(?<!\\)"|(?<=[ ,|>:])'.*?'/g, (name) => '_'.repeat(name.length));
  const isTimed = / (at|from) /.test(masked);
  const now = unit > 1 ? t / unit : `${t / 1000}ms`;
  const start = words.startsWith('churn') ? 'from' : 'at';
  const end = masked.search(/( (for|to) .*)?$/);
  const fault = isTimed ? words : `${words.slice(0, end)} ${start} ${now}${words.slice(end)}`;
  return changeFaults(page, [...page.settings.getAll('fault'), fault], isTimed ? undefined : t);
}

function changeFaults(page, faults, t = page.player.t) {
  const settings = new URLSearchParams(page.settings);
  settings.delete('fault');
  faults.forEach((fault) => settings.append('fault', fault));
  return page.simulated && page.load(settings, t);
}

// fillAllSettings makes a row for each flag of gossip simulate, so any two settings can be compared.
async function fillAllSettings(page) {
  page.flags ??= await page.ask('/flags');
  fillTable(find('all-settings').querySelector('tbody'), page.flags, page.settings);
}
