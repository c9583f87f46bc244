// @ts-check
// A link to a moment: the URL of the page, with the time in µs as "at" and the selected node as "node".
import { saved } from '../base/backend.js';
import { find } from '../base/dom.js';

/** @typedef {import('../app.js').Page} Page */

/**
 * @param {Page} page
 * @param {URLSearchParams | string} settings
 * @returns {URLSearchParams} the settings with the moment that the page shows
 */
export function withMoment({ player, chosen, sides }, settings) {
  const linked = new URLSearchParams(settings);
  linked.set('at', String(Math.floor(player.t)));
  linked.delete('node');
  if (chosen >= 0) {
    linked.set('node', String(sides[0].recording.ids[chosen]));
  }
  return linked;
}

/**
 * showLink pauses, and shows the link to this moment.
 * @param {Page} page
 * @returns {void}
 */
export function showLink(page) {
  page.player.pause();
  find('link').textContent = new URL(`?${withMoment(page, location.search)}`, location.href).href;
  find('copy-link').textContent = 'Copy';
}

/**
 * goToMoment shows the moment that a link names.
 * @param {Page} page
 * @param {URLSearchParams} link
 * @returns {void}
 */
export function goToMoment(page, link) {
  const [at, name] = [link.get('at'), link.get('node')];
  const node = page.sides[0].recording.ids.map(String).indexOf(name);
  if (node >= 0) {
    page.choose(node);
  }
  if (Number(at) > 0) {
    page.player.go(Number(at));
    find('stage').scrollIntoView({ block: 'nearest' }); // on a phone, the text of a lesson comes first
    if (!saved) {
      history.replaceState(null, '', `?${withMoment(page, location.search)}`); // for a reload
    }
  }
  if (!(Number(at) >= 0)) {
    page.fail(new Error(`The link has at=${at}, but the time must be a number of microseconds.`));
  } else if (name !== null && node < 0) {
    page.fail(new Error(`The link selects the node ${name}, which this run does not have.`));
  }
}
