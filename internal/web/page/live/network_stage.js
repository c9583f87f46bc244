// @ts-check
// What the picture of a running network shows: the network as it is now, or the slow replay of a message.
import { element, find, fromHTML } from '../base/dom.js';
import { nodeText } from '../base/words.js';
import { Members } from '../run/members.js';

/** @typedef {import('./network.js').Data} Data */
/** @typedef {import('./network.js').State} State */

const root = document.documentElement;
const maxSent = 5; // entries in the list

const markup = `
  <div id="tense">
    <b id="tense-name"></b><span id="tense-about"></span><button id="to-present">Back to live</button>
  </div>`;

export class Stage {
  /** @type {State | undefined} */
  #state;
  /** @type {Data | undefined} the recording in the picture */
  #replayed;
  #fingerprint = ''; // of the state
  #isStale = false; // the network has changed since the picture was made
  #isBusy = false; // under load

  /**
   * @param {import('../app.js').Page} page
   * @param {import('./network_keys.js').SharedState} keys
   */
  constructor(page, keys) {
    this.page = page;
    this.keys = keys;
    find('playback').prepend(fromHTML(markup));
    find('to-present').addEventListener('click', () => this.showPresent());
    const speed = /** @type {HTMLInputElement} */ (find('speed'));
    speed.stepUp(); // the network moves on during a replay, so that should be short
    speed.dispatchEvent(new Event('input'));
  }

  /**
   * update notes whether the picture must be made anew. The views of sampling change all the time: that must
   * not take away a message that somebody looks at, or a button under the mouse.
   * @param {State} state
   * @returns {void}
   */
  update(state) {
    const { sides: [side], player } = this.page;
    const { members } = this.#state = state;
    const others = members?.others?.filter((_, i) => members.standing_links || members.what[i] !== 'peers');
    const fingerprint = JSON.stringify({ ...state, members: others });
    this.#isStale ||= fingerprint !== this.#fingerprint;
    this.#fingerprint = fingerprint;
    find('history').classList.toggle('optional', Boolean(state.computes));
    if (!this.#isStale && members && side && !this.#replayed) {
      side.data.members = members;
      side.recording.members = new Members(members, state.ids, state.names);
      player.go(player.t);
    }
  }

  /**
   * noteKeys notes that nodes hold other values than before. A replay stays: it shows how they got them.
   * @returns {void}
   */
  noteKeys() {
    this.#isStale ||= !this.#replayed;
  }

  /**
   * @param {boolean} isBusy whether the network is under load
   * @returns {void}
   */
  noteLoad(isBusy) {
    this.#isStale ||= isBusy !== this.#isBusy && (isBusy || !this.#replayed);
    this.#isBusy = isBusy;
  }

  /**
   * refresh shows the present if the network has changed, but does not interrupt a replay.
   * @returns {Promise<void>}
   */
  async refresh() {
    if (this.#isStale && !this.page.player.playing) {
      await this.showPresent();
    }
  }

  /** @returns {Promise<void>} */
  async showPresent() {
    const { shown } = this.keys;
    const idle = this.#state.computes ? 'The nodes compute; the chart shows their progress.'
      : 'Send a message to watch it spread.';
    const about = shown ? `The nodes show which value of the key “${shown.key}” they hold now.` : idle;
    await this.#show(this.keys.paint({ ...this.#state }), undefined,
      this.#isBusy ? 'Under load, messages are too many to draw; the charts show them.' : about);
    this.page.player.go(this.page.player.end); // where no value is marked as just arrived
  }

  /**
   * add lists a new recording and replays it at once, in place of an older one.
   * @param {Data} data
   * @returns {Promise<void>}
   */
  async add(data) {
    const recording = { ...data, messages: this.keys.color(data.messages) };
    this.#list(recording);
    await this.#replay(recording);
    const { player } = this.page;
    if (recording.end > 0) {
      this.page.autoplay();
    }
    if (!player.playing) {
      player.go(player.end);
    }
  }

  /** @returns {void} */
  clear() {
    const { page } = this;
    page.player.pause();
    page.choose(-1);
    page.sides.forEach((side) => side.remove());
    page.sides = [];
    this.#replayed = undefined;
    this.#fingerprint = '';
    find('sent').replaceChildren();
  }

  /**
   * @param {Data} recording
   * @returns {Promise<void>}
   */
  #replay(recording) {
    return this.#show(recording, recording, entryOf(recording).join(', '));
  }

  /**
   * @param {Data} data
   * @param {Data | undefined} replayed the data, unless it is the present
   * @param {string} about what the picture shows
   * @returns {Promise<void>}
   */
  async #show(data, replayed, about) {
    const { page } = this;
    page.player.playing = false;
    page.layout = replayed ? '' : 'map'; // without a message there are no rings
    this.#replayed = replayed;
    this.#isStale = false;
    data.map ??= keepPlaces(page.sides[0]?.data, data);
    root.classList.toggle('resting', !replayed);
    find('tense-name').textContent = replayed ? 'Replay' : 'Live';
    find('tense-about').textContent = about;
    for (const button of find('sent').querySelectorAll('button')) {
      button.ariaCurrent = String(Boolean(replayed) && button.value === about);
    }
    await page.show([Object.assign(data, replayed && { title: `Replay: ${entryOf(replayed)[0]}` })]);
  }

  /**
   * list adds an entry that replays a recording. Old messages come again when they reach further nodes.
   * @param {Data} recording
   * @returns {void}
   */
  #list(recording) {
    const [what, how] = entryOf(recording);
    const button = element('button', { value: `${what}, ${how}`, title: 'Replay' },
      element('span', {}, what), ' ', element('small', {}, how));
    button.addEventListener('click', async () => {
      await this.#replay(recording);
      find('picture').scrollIntoView({ block: 'end' });
      this.page.player.play();
    });
    const buttons = [...find('sent').querySelectorAll('button')];
    const kept = buttons.filter(({ value }) => value !== button.value).slice(0, maxSent - 1);
    buttons.filter((old) => !kept.includes(old)).forEach((old) => old.parentElement.remove());
    find('sent').prepend(element('li', {}, button));
  }
}

/**
 * entryOf names what spreads in a recording: a new message or value if there is one, or else an old one that
 * reaches further nodes. Values that nodes only held before do not count.
 * @param {Data} recording
 * @returns {[string, string]} what spreads, and from where
 */
function entryOf(recording) {
  const { messages, deliveries, topic } = recording;
  const isNew = (/** @type {import('../base/value_colors.js').Message} */ { key, origin, at }) =>
    key ? origin >= 0 : at >= 0;
  const delivered = new Set(deliveries.message?.filter((_, i) => deliveries.at[i] > 0));
  const spreading = messages.filter((message, i) => !message.key || isNew(message) || delivered.has(i));
  const first = spreading.find(isNew) ?? spreading[0] ?? messages.at(-1);
  const more = spreading.length > 1 ? ` and ${spreading.length - 1} more` : '';
  const [letters, limit] = [[...first.text], more || topic ? 16 : 60];
  const text = letters.length > limit ? `${letters.slice(0, limit - 1).join('')}…` : first.text;
  const origin = first.origin < 0 ? 'a removed node' : `node ${nodeText(recording, first.origin)}`;
  const how = isNew(first) ? `${first.key ? 'written at' : 'from'} ${origin}` : 'delivered late';
  return [`${text}${more}${topic ? ` (topic ${topic})` : ''}`, how];
}

/**
 * keepPlaces leaves the nodes of a network on the map where they were, and puts a new one beside a peer.
 * @param {Data | undefined} before
 * @param {Data} data
 * @returns {Data['map']}
 */
function keepPlaces(before, { kind, seed, ids, edges }) {
  if (!before?.map || before.kind !== kind || before.seed !== seed) {
    return undefined;
  }
  const places = new Map(before.ids.map((id, i) => [id, { x: before.map.x[i], y: before.map.y[i] }]));
  const gap = 6000 / Math.sqrt(ids.length);
  const now = ids.map((id, i) => {
    const peer = edges?.find((_, end) => edges[end ^ 1] === i); // they are pairs
    const { x, y } = places.get(ids[peer]) ?? { x: 0, y: 0 };
    return places.get(id) ?? { x: x + gap * Math.cos(id), y: y + gap * Math.sin(id) };
  });
  return { x: now.map(({ x }) => x), y: now.map(({ y }) => y) };
}
