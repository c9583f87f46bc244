// @ts-check
// Who answers the requests of the page: the program that serves it, the worker of the static site, or the replies
// that a saved page contains.
import { catalog } from '../catalog.js';
import { Simulator } from './simulator.js';

/** @typedef {{status: number, text: string}} Reply */

/**
 * Saved is the content of a saved page, see export.js.
 * @typedef {object} Saved
 * @property {string} settings with the moment to show
 * @property {object[]} [recordings] of a run
 * @property {Record<string, unknown>} [replies] of a lesson, by requestKey
 */

/** @type {Saved | undefined} */
export const saved = window['savedRun'];

const simulator = catalog.isSite && !saved ? new Simulator() : undefined;
const isInBackground = ['/form', '/measure']; // the picture does not wait for these
let openRequests = 0;

/**
 * ask sends a POST.
 * @param {string} path
 * @param {URLSearchParams | Blob | object} [body]
 * @param {AbortSignal} [signal]
 * @returns {Promise<any>} the reply; an error may have a hint
 */
export async function ask(path, body = {}, signal = undefined) {
  const sent = body instanceof URLSearchParams || body instanceof Blob ? body : JSON.stringify(body);
  if (saved) {
    return saved.replies[requestKey(path, sent)];
  }
  const weight = isInBackground.includes(path) ? 0 : 1;
  const { classList } = document.documentElement;
  classList.toggle('asking', (openRequests += weight) > 0);
  try {
    const { status, text } = await (simulator?.post(path, sent, signal) ?? postToServer(path, sent, signal));
    if (status === 200) {
      return JSON.parse(text);
    }
    const { error, hint } = text.startsWith('{') ? JSON.parse(text) : { error: text, hint: '' };
    throw Object.assign(new Error(error), { hint });
  } finally {
    classList.toggle('asking', (openRequests -= weight) > 0);
  }
}

/**
 * @param {string} path
 * @param {unknown} [body]
 * @returns {string} what tells a request from the others of a lesson
 */
export function requestKey(path, body) {
  return body instanceof URLSearchParams ? `${path}?${body}` : path;
}

/**
 * prepare begins to load the simulator of the static site. A failure shows when the simulator is needed.
 * @returns {void}
 */
export function prepare() {
  simulator?.load().catch(() => {});
}

/**
 * @param {string} path
 * @param {BodyInit} body
 * @param {AbortSignal} [signal]
 * @returns {Promise<Reply>}
 */
async function postToServer(path, body, signal) {
  const reply = await fetch(path, { method: 'POST', body, signal }).catch(() => {
    throw new Error('Cannot reach the server. Restart it with: gossip ui');
  });
  return { status: reply.status, text: await reply.text() };
}
