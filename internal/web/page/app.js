// The page: makes runs, and shows one or two of them on one clock. What the user does is in controls.js.
import { refuseOldBrowser } from './base/browser.js';
import { ask, saved } from './base/backend.js';
import { find } from './base/dom.js';
import { setText, withFlagHelp } from './base/words.js';
import { catalog } from './catalog.js';
import { showExperiment } from './experiment/experiment.js';
import { addFault, nodeFaults, undoFault } from './experiment/faults.js';
import { flagsOf, looksOf, runsOf, withDefaults } from './experiment/settings.js';
import { showSystems } from './experiment/systems.js';
import { showLesson } from './lessons/lessons.js';
import { showElsewhere } from './live/elsewhere.js';
import { showNetwork } from './live/network.js';
import { shareLooks } from './picture/looks.js';
import { Player } from './run/player.js';
import { paceRepairs } from './run/repairs.js';
import { cssColor } from './stage/charts.js';
import { choose, listen } from './stage/controls.js';
import { History } from './stage/history.js';
import { showLegend, showLegendOfNode } from './stage/legend.js';
import { goToMoment } from './stage/moment.js';
import { describeNode } from './stage/node.js';
import { Figures } from './stage/panel.js';
import { Side } from './stage/side.js';
import { drawArrivals } from './stage/track.js';
import { describeJudgedNode, drawFaults, showVerdict } from './stage/verdict.js';
import { showWelcome } from './welcome.js';

if (refuseOldBrowser()) {
  throw new Error('the browser is too old'); // ends this module
}

const root = document.documentElement;
const prefersLight = matchMedia('(prefers-color-scheme: light)');
const opened = new URLSearchParams(saved?.settings ?? location.search);

// What other modules use. A module for a mode exports one function, which gets this object.
const page = {
  settings: withDefaults(opened),
  sides: [], // one or two, each with its recording and view
  theme: 'dark', // or 'light'
  chosen: -1, // the index of a node
  layout: '', // 'map' or 'rings'; '': what suits the network
  panel: find('panel'), // the column left of the picture, which the mode fills
  player: new Player(draw),
  simulated: false, // only then can faults change the future
  /** @type {string[]} those that the last load gave to the sides */
  titles: [],
  /** @type {string | undefined} what a lesson says; its pictures have only the marks that this mentions */
  lessonText: undefined,
  /** @type {((node: number) => void) | undefined} gets the clicks on nodes in place of choose */
  pick: undefined,
  nodeActions: (node) => page.simulated ? nodeFaults(page, node) : [], // [{label, key, run, danger}]
  /** @type {(words: string) => Promise<unknown>} injects a fault now */
  addFault: (words) => addFault(page, words),
  /** @type {() => Promise<unknown>} */
  undoFault: () => undoFault(page),
  /** @type {() => void} called when load has accepted new settings */
  onload() {},
  /** @type {() => void} called when the selection may have changed, and for each new picture */
  onchoose() {},
  onframe() {}, // called with the time after each drawn moment
  /** @type {() => void} called when the theme may have changed */
  onrestyle() {},
  /** @type {() => unknown} called when the browser's back or forward button has led to other settings */
  onhistory: () => loadAddress(),
  /** @type {(() => Promise<import('./base/backend.js').Saved>) | undefined} replaces the runs in a saved page */
  contentToSave: undefined,
  choose: (node) => choose(page, node),
  load, show, seek, ask, fail, restyle, takeOver, autoplay,
};
/** @typedef {typeof page} Page */
window.gossip = page; // for tests, and for the curious

// What the page can show, by the word behind show= in its address.
const modes = {
  welcome: () => showWelcome(page),
  simulation: () => showExperiment(page),
  systems: () => showSystems(page),
  network: () => catalog.isSite ? showElsewhere(page) : showNetwork(page),
  replay: () => replay(opened.get('value') ?? ''),
  lesson: () => showLesson(page),
  saved: () => show(saved.recordings),
};

const figures = new Figures(find('numbers'), find('charts'), seek);
const histories = [new History(seek), new History(seek)];
let request = new AbortController();
let latest; // sides that show was called for
// The page shows the moment of a link, so it does not play by itself. A running network has no such links.
let isAtLink = opened.has('at') && opened.get('show') !== 'network';

/**
 * load makes the runs of some settings, and shows them.
 * @param {URLSearchParams | string} settings
 * @param {number} [at] the moment to show, in µs
 * @param {{titles?: string[], play?: boolean, layout?: string}} [options] titles replace those of the sides, and
 *   layout the one that suits the network; see autoplay for play
 * @returns {Promise<boolean | undefined>} whether that worked; undefined if a newer call has taken over
 */
async function load(settings, at = 0, { titles = [], play = false, layout = '' } = {}) {
  request.abort();
  const { signal } = request = new AbortController();
  page.settings = withDefaults(settings);
  ['at', 'node'].forEach((name) => page.settings.delete(name));
  isAtLink &&= page.sides.length === 0;
  const isStep = page.simulated && isOtherStep(page.settings);
  try {
    const recordings = await Promise.all(runsOf(page.settings).map(async ({ flags, differences }, i) => {
      const data = await ask('/run', flags, signal);
      const title = titles[i] ?? [data.title, ...differences].join(', ');
      return { ...data, title, topology: flags.get('topology')?.replace(/^file .*\//, '') };
    }));
    if (new Set(recordings.map((data) => data.round > 0)).size > 1) {
      throw new Error('Cannot compare a run in rounds with a run in milliseconds. Set "synchronous" on both ' +
        'sides or on neither.');
    }
    if (recordings[0].kind === 'file') {
      page.settings.set('num-nodes', recordings[0].ids.length);
    }
    takeOver(page.settings, isStep ? 'pushState' : 'replaceState');
    Object.assign(page, { simulated: !saved, titles });
    page.onload();
    page.layout = at > 0 ? page.layout : layout;
    await show(recordings, at);
    if (play && !signal.aborted) {
      autoplay();
    }
    return true;
  } catch (error) {
    if (signal.aborted) {
      return undefined;
    }
    takeOver(withDefaults(location.search)); // that is still what one sees
    fail(error);
    return false;
  }
}

/**
 * @param {URLSearchParams} settings
 * @returns {boolean} whether they and the address are different steps of the browser's history. In a lesson, faults
 *   and picks belong to the step in which they were made.
 */
function isOtherStep(settings) {
  const address = new URLSearchParams(location.search);
  if (mode === 'lesson') {
    return ['lesson', 'step'].some((name) => address.get(name) !== settings.get(name));
  }
  return String(address) !== String(settings);
}

/**
 * loadAddress shows the runs that the address has.
 * @returns {Promise<boolean | undefined>} see load
 */
function loadAddress() {
  const network = (settings) => [...withDefaults(settings)].filter(([name]) => name !== 'fault').join('&');
  const isSame = network(location.search) === network(page.settings); // then only a fault is taken back
  return load(location.search, isSame ? page.player.t : 0, { titles: isSame ? page.titles : [] });
}

/**
 * autoplay starts the playback, unless the user prefers reduced motion or has opened a link to a moment.
 * @returns {void}
 */
function autoplay() {
  if (!isAtLink && !matchMedia('(prefers-reduced-motion: reduce)').matches) {
    page.player.play();
  }
}

/**
 * replay shows a trace file, or a value of a judged run.
 * @param {string} value "" for the first
 * @returns {Promise<void>}
 */
async function replay(value) {
  const data = await ask('/replay', new URLSearchParams({ value }));
  takeOver(new URLSearchParams([['show', 'replay'], ...value ? [['value', value]] : [], ...looksOf(page.settings)]));
  const isChosen = page.sides.length > 0;
  await show([data]);
  if (isChosen) {
    isAtLink = false;
    autoplay();
  }
}

/**
 * seek pauses at a moment.
 * @param {number} t
 * @returns {void}
 */
function seek(t) {
  page.player.playing = false;
  page.player.go(t);
}

// takeOver shows settings in the address. With pushState, the browser's back button undoes that.
function takeOver(settings, how = 'replaceState') {
  page.settings = settings;
  if (!saved) {
    history[how](null, '', `?${settings}`);
  }
}

// show takes recordings as the server sends them, and goes to a time.
async function show(recordings, at = 0) {
  const sides = latest = recordings.map((data) => new Side(data));
  shareLooks(sides.map((side) => side.recording));
  const largest = sides.reduce((most, side) => side.recording.n > most.recording.n ? side : most);
  page.layout ||= largest.usualLayout;
  // After a fault, nodes stay where they are.
  const stays = (side) => at > 0 && side?.layout === page.layout ? side.places : undefined;
  await Promise.all(sides.map((side, i) => side.place(page.layout, stays(page.sides[i]))));
  if (sides !== latest) {
    return; // a map may take so long that something else is shown by then
  }
  const before = page.sides;
  const chosen = before[0]?.recording.ids[page.chosen];
  before.forEach((side) => side.remove());
  const late = Math.max(...sides.map((side) => side.recording.late)); // a color means the same time on both sides
  sides.forEach(({ box, view, diagram }, i) => {
    view.late = late;
    const { zoom, x, y } = before[i]?.view.camera ?? view.camera;
    Object.assign(view.camera, { zoom, x, y });
    view.onchoose = (node) => (page.pick ?? page.choose)(node);
    diagram.onseek = seek;
    find('stage').append(box);
    find('diagrams').append(diagram.box);
  });
  page.sides = sides;
  document.title = `gossip: ${sides.map((side) => `${side.data.title}, ${side.about}`).join(' | ')}`;
  paceRepairs(sides.map((side) => side.recording));
  const { start, judged } = sides[0].recording;
  Object.assign(page.player, { start, t: at });
  root.classList.toggle('is-judged', Boolean(judged));
  if (judged) {
    showVerdict(sides[0], replay);
  }
  root.classList.toggle('has-members', sides.some((side) => side.recording.members));
  root.classList.toggle('two', sides.length > 1);
  restyle();
  page.choose(sides[0].recording.ids.indexOf(chosen)); // it may be gone
}

// restyle draws what depends on the recordings and the theme, but not on the time.
function restyle() {
  const { sides, settings, player } = page;
  const asked = settings.get('theme');
  const theme = page.theme = asked === 'light' || (asked !== 'dark' && prefersLight.matches) ? 'light' : 'dark';
  root.classList.toggle('light', theme === 'light');
  root.classList.toggle('projector', settings.has('projector'));
  root.classList.toggle('with-diagram', settings.has('diagram'));
  find('diagram').ariaPressed = String(settings.has('diagram'));
  find('details').ariaPressed = String(settings.has('details'));
  passOnLooks();
  page.onrestyle();
  if (sides.length === 0) {
    return;
  }
  find('layout').textContent = page.layout === 'map' ? 'Arrange by arrival'
    : sides[0].data.coordinates ? 'Arrange on a map' : 'Arrange as a graph';
  find('layout').hidden = sides.every(({ recording }) => recording.messages.length === 0);
  find('details').hidden = Boolean(sides[0].recording.judged); // such a run always has them
  sides.forEach((side, i) => {
    side.color = cssColor(i === 0 ? '--left' : '--right');
    side.view.theme = theme;
    side.chooseMarks(settings.has('details'), page.lessonText);
    side.recording.playAllPackets(settings.has('details'));
  });
  player.fitTo(sides.map((side) => side.recording));
  player.quietFrom = Math.max(...sides.map((side) => side.quietFrom));
  showLegend(page);
  showLegendOfNode(page);

  const hasAllFigures = page.lessonText === undefined || settings.has('details') || /\btable/i.test(page.lessonText);
  root.classList.toggle('with-metrics', hasAllFigures);
  figures.hasTraffic = hasAllFigures;
  figures.show(sides, player);
  drawArrivals(find('arrivals'), sides, player);
  player.go(player.t);
}

/**
 * passOnLooks makes the links to other modes keep the theme and the other looks.
 * @returns {void}
 */
function passOnLooks() {
  for (const link of document.querySelectorAll('a[href^="?"]')) {
    const target = new URLSearchParams(link.getAttribute('href'));
    looksOf(target).forEach(([name]) => target.delete(name));
    link.setAttribute('href', `?${new URLSearchParams([...target, ...looksOf(page.settings)])}`);
  }
}

// draw shows a moment. It runs at each frame.
function draw(t) {
  const { sides, player, chosen } = page;
  if (sides.length === 0) {
    return;
  }
  sides.forEach((side) => side.draw(t));
  figures.draw(sides);
  const { judged } = sides[0].recording;
  if (judged) {
    drawFaults(sides[0]);
  }
  if (chosen >= 0) {
    const describe = judged ? describeJudgedNode : describeNode;
    const isDown = page.simulated && sides[0].recording.down(t).includes(chosen);
    find('node').querySelectorAll('.danger').forEach((button) => button.disabled = isDown);
    sides.forEach((side, i) => setText(find('node').querySelectorAll('p')[i], describe(side, chosen)));
    sides.forEach(({ recording: { members } }, i) =>
      setText(find('opinions').children[i], members?.describe(chosen, t) ?? ''));
    histories.forEach((each, i) => each.draw(sides[i], chosen));
  }
  const now = sides[0].time(t);
  const { slowdown } = player;
  setText(find('clock').children[0], now);
  const factor = Math.round(Math.max(slowdown, 1 / slowdown));
  const pace = factor === 1 ? 'real time' : `${factor} × ${slowdown > 1 ? 'slower' : 'faster'}`;
  setText(find('clock').children[1], player.end > 1 ? pace : ''); // else no time passes in the run
  find('time').value = player.played;
  find('time').ariaValueText = `${now}, ${sides.map((side) => side.caption.textContent).join(', ')}`;
  for (const id of ['track', 'charts']) { // on the root, it would restyle the whole page
    find(id).style.setProperty('--played', `${100 * player.played}%`);
  }
  root.classList.toggle('playing', player.playing);
  find('play').ariaLabel = player.playing ? 'Pause' : 'Play';
  page.onframe(t);
}

// fail shows an error, with what to do about it, until the user does something.
function fail(error) {
  find('error').textContent = [error.message, withFlagHelp(error.hint ?? '')].filter((text) => text).join('\n');
  find('error').showPopover();
}

/** @returns {Promise<void>} */
async function start() {
  await modes[mode]();
  if (mode !== 'welcome' && page.sides.length > 0) {
    goToMoment(page, opened);
  }
}

const shown = saved?.recordings ? 'saved' : page.settings.get('show');
const hasFlags = flagsOf(new URLSearchParams(location.search)).size > 0;
const mode = Object.hasOwn(modes, shown) ? shown : hasFlags ? 'simulation' : 'welcome';
root.dataset.mode = mode;
root.classList.toggle('saved', Boolean(saved));
find('histories').append(...histories.map(({ box }) => box));
if (saved) {
  document.querySelector('h1').textContent = 'gossip'; // without the link to the first screen
}
document.querySelector('nav [href*=network]').toggleAttribute('hidden', catalog.isSite);
document.querySelector(`nav [href*=${mode}]`)?.setAttribute('aria-current', 'page');
prefersLight.addEventListener('change', restyle);
addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  fail(event.reason);
});
addEventListener('popstate', () => {
  if (page.simulated && isOtherStep(page.settings)) {
    page.onhistory();
  }
});
listen(page);
restyle();
start(); // its failure is an unhandled rejection, which one awaited here would not be
