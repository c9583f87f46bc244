// @ts-check
// What the picture of a running network shows: the network as it is now, or the slow replay of a message.
import { element, find, fromHTML } from '../base/dom.js';
import { nodeText, shorten } from '../base/words.js';
import { Members } from '../run/members.js';
import { Places } from './network_places.js';

/** @typedef {import('./network.js').Data} Data */
/** @typedef {import('./network.js').State} State */

const root = document.documentElement;
const maxTitle = 32; // characters
const maxWrites = 5; // entries in the list of the replays of values
const deliveredLate = 'delivered late';

const markup = `
  <div id="tense">
    <b id="tense-name"></b><span id="tense-about"></span><button id="to-present">Back to live</button>
  </div>`;

export class Stage {
  /** @type {State | undefined} */
  #state;
  /** @type {Data | undefined} the recording in the picture */
  #replayed;
  /** @type {Data | undefined} the recording that the user has last asked for */
  #chosen;
  #fingerprint = ''; // of the state, without the views of a membership
  #views = ''; // the fingerprint of those views
  #isStale = false; // the network has changed since the picture was made
  #isBusy = false; // under load
  #places = new Places();

  /**
   * @param {import('../app.js').Page} page
   * @param {import('./network_keys.js').SharedState} keys
   * @param {(replayed: Data | undefined) => void} onshow is called with each replay, or with nothing for the present
   */
  constructor(page, keys, onshow) {
    this.page = page;
    this.keys = keys;
    this.onshow = onshow;
    find('playback').prepend(fromHTML(markup));
    find('to-present').addEventListener('click', () => this.showPresent());
    const speed = /** @type {HTMLInputElement} */ (find('speed'));
    speed.stepUp(); // the network moves on during a replay, so that should be short
    speed.dispatchEvent(new Event('input'));
  }

  /**
   * update notes whether the picture must be made again. A membership changes its views all the time: that must not
   * take away a replay that somebody looks at, or a button under the mouse.
   * @param {State} state
   * @returns {void}
   */
  update(state) {
    const { sides: [side], player } = this.page;
    const { members } = this.#state = state;
    const others = members?.others?.filter((_, i) => members.standing_links || members.what[i] !== 'peers');
    const edges = members ? undefined : state.edges; // with a membership, they follow its views
    const fingerprint = JSON.stringify({ ...state, members: undefined, edges });
    const views = JSON.stringify([others, state.edges]);
    this.#isStale ||= fingerprint !== this.#fingerprint || views !== this.#views && !this.#replayed;
    this.#fingerprint = fingerprint;
    this.#views = views;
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
   * add replays a new recording at once, in place of an older one. It does not interrupt a replay that the user has
   * asked for, or the charts of a load; the new message or value then only appears in its list.
   * @param {Data} data
   * @returns {Promise<void>}
   */
  async add(data) {
    const recording = { ...data, messages: this.keys.color(data.messages) };
    if (!recording.traces) {
      this.#listWrite(recording);
    }
    const { player } = this.page;
    const isChosenPlaying = player.playing && this.#replayed && this.#replayed === this.#chosen;
    if (isChosenPlaying || this.#isBusy) {
      return;
    }

    await this.#replay(recording);
    if (recording.end > 0) {
      this.page.autoplay();
    }
    if (!player.playing) {
      player.go(player.end);
    }
  }

  /**
   * play replays a recording that the user has asked for.
   * @param {Data} recording
   * @returns {Promise<void>}
   */
  async play(recording) {
    this.#chosen = recording;
    await this.#replay(recording);
    find('stage').scrollIntoView({ block: 'nearest' });
    this.page.player.play();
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
    this.#places.clear();
    find('writes').replaceChildren();
  }

  /**
   * @param {Data} recording
   * @returns {Promise<void>}
   */
  #replay(recording) {
    recording.traces?.forEach(({ text }, i) => recording.messages[i].text = text); // without control characters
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
    data.isOfRunningNetwork = true;
    data.map ??= this.#places.mapOf(data);
    root.classList.toggle('resting', !replayed);
    find('tense-name').textContent = replayed ? 'Replay' : 'Live';
    find('tense-about').textContent = about;
    for (const button of find('writes').querySelectorAll('button')) {
      button.ariaCurrent = String(Boolean(replayed) && button.value === about);
    }
    if (replayed) {
      const [what, how] = entryOf(replayed);
      replayed.isCatchUp = how === deliveredLate;
      replayed.title = `${replayed.isCatchUp ? 'Catch-up' : 'Replay'}: ${shorten(what, maxTitle)}`;
    }
    this.onshow(replayed);

    await page.show([data]);
    this.#places.remember(data);
  }

  /**
   * listWrite adds an entry that replays how values spread. The nodes keep no paths of values, so only the page has it.
   * @param {Data} recording
   * @returns {void}
   */
  #listWrite(recording) {
    const [what, how] = entryOf(recording);
    const button = element('button', { value: `${what}, ${how}`, title: 'Replay', onclick: () => this.play(recording) },
      element('span', {}, what), ' ', element('small', {}, how));
    const buttons = [...find('writes').querySelectorAll('button')];
    const kept = buttons.filter(({ value }) => value !== button.value).slice(0, maxWrites - 1);
    buttons.filter((old) => !kept.includes(old)).forEach((old) => old.parentElement.remove());
    find('writes').prepend(element('li', {}, button));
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
  const text = shorten(first.text, more || topic ? 16 : 60);
  const origin = first.origin < 0 ? 'a removed node' : `node ${nodeText(recording, first.origin)}`;
  const how = isNew(first) ? `${first.key ? 'written at' : 'from'} ${origin}` : deliveredLate;
  return [`${text}${more}${topic ? ` (topic ${topic})` : ''}`, how];
}
