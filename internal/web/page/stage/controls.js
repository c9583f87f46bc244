// What the user can do in every mode: the buttons of the header and of the playback, keys, and the chosen node.
import { copyFrom, find } from '../base/dom.js';
import { nodeText } from '../base/words.js';
import { saveDiagram, savePage, savePicture } from './export.js';
import { showLegendOfNode } from './legend.js';
import { showLink } from './moment.js';
import { hopsOf, stopsOf } from './stops.js';

export function listen(page) {
  find('letter-keys').checked = !page.settings.has('keys');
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
    'diagram click': () => toggle(page, 'diagram', 'on'),
    'details click': () => toggle(page, 'details', 'on'),
    'theme click': () => {
      page.settings.set('theme', page.theme === 'light' ? 'dark' : 'light');
      page.takeOver(page.settings);
      page.restyle();
    },
    'save-picture click': () => savePicture(page),
    'save-diagram click': () => saveDiagram(page),
    'saving beforetoggle': ({ newState }) => newState === 'open' && showLink(page),
    'copy-link click': () => copyFrom(find('link'), find('copy-link')),
    'node-back click': () => step(page, -1),
    'node-next click': () => step(page, 1),
    'save-page click': () => savePage(page),
    'letter-keys change': () => toggle(page, 'keys', 'off'),
  };
  for (const [name, act] of Object.entries(actions)) {
    const [id, type] = name.split(' ');
    find(id).addEventListener(type, act);
  }
  document.addEventListener('keydown', (event) => press(page, event));
  document.addEventListener('click', openSection);
  // What was clicked or chosen gives the keys back: space is for playing. Who chooses by keys goes on typing.
  document.addEventListener('click', ({ target, detail }) => detail > 0 && target.closest('button, summary')?.blur());
  let clickedMenu = null; // :focus-visible cannot tell: in Chromium a clicked select matches it, too
  for (const type of ['change', 'pointerup']) {
    document.addEventListener(type, ({ target }) => {
      const menu = clickedMenu;
      if (type === 'change' ? target === menu : menu && target.matches('option')) {
        // A styled menu takes the focus back from its option after the event.
        setTimeout(() => menu.contains(document.activeElement) && document.activeElement.blur());
      }
    });
  }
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

/**
 * openSection opens a folded section whose heading is clicked, and scrolls it into view. The event "toggle" would not
 * do, because it also comes for the sections that the page opens by itself.
 * @param {MouseEvent} event which the keys Enter and Space cause, too
 * @returns {void}
 */
function openSection(event) {
  const section = event.target.closest('summary')?.parentElement;
  if (!section || section.open) {
    return;
  }

  event.preventDefault(); // or the browser would close it again
  section.open = true;
  section.scrollIntoView({ block: 'nearest' });
}

function press(page, event) {
  const { key, target, shiftKey } = event;
  if (needsKey(target, key) || page.sides.length === 0 || event.ctrlKey || event.metaKey || event.altKey ||
    /^\S$/.test(key) && page.settings.has('keys') || document.querySelector(':popover-open, dialog[open]')) {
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

/**
 * @param {Element} target the element with the focus
 * @param {string} key
 * @returns {boolean} whether the key operates that element, and so is no shortcut
 */
function needsKey(target, key) {
  if (key === ' ' && target.matches('button, summary, [type=checkbox], [type=radio]')) {
    return true;
  }
  if (target.matches('[type=range]:not(#time), [type=radio]')) {
    return /^(Arrow|Home|End)/.test(key);
  }
  return target.closest('input:not([type=range], [type=checkbox]), select, textarea') !== null;
}

function step(page, direction, hops = false) {
  page.player.step(direction, page.sides.flatMap((side) => hops ? hopsOf(side) : stopsOf(side, page.chosen)));
}

/**
 * seek goes to a moment and pauses there, so that the time does not run away from the mouse.
 * @param {import('../run/player.js').Player} player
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
  showLegendOfNode(page);
  if (node >= 0) {
    find('node').querySelector('h2').textContent = `Node ${nodeText(page.sides[0].recording, node)}`;
    const buttons = page.nodeActions(node).map(({ label, key, run, danger, title = '', isFolded = false }) => ({
      textContent: key ? `${label} (${key.toUpperCase()})` : label, ariaKeyShortcuts: key ?? null, onclick: run,
      className: danger ? 'danger' : '', title, hidden: isFolded,
    }));
    // The elements stay: a click is lost if a report from the network replaces its button before the release.
    const box = find('node').querySelector('.buttons');
    if (box.children.length !== buttons.length) {
      box.replaceChildren(...buttons.map(() => document.createElement('button')));
    }
    buttons.forEach((button, i) => Object.assign(box.children[i], button));
  }
  page.onchoose();
  page.player.go(page.player.t);
}
