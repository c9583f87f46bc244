// The running network. Each message is shown slowly when it has arrived. What one does here is done to the
// real nodes, by the commands of the gossip program.
import { Chart, cssColor } from './charts.js';
import { fromHTML } from './dom.js';
import { Members } from './members.js';
import { nodeText } from './names.js';
import { number } from './side.js';

const find = (id) => document.getElementById(id);
const maxSent = 5; // messages in the list
const maxLoads = 60; // seconds in the charts
const maxSpans = 600; // points in the chart of estimates
const benchSeconds = 10;

const charts = {
  'Deliveries and duplicates per second': ['deliveries', 'duplicates'],
  'Time to last delivery (ms)': ['slowest'],
  'Kilobytes per second': ['kilobytes'],
};

const markup = `
  <h2 id="nodes"></h2>
  <p id="in-force" class="hint"></p>
  <form id="send">
    <input aria-label="message text" placeholder="message text">
    <input name="topic" aria-label="topic" placeholder="topic" size="6" title="Only subscribers get the message">
    <button title="Send from the selected node (M)">send</button>
  </form>
  <div id="sent"></div>
  <form id="load">
    <label>load <input value="100" size="4" inputmode="numeric"> msg/s for 10 s</label><button>start</button>
  </form>
  <p><button id="add-node">add a node</button> <button id="heal">heal all faults</button></p>
  <pre id="said" class="hint" role="status"></pre>
  <div id="estimates"></div>
  <div id="live"></div>`;

export async function showNetwork(page) {
  page.panel.append(fromHTML(markup));
  const network = new Network(page);
  let connection = new AbortController();
  document.addEventListener('visibilitychange', () => {
    connection.abort(); // browsers open only six to a server, so a hidden tab has none
    connection = new AbortController();
  });
  for (;;) {
    if (!document.hidden) {
      await readLines(connection.signal, (line) => network.take(line)).catch(() => {
        find('said').textContent = document.hidden ? '' : 'Connection lost. Is gossip ui still running?';
      });
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

// readLines passes on what the server says, one line after the other, until it ends.
async function readLines(signal, take) {
  const reply = await fetch('/network', { method: 'POST', signal });
  const reader = reply.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    const lines = (rest + part.value).split('\n');
    rest = lines.pop();
    for (const line of lines) {
      await take(JSON.parse(line));
    }
  }
}

class Network {
  constructor(page) {
    this.page = page;
    this.state = { ids: [1], states: ['running'], faults: [], computes: '' }; // until the server says it
    this.loads = [];
    this.spans = []; // of the estimates: [µs, lowest, highest]
    this.charts = Object.entries(charts).map(([title, names]) => {
      const unit = { length: 1, name: 's' };
      return new Chart(find('live'), title, { lines: linesOf(names), format: number, unit });
    });
    find('sent').textContent = 'Select a node, then send a message from it.'; // until there is a message
    page.nodeActions = (node) => this.actions(node, page.sides[0].recording.ids[node]);
    page.onrestyle = () => this.recolor();
    page.addFault = (words) => this.run('fault', words);
    page.undoFault = () => this.run('heal', ...this.state.faults.splice(-1).map((fault) => fault.name));
    const on = (type, id, act) => find(id).addEventListener(type, (event) => {
      event.preventDefault();
      act();
    });
    on('submit', 'send', () => this.send());
    on('submit', 'load', () => this.bench());
    on('click', 'heal', () => this.run('heal'));
    on('click', 'add-node', () => this.run('add-node'));
  }

  /**
   * recolor applies the theme to the charts, which stay on the page when the recording changes.
   * @returns {void}
   */
  recolor() {
    Object.values(charts).forEach((names, i) => this.charts[i].recolor(linesOf(names)));
    this.estimates?.recolor(linesOf(['lowest', 'highest']));
  }

  // actions are the buttons of a node, with their keys. They ask before what cannot be taken back.
  actions(node, id) {
    const pause = this.state.faults.find((fault) => fault.name.startsWith('pause') && fault.nodes.includes(id));
    const name = nodeText(this.page.sides[0].recording, node);
    const ask = (question, command) => confirm(question) && this.run(command, id);
    const restart = () => ask(`Restart node ${name}? It will lose the messages in its memory.`, 'restart-node');
    const remove = () => ask(`Permanently remove node ${name}?`, 'remove-node');
    const enter = (question, example, command) => {
      const words = prompt(question, example)?.trim().split(/ +(.*)/, 2);
      return words && this.run(command, '--node', id, '--', ...words);
    };
    const { computes } = this.state;
    const lie = () => {
      const value = ['mean', 'median'].includes(computes) ? prompt('Value to report:', '1000')?.trim() : '';
      return value !== undefined && this.run('fault', value ? `lie ${id} with ${value}` : `lie ${id}`);
    };
    return [
      ...computes ? [] : [{ label: 'send', key: 'm', run: () => this.send() }],
      computes === 'mean'
        ? { label: 'set input', key: 'v', run: () => enter('New input value:', '1000', 'set-input') }
        : { label: 'set a key', key: 'v', run: () => enter('Key and value:', 'drink tea', 'set') },
      { label: 'crash', key: 'k', run: () => this.run('fault', `crash ${id}`), danger: true },
      pause ? { label: 'resume', key: 'u', run: () => this.run('heal', pause.name) }
        : { label: 'pause', key: 'u', run: () => this.run('fault', `pause ${id}`) },
      { label: 'restart', key: 'r', run: restart },
      { label: 'cut', key: 'c', run: () => this.run('fault', `cut ${id} -> all`) },
      { label: 'drop', key: 'd', run: () => this.run('fault', `drop ${id}`) },
      { label: 'corrupt', key: 'o', run: () => this.run('fault', `corrupt ${id}`) },
      { label: 'lie', key: 'y', run: lie },
      { label: 'partition', key: 'h', run: () => this.partition(node) },
      { label: 'remove', key: 'x', run: remove, danger: true },
    ];
  }

  // partition cuts the network in two, with the half around a node on one side.
  partition(node) {
    const { places: { x, y }, recording: { ids } } = this.page.sides[0];
    const distance = (i) => Math.hypot(x[i] - x[node], y[i] - y[node]);
    const nearest = [...ids.keys()].sort((a, b) => distance(a) - distance(b)).slice(0, ids.length / 2);
    this.run('fault', `partition ${nearest.map((i) => ids[i])}`);
  }

  // send gives the text to the chosen node, or else to the first that runs.
  send() {
    const { chosen, sides: [{ recording }] } = this.page;
    const node = recording.ids[chosen] ?? this.state.ids[this.state.states.indexOf('running')];
    const [text, topic] = [...find('send').elements].map(({ value }) => value);
    this.run('send-message', ...topic.trim() ? [`--topic=${topic.trim()}`] : [], '--', node, text || 'Hello');
  }

  // bench sends as many messages a second as the form says, once at a time.
  async bench() {
    const [{ value: rate }, start] = find('load').elements;
    start.disabled = true;
    await this.run('bench', '--rate', rate, '--messages', Math.ceil(rate * benchSeconds));
    start.disabled = false;
  }

  // run lets the gossip program carry out a command. What comes of it is shown when the server reports it.
  async run(...words) {
    this.page.player.pause();
    const said = await this.page.ask('/do', words.map(String)).catch(this.page.fail);
    find('said').textContent = shorten(said ?? '').trim();
  }

  // take shows what the server says, but nothing new while a message is played.
  async take({ state, recording, load, ended, estimates }) {
    if (ended) {
      find('nodes').textContent = ended.message;
      find('in-force').textContent = ended.hint;
    }
    if (state) {
      this.takeState(state);
      const counts = [...Map.groupBy(state.states, String)].map(([how, nodes]) => `${nodes.length} ${how}`);
      find('nodes').textContent = `nodes: ${counts.join(', ')}`;
      find('send').hidden = find('load').hidden = Boolean(state.computes);
      find('sent').hidden = Boolean(state.computes) && find('sent').children.length === 0;
      find('in-force').textContent = state.faults.map((fault) => fault.fault).join('\n');
    }
    if (estimates) {
      this.showEstimates(...estimates);
    }
    if (load) {
      this.showLoad(load);
    }
    if (recording) {
      this.list(recording);
    }
    if (!this.page.player.playing && (recording || this.changed)) {
      await this.show(recording);
    }
  }

  // takeState notes whether the picture must be made anew. The views of sampling change all the time: that
  // must not take away a message that somebody looks at, or a button under the mouse.
  takeState(state) {
    const { sides: [side], player } = this.page;
    const others = state.members?.others?.filter((_, i) =>
      state.members.standing_links || state.members.what[i] !== 'peers');
    const key = JSON.stringify({ ...state, members: others });
    this.changed ||= key !== this.key;
    Object.assign(this, { state, key });
    if (!this.changed && state.members && side?.recording.messages.length === 0) {
      side.data.members = state.members;
      side.recording.members = new Members(state.members, state.ids, state.names);
      player.go(player.t);
    }
  }

  // show plays a recording, or else shows the network without a message.
  async show(recording) {
    document.documentElement.classList.toggle('resting', !recording);
    this.page.layout = recording ? '' : 'map'; // without a message there are no rings
    this.changed = false;
    const data = recording ?? this.state;
    data.map ??= keepPlaces(this.page.sides[0]?.data, data);
    await this.page.show([data]);
    if (recording) {
      this.page.player.play();
    }
  }

  // list adds a button that shows the messages again. Old ones come again when they reach further nodes.
  list(recording) {
    const [{ text, origin, at }, ...rest] = recording.messages;
    const more = rest.length > 0 ? ` and ${rest.length} more` : '';
    const how = at < 0 ? 'delivered late' : `from node ${nodeText(recording, origin)}`;
    const topic = recording.topic ? ` (topic ${recording.topic})` : '';
    const button = document.createElement('button');
    button.textContent = `${text.length > 30 ? `${text.slice(0, 29)}…` : text}${more}${topic}, ${how}`;
    button.addEventListener('click', () => this.show(recording));
    const others = [...find('sent').children].filter((other) => other.textContent !== button.textContent);
    find('sent').hidden = false;
    find('sent').replaceChildren(button, ...others.slice(0, maxSent - 1));
  }

  // showEstimates draws the lowest and the highest estimate or test error. Estimates begin anew after a rest.
  showEstimates(low, high) {
    const learns = this.state.computes === 'model';
    const title = learns ? 'Test error' : 'Estimates';
    const write = (value) => learns ? value.toFixed(4) : value.toPrecision(6);
    const chart = this.estimates ??= new Chart(find('estimates'), title, {
      lines: linesOf(['lowest', 'highest']), format: number,
    });
    const [now, last] = [performance.now() * 1000, this.spans.at(-1)];
    if (!learns && now - last?.[0] > 2e6) {
      this.spans = [[now - 1e5, last[1], last[2]]];
    } else if (now - last?.[0] > 2e5) { // the server reports only changes
      this.spans.push([now - 1e5, last[1], last[2]]);
    }
    this.spans = [...this.spans.slice(-maxSpans), [now, low, high]];
    const column = (i) => this.spans.map((span) => span[i]);
    chart.set(column(0).map((t) => t - this.spans[0][0]), column(1), column(2));
    chart.box.firstChild.textContent = `${title}: ${write(low)} to ${write(high)}`;
  }

  // showLoad shows the charts while more messages come than anybody sends by hand.
  showLoad(load) {
    const { classList } = document.documentElement;
    this.loads = [...this.loads, load].slice(classList.contains('busy') ? -maxLoads : -4);
    const points = this.loads.slice(1).map((now, i) => {
      const before = this.loads[i];
      const rate = (name) => Math.max(0, now[name] - before[name]) * 1000 / (now.at - before.at);
      return {
        time: (now.at - load.at) / 1000, deliveries: rate('deliveries'), duplicates: rate('duplicates'),
        kilobytes: rate('bytes') / 1000, slowest: now.slowest_ms,
      };
    });
    const isLoad = (point) => point.deliveries > 2 * this.state.ids.length;
    classList.toggle('busy', points.slice(-3).filter(isLoad).length > 1);
    Object.values(charts).forEach((names, i) => {
      this.charts[i].set(...['time', ...names].map((name) => points.map((point) => point[name])));
    });
  }
}

function linesOf(names) {
  return names.map((name, i) => ({ name, color: cssColor(i === 0 ? '--left' : '--right') }));
}

// shorten leaves out faults, which are listed while they are in force, seeds, and most lines about a load.
function shorten(said) {
  const load = said.match(/^(delivered|latency) .*/gm);
  const known = /^(Injected ".*|Cleared ".*|seed: .*)$/gm;
  return load?.join('\n').replace(/ +/g, ' ') ?? said.replace(known, '');
}

// keepPlaces leaves the nodes of a network on the map where they were, and puts a new one beside a peer.
function keepPlaces(before, { kind, seed, ids, edges }) {
  if (!before?.map || before.kind !== kind || before.seed !== seed) {
    return undefined;
  }
  const places = new Map(before.ids.map((id, i) => [id, { x: before.map.x[i], y: before.map.y[i] }]));
  const gap = 6000 / Math.sqrt(ids.length);
  const now = ids.map((id, i) => {
    const peer = edges.find((_, end) => edges[end ^ 1] === i); // they are pairs
    const { x, y } = places.get(ids[peer]) ?? { x: 0, y: 0 };
    return places.get(id) ?? { x: x + gap * Math.cos(id), y: y + gap * Math.sin(id) };
  });
  return { x: now.map(({ x }) => x), y: now.map(({ y }) => y) };
}
