// @ts-check
// Faults in a simulation. Each one is a setting, so the run is repeated with it. Since the seed stays the same,
// only what comes after the fault changes.

/** @typedef {import('../app.js').Page} Page */

/**
 * @param {Page} page
 * @returns {number} the earliest time of a fault that leaves the past as it was, in µs
 */
export function nextMoment({ sides: [{ recording: { round } }], player }) {
  const unit = round || 1;
  return (Math.floor(player.t / unit) + 1) * unit;
}

/**
 * @param {Page} page
 * @param {number} t in µs
 * @returns {string} the time as a fault has it
 */
export function timeWord({ sides: [{ recording: { round } }] }, t) {
  if (round) {
    return String(t / round);
  }
  return t % 1e6 === 0 ? `${t / 1e6}s` : `${t / 1000}ms`;
}

/**
 * addFault injects a fault now, unless its words have a time.
 * @param {Page} page
 * @param {string} words such as "crash 30%"
 * @returns {Promise<boolean>} whether that worked
 */
export function addFault(page, words) {
  const masked = words.replace(/".*?(?<!\\)"|(?<=[ ,|>:])'.*?'/g, (name) => '_'.repeat(name.length));
  if (/ (at|from) /.test(masked)) {
    return addTimedFault(page, words, page.player.t);
  }
  const t = nextMoment(page);
  const start = words.startsWith('churn') ? 'from' : 'at';
  const end = masked.search(/( (for|to) .*)?$/);
  return addTimedFault(page, `${words.slice(0, end)} ${start} ${timeWord(page, t)}${words.slice(end)}`, t);
}

/**
 * @param {Page} page
 * @param {string} fault with its times
 * @param {number} at the moment to show; from 0, the run plays again
 * @returns {Promise<boolean>} whether that worked
 */
export function addTimedFault(page, fault, at) {
  return setFaults(page, [...page.settings.getAll('fault'), fault], at);
}

/**
 * @param {Page} page
 * @returns {Promise<boolean>} whether that worked
 */
export function undoFault(page) {
  return setFaults(page, page.settings.getAll('fault').slice(0, -1), page.player.t);
}

/**
 * @param {Page} page
 * @param {string[]} faults
 * @param {number} at the moment to show; from 0, the run plays again
 * @returns {Promise<boolean>} whether that worked
 */
export async function setFaults(page, faults, at) {
  const settings = new URLSearchParams(page.settings);
  settings.delete('fault');
  faults.forEach((fault) => settings.append('fault', fault));
  if (at > 0 && !settings.has('from') && faults.some(isAttack) && publishesAtNode1(page)) {
    settings.set('from', '1'); // an attack changes the default origin, which would change the past
  }
  return page.simulated && page.load(settings, at, { titles: page.titles, play: at === 0 });
}

/**
 * @param {string} fault
 * @returns {boolean} whether it selects hubs
 */
function isAttack(fault) {
  return /[\d%]\s+hubs?\b/i.test(fault);
}

/**
 * @param {Page} page
 * @returns {boolean} whether the run has messages, and node 1 is the origin of all of them
 */
function publishesAtNode1({ sides: [{ recording: { messages } }] }) {
  return messages.length > 0 && messages.every(({ origin }) => origin === 0);
}

/**
 * @param {Page} page
 * @param {number} node
 * @returns {{label: string, key?: string, run: () => unknown, danger?: boolean}[]} the buttons of a selected node
 */
export function nodeFaults(page, node) {
  const id = page.sides[0].recording.ids[node];
  const crash = { label: 'Crash now', key: 'k', run: () => addFault(page, `crash ${id}`), danger: true };
  const isOrigin = page.sides.some(({ recording }) => recording.messages.some(({ origin }) => origin === node));
  if (isOrigin) { // without it there would be no message
    return [crash];
  }
  /** @type {(words: string) => () => unknown} */
  const fromStart = (words) => () => addTimedFault(page, `${words} ${timeWord(page, 0)}`, 0);
  const hasMessages = page.sides[0].recording.messages.length > 0;
  return [
    crash,
    { label: 'Crash at the start', run: fromStart(`crash ${id} at`) },
    ...hasMessages ? [{ label: 'Make it drop messages', run: fromStart(`drop ${id} from`) }] : [],
  ];
}
