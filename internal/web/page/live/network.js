// @ts-check
// The live view: follows what the server reports about the running network, and passes it to the parts of the
// view. What the user does here is done to the real nodes, by commands of the gossip program.
import { find } from '../base/dom.js';
import { NodeActions } from './network_actions.js';
import { NodeCard } from './network_card.js';
import { EstimateChart, LoadCharts } from './network_charts.js';
import { Commands } from './network_commands.js';
import { Faults } from './network_faults.js';
import { StartForm } from './network_form.js';
import { SharedState } from './network_keys.js';
import { MessageList } from './network_messages.js';
import { NetworkPanel } from './network_panel.js';
import { Stage } from './network_stage.js';
import { networkStatus } from './network_start.js';
import { TraceTable } from './network_trace.js';

/** @typedef {import('../app.js').Page} Page */

/**
 * Data is the part of Recording in recording.go that the live view reads or writes.
 * @typedef {object} Data
 * @property {string} title
 * @property {string} protocol
 * @property {string} kind
 * @property {number} seed
 * @property {number[]} ids
 * @property {string[]} [names]
 * @property {number[] | null} edges pairs of indexes
 * @property {import('../base/value_colors.js').Message[] | null} messages
 * @property {Record<'node' | 'from' | 'at' | 'hop' | 'message', number[] | null>} deliveries
 * @property {Record<'from' | 'to', number[] | null>} packets
 * @property {import('./network_trace.js').Trace[]} [traces] one for each message; absent if values spread
 * @property {number} end
 * @property {boolean} [isOfRunningNetwork] set by the page
 * @property {boolean} [isCatchUp] set by the page
 * @property {string} [topic]
 * @property {{others?: unknown[], what: string[], standing_links: boolean}} [members]
 * @property {{x: number[], y: number[]}} [map]
 */

/**
 * Fault is one that is in force.
 * @typedef {object} Fault
 * @property {string} name for gossip heal
 * @property {string} fault in words
 * @property {number} [kind] absent for a setting of all links
 * @property {number[]} [nodes]
 * @property {number} [run] present if a command has injected the fault into the running network
 */

/**
 * State is networkState of network_state.go.
 * @typedef {Data & {states: string[], addrs: string[], faults: Fault[], topology: string, computes: string,
 *   membership: string, topics: string[], can_lie: boolean, durable: boolean, started_ms: number}} State
 */

/**
 * Report is a line from the server. It has one of these fields.
 * @typedef {object} Report
 * @property {{message: string, hint: string}} [ended] why no network runs
 * @property {State} [state]
 * @property {Data} [recording]
 * @property {import('./network_pages.js').MessagePage} [messages] the newest ones that the nodes hold
 * @property {import('./network_keys.js').Key[]} [keys]
 * @property {import('./network_charts.js').Load} [load]
 * @property {[number, number]} [estimates] the lowest and the highest
 */

const root = document.documentElement;

/**
 * showNetwork follows the network for as long as the page is open.
 * @param {Page} page
 * @returns {Promise<never>}
 */
export async function showNetwork(page) {
  root.classList.add('connecting');
  const view = new LiveView(page, await networkStatus(page));
  let connection = new AbortController();
  document.addEventListener('visibilitychange', () => {
    connection.abort(); // browsers open only six to a server, so a hidden tab has none
    connection = new AbortController();
  });
  for (;;) {
    if (!document.hidden) {
      const { signal } = connection;
      for await (const report of readReports(signal)) {
        await view.take(report).catch(page.fail);
      }
      view.noteConnection(signal.aborted);
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

/**
 * @param {AbortSignal} signal
 * @returns {AsyncGenerator<Report>} what the server reports, until the connection ends for any reason
 */
async function* readReports(signal) {
  try {
    const reply = await fetch('/network', { method: 'POST', signal });
    const reader = reply.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      const lines = (rest + part.value).split('\n');
      rest = lines.pop();
      yield* lines.map((line) => JSON.parse(line));
    }
  } catch {
    // The caller says that the connection is lost, and tries again.
  }
}

class LiveView {
  #copies = 0; // that have arrived at all nodes, as of the last report

  /**
   * @param {Page} page
   * @param {import('./network_start.js').Status} status
   */
  constructor(page, status) {
    const commands = this.commands = new Commands(page, status.flags);
    this.panel = new NetworkPanel(page, commands, status.name);
    this.form = new StartForm(page, commands, status);
    this.faults = new Faults(page, commands);
    this.keys = new SharedState(() => this.stage.showPresent());
    this.messages = new MessageList(page, (source) => this.replay(source));
    this.trace = new TraceTable();
    this.stage = new Stage(page, this.keys, (replayed) => {
      this.messages.markReplayed(replayed?.traces ?? []);
      this.trace.show(replayed);
      if (replayed) {
        this.card.noteReplay(replayed.title);
      }
    });
    this.load = new LoadCharts();
    this.estimates = new EstimateChart();
    this.actions = new NodeActions(page, commands, this.panel, this.faults);
    this.card = new NodeCard(page);
    Object.assign(page, { nodeActions: (/** @type {number} */ node) => this.actions.of(node) });
    page.onchoose = () => this.showSelection();
    find('send').addEventListener('submit', () => this.messages.turn(0));
    page.onrestyle = () => {
      this.load.recolor();
      this.estimates.recolor();
    };
    this.page = page;
  }

  /**
   * @param {Report} report
   * @returns {Promise<void>}
   */
  async take({ ended, state, recording, messages, keys, load, estimates }) {
    this.noteConnection(true);
    if (ended) {
      return this.end(ended.message);
    }
    if (state) {
      if (state.started_ms !== this.state?.started_ms) {
        this.clear(); // one network may replace another between two reports
      }
      this.state = state;
      root.classList.remove('connecting', 'no-network');
      [this.form, this.panel, this.faults, this.actions, this.keys, this.stage].forEach((part) => part.update(state));
    }
    if (messages) {
      this.messages.take(messages);
    }
    if (keys) {
      this.keys.take(keys);
      this.stage.noteKeys();
    }
    if (estimates) {
      this.estimates.add(this.state.computes, ...estimates);
    }
    if (load) {
      this.stage.noteLoad(this.load.add(load, this.state.ids.length));
    }
    if (recording) {
      this.load.hideIfOld();
      await this.stage.add(recording);
    }
    await this.stage.refresh();

    // A duplicate adds a path to a message, but causes no other report than the load.
    const copies = load ? load.deliveries + load.duplicates : this.#copies;
    if (state || messages || keys || recording || copies !== this.#copies) {
      this.#copies = copies;
      this.showSelection();
      this.card.refresh();
    }
  }

  /**
   * @param {boolean} isWorking false if the server has ended the connection, or cannot be reached
   * @returns {void}
   */
  noteConnection(isWorking) {
    find('offline').hidden = isWorking;
    root.classList.toggle('offline', !isWorking);
  }

  /**
   * replay asks the nodes how a message from the list has spread, and shows that.
   * @param {import('./network_pages.js').Source} source
   * @returns {Promise<void>}
   */
  async replay(source) {
    await this.stage.play(await this.page.ask('/network/trace', source));
  }

  /**
   * end removes what was shown of a network, and offers to start one.
   * @param {string} reason
   * @returns {void}
   */
  end(reason) {
    root.classList.remove('connecting');
    root.classList.add('no-network');
    document.title = 'gossip: no network is running';
    this.clear();
    this.form.show(reason);
    scrollTo(0, 0);
  }

  /** @returns {void} */
  clear() {
    [this.stage, this.messages, this.keys, this.load, this.estimates].forEach((part) => part.clear());
  }

  /**
   * showSelection says how the selected node is now.
   * @returns {void}
   */
  showSelection() {
    const { sides: [side], chosen } = this.page;
    const id = side?.data.ids[chosen];
    this.panel.noteSelection(id);
    if (id === undefined) {
      return this.card.select(undefined);
    }

    const condition = this.panel.conditionOf(id);
    const address = this.state.addrs[this.state.ids.indexOf(id)];
    find('node-address').textContent = [address, condition].filter(Boolean).join(', ');
    find('node-now').textContent = [...this.panel.faultsOf(id), ...this.keys.heldBy(id)].join('\n');
    this.card.select(condition === 'running' ? id : undefined);
  }
}
