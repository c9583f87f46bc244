// One side of the picture: a network, and in large figures how many of its nodes have the message.
import { fromHTML } from './dom.js';
import { JudgedRecording } from './judged.js';
import { Recording } from './recording.js';
import { rings } from './rings.js';
import { Spread } from './spread.js';
import { View } from './view.js';

const maps = new Map(); // by network: two sides often have the same one, and so has the next run
const regular = ['grid', 'torus', 'tree', 'line', 'circular', 'star', 'smallworld'];

const markup = `
  <figure>
    <canvas role="img"></canvas>
    <figcaption>
      <span class="title"></span><strong class="coverage"></strong><small class="count"></small>
      <small class="about"></small><small class="outcome"></small>
      <small class="note"></small>
    </figcaption>
  </figure>`;

export class Side {
  constructor(data) {
    this.data = data;
    this.recording = data.judged ? new JudgedRecording(data) : new Recording(data);
    this.box = fromHTML(markup).firstElementChild;
    this.caption = this.box.querySelector('figcaption');
    this.caption.children[0].textContent = data.title;
    this.about = `${data.topology ?? data.kind}, ${amount(data.ids.length, 'node')}, seed ${data.seed}`;
    this.caption.children[3].textContent = this.about;
    this.view = new View(this.box.querySelector('canvas'), this.recording);
    this.caption.querySelector('.note').textContent = data.note ? `Note: ${data.note}` : '';
    if (data.judged) {
      this.caption.querySelector('.outcome').textContent = outcome(this.recording);
      this.caption.classList.toggle('failed', data.judged.missing.length > 0);
    }
    this.spread = new Spread(this.recording);
    this.half = this.spread.timeTo(50);
    this.all = this.spread.timeTo(100);
    this.resized = new ResizeObserver(() => {
      this.view.reserved = { width: this.caption.offsetWidth + 30, height: this.caption.offsetHeight + 12 };
      this.view.resize();
    });
    this.resized.observe(this.box);
    this.resized.observe(this.caption);
  }

  // stops returns when something arrived, or members changed. With hops it returns when all have it that ever
  // get it over one hop, over two, and so on; or the rounds.
  stops(hops) {
    const { deliveries: { at, hop }, round, end, members } = this.recording;
    if (!hops) {
      return at.concat(members?.turns ?? []);
    }
    if (round) {
      return Array.from({ length: end / round + 1 }, (_, i) => i * round);
    }
    const known = hop.map((count, i) => [count, at[i]]).filter(([count]) => count >= 0);
    return Object.values(Object.fromEntries(known)); // the last one of each
  }

  // usualLayout is a map where one can read it: for few nodes and for regular networks.
  get usualLayout() {
    return this.recording.n <= 100 || regular.includes(this.data.kind) ? 'map' : 'rings';
  }

  // place puts the nodes where they were before, or else where the layout wants them.
  async place(layout, ask, places) {
    this.layout = layout;
    this.places = places ?? (layout === 'map' ? await this.map(ask) : rings(this.recording));
    this.view.place(this.places, layout);
  }

  // map asks where gossip plot puts the nodes. That becomes a part of the data: a saved page needs it.
  async map(ask) {
    const { kind, seed, groups, ids, edges } = this.data;
    const network = { kind, seed, groups, ids, edges };
    if (this.data.members && kind === 'line') {
      network.kind = 'circular'; // on a line all links would lie on each other
    }
    const key = JSON.stringify(network);
    if (!this.data.map && !maps.has(key)) {
      maps.set(key, ask('/map', network));
      maps.get(key).catch(() => maps.delete(key)); // to ask again
    }
    return this.data.map ??= await maps.get(key);
  }

  // time writes a moment: rounds where the run has them, and in a judged run as its reasons and faults do.
  time(t) {
    const { round, judged, decimals } = this.recording;
    if (round) {
      return `round ${Math.floor(t / round)}`;
    }
    return judged ? `${(t / 1e6).toFixed(decimals)}s` : timeText(t);
  }

  /**
   * @param {number} t a moment
   * @returns {string} how long it took until then; in a judged run, since a client submitted the value
   */
  duration(t) {
    const { judged, messages, firstUnknown } = this.recording;
    if (!judged) {
      return this.time(t);
    }
    const bound = firstUnknown <= t ? 'at most ' : ''; // an arrival from an unknown sender may have been earlier
    return bound + timeText(t - messages[0].at);
  }

  draw(t) {
    this.t = t;
    this.now = this.spread.at(t);
    this.view.draw(t);
    const { has, wanted, coverage } = this.now;
    const { finals, audience, topic } = this.recording;
    const counted = finals.length > 1 ? `${number(wanted)} deliveries` : amount(wanted, audience.noun);
    const total = topic ? `${counted} (topic ${topic})` : counted;
    const changed = audience.changedAt(t).filter((node) => audience.counts(node)).length;
    const forged = changed > 0 ? `, ${amount(changed, 'node')} with a changed text` : '';
    const isEmpty = this.recording.messages.length === 0;
    setText(this.caption.children[1], isEmpty ? '' : `${Math.floor(coverage * 100)}%`);
    setText(this.caption.children[2], isEmpty ? 'no messages' : `${number(has)} of ${total}${forged}`);
  }

  remove() {
    this.resized.disconnect();
    this.box.remove();
  }
}

const timeText = (t) => t < 1e6 ? `${(t / 1e3).toFixed(1)} ms` : `${(t / 1e6).toFixed(2)} s`;

/**
 * @param {JudgedRecording} recording
 * @returns {string} the result of the final reads
 */
function outcome({ judged: { missing }, n }) {
  return missing.length > 0 ? `missing at ${number(missing.length)} of ${amount(n, 'node')} at the end`
    : 'no final read lacks it';
}

// setText leaves the page alone if nothing changed, since this happens at each frame.
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

export const number = new Intl.NumberFormat('en').format;

/**
 * @param {number} count
 * @param {string} thing a noun in the singular
 * @returns {string} such as "1 hop" or "1,200 packets"
 */
export function amount(count, thing) {
  return `${number(count)} ${thing}${count === 1 ? '' : 's'}`;
}
