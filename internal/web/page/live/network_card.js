// @ts-check
// The peers and the messages of the selected node, as list-peers and get-messages print them. The picture highlights
// the links to the peers, and the path that the user points at.
import { element, find, fromHTML } from '../base/dom.js';
import { number } from '../base/words.js';
import { emptyPage, PagedList, sentTime, showItems } from './network_pages.js';

/** @typedef {{id: number, text: string}} Peer */

/**
 * Inspected is inspectedNode of network_node.go.
 * @typedef {import('./network_pages.js').MessagePage & {peers: Peer[]}} Inspected
 */

/** @type {Inspected} */
const nothing = { ...emptyPage, peers: [] };

// The card has no further <p>, because the page writes the text of a replay into its paragraphs.
const markup = `
  <div id="node-holds">
    <div class="heading"><h3>Peers <b id="peer-count"></b></h3><code id="peers-command"></code></div>
    <ul id="peers"></ul>
    <div class="heading"><h3>Messages <b id="held-count"></b></h3><code id="messages-command"></code></div>
    <div id="path-hint" class="hint">Each copy has a path. Point at one to draw it.</div>
    <ul id="held"></ul>
  </div>
  <h3 id="in-replay"></h3>`;

export class NodeCard {
  /** @type {number | undefined} the ID of the selected node, if that is running */
  #id;
  #skip = 0;
  #shown = nothing;
  #isAsking = false;
  #isOutdated = false; // the node or the page has changed since the last request began
  /** @type {number[]} the IDs on the path under the pointer or with the focus */
  #pointed = [];
  /** @type {HTMLButtonElement | undefined} a path that was clicked, and so stays in the picture */
  #pinned;

  /** @param {import('../app.js').Page} page */
  constructor(page) {
    this.page = page;
    find('node-now').after(fromHTML(markup));
    this.pages = new PagedList(find('held'), (message) => this.#itemOf(message), (skip) => {
      this.#skip = skip;
      this.refresh();
    });
  }

  /**
   * select shows a node. It must also be called for each new picture, which has no highlights yet.
   * @param {number | undefined} id undefined if no running node is selected
   * @returns {void}
   */
  select(id) {
    find('node-holds').hidden = id === undefined;
    if (id === this.#id) {
      return this.#highlight();
    }

    this.#id = id;
    this.#skip = 0;
    this.#show(nothing);
    find('node-holds').ariaBusy = 'true';
    find('peers-command').textContent = `list-peers ${id}`;
    find('messages-command').textContent = `get-messages ${id}`;
    this.refresh();
  }

  /**
   * refresh asks the node again. Only one request is open at a time.
   * @returns {Promise<void>}
   */
  async refresh() {
    this.#isOutdated = true;
    while (this.#isOutdated && !this.#isAsking && this.#id !== undefined) {
      const request = { node: this.#id, skip: this.#skip };
      this.#isOutdated = false;
      this.#isAsking = true;
      const reply = await this.page.ask('/network/node', request)
        .catch(({ message }) => ({ ...nothing, problem: message }));
      this.#isAsking = false;

      if (request.node === this.#id && request.skip === this.#skip) {
        this.#show(reply);
        find('node-holds').ariaBusy = 'false';
      }
    }
  }

  /**
   * noteReplay names the message that the end of the card tells about. A pinned path would seem to be one of its paths.
   * @param {string} title of a new replay
   * @returns {void}
   */
  noteReplay(title) {
    find('in-replay').textContent = title;
    this.#pin(undefined);
  }

  /**
   * @param {Inspected} node
   * @returns {void}
   */
  #show(node) {
    const isKnown = node !== nothing && !node.problem;
    this.#shown = node;
    find('peer-count').textContent = isKnown ? number(node.peers.length) : '';
    find('held-count').textContent = isKnown ? number(node.total) : '';
    find('path-hint').hidden = node.messages.length === 0;
    showItems(find('peers'), node.peers, (peer) => this.#peerItemOf(peer));
    this.pages.show(node);

    // A removed element gets no event when the pointer or the focus leaves it.
    if (!find('node-holds').querySelector('li button:is(:hover, :focus)')) {
      this.#pointed = [];
    }
    if (!this.#pinned?.isConnected) {
      this.#pinned = undefined;
    }
    this.#highlight();
  }

  /**
   * @param {Peer} peer
   * @returns {HTMLLIElement}
   */
  #peerItemOf({ id, text }) {
    const button = element('button', {}, text);
    button.addEventListener('click', () => this.page.choose(this.page.sides[0].data.ids.indexOf(id)));
    this.#drawWhilePointed(button, [this.#id, id]);
    return element('li', {}, button);
  }

  /**
   * @param {import('./network_pages.js').Listed} message
   * @returns {HTMLLIElement}
   */
  #itemOf(message) {
    const paths = message.paths.map(({ ids, text }) => {
      const button = element('button', { value: String(ids), ariaPressed: 'false' }, text);
      button.addEventListener('click', () => this.#pin(button));
      this.#drawWhilePointed(button, ids);
      return element('li', {}, button);
    });
    const head = element('div', {}, element('small', {}, sentTime(message)), element('b', {}, message.text));
    return element('li', {}, head, element('ul', { className: 'paths' }, ...paths));
  }

  /**
   * @param {HTMLButtonElement} button
   * @param {number[]} path IDs
   * @returns {void}
   */
  #drawWhilePointed(button, path) {
    const paths = { pointerenter: path, focus: path, pointerleave: [], blur: [] };
    for (const [type, pointed] of Object.entries(paths)) {
      button.addEventListener(type, () => {
        this.#pointed = pointed;
        this.#highlight();
      });
    }
  }

  /**
   * pin keeps a path in the picture, or ends that. A touch screen has no other way to point.
   * @param {HTMLButtonElement | undefined} button
   * @returns {void}
   */
  #pin(button) {
    this.#pinned?.setAttribute('aria-pressed', 'false');
    this.#pinned = button === this.#pinned ? undefined : button;
    this.#pinned?.setAttribute('aria-pressed', 'true');
    this.#highlight();
  }

  /** @returns {void} */
  #highlight() {
    const { sides: [side], player } = this.page;
    if (!side) {
      return;
    }

    const pinned = this.#pinned?.value.split(',').map(Number) ?? [];
    const path = this.#pointed.length > 0 ? this.#pointed : pinned;
    const indexesOf = (/** @type {number[]} */ ids) =>
      ids.map((id) => side.data.ids.indexOf(id)).filter((node) => node >= 0);
    side.view.peers = indexesOf(this.#shown.peers.map(({ id }) => id));
    side.view.pointedPath = path;
    side.view.pointed = indexesOf(path).filter((node) => node !== side.view.chosen);
    side.view.draw(player.t);
  }
}
