// The figures beside the picture: a table, curves, and the chosen node.
import { Chart } from './charts.js';
import { maxHues, messageColor } from './colors.js';
import { describeLinks } from './overlay.js';
import { kinds } from './recording.js';
import { amount, number, setText } from './side.js';

const points = 160; // of each curve
const copiesRow = 'message copies'; // shown only if some packets are none

const rows = {
  'packets sent': ({ now }) => number(now.sent),
  'packets per node': ({ now, recording }) => (now.sent / recording.n).toFixed(2),
  [copiesRow]: ({ now }) => number(now.copies),
  'duplicates': ({ now }) => number(now.duplicates),
  'longest path': longestPath,
  'time to 50%': (side) => side.half <= side.t ? side.duration(side.half) : '–',
  'time to 100%': (side) => side.all <= side.t ? side.duration(side.all) : '–',
};

export class Figures {
  charts = [];

  // The table has a head for two sides, and no rows yet.
  constructor(table, box) {
    this.box = box;
    this.cells = Object.keys(rows).map((name) => {
      const row = table.tBodies[0].insertRow();
      row.insertCell().textContent = name;
      return [row.insertCell(), row.insertCell()];
    });
    this.copies = this.cells[Object.keys(rows).indexOf(copiesRow)][0].parentElement;
  }

  // show draws curves of a whole run.
  show(sides, { start, end }) {
    const times = Array.from({ length: points + 1 }, (_, i) => start + (end - start) * i / points);
    const { round, judged } = sides[0].recording;
    this.copies.hidden = Boolean(judged) || sides.every(({ recording: { hasKeys, packets } }) =>
      hasKeys || !packets.kind.includes(kinds.control));
    const unit = round ? { length: round, name: 'rounds' } : judged && { length: 1e6, name: 's' };
    const chart = (title, lines, options) => {
      const made = new Chart(this.box, title, { lines, unit, ...options });
      made.set(times, ...lines.map((line) => times.map(line.value)));
      return made;
    };
    const flying = (side) => lineOf(side, (t) => side.recording.flying(t));
    this.charts.forEach((old) => old.remove());
    this.charts = [chart('Coverage', coverage(sides), { range: [0, 100], format: (value) => `${value}%` })];
    if (!judged || sides[0].recording.packets.kind.length > 0) {
      this.charts.push(chart('Packets in flight', sides.map(flying), { format: number }));
    }
  }

  draw(sides) {
    Object.values(rows).forEach((value, row) => {
      sides.forEach((side, i) => setText(this.cells[row][i], value(side)));
    });
  }
}

/**
 * @param {import('./side.js').Side} side
 * @returns {string} the highest hop count, which is unknown if a sender is
 */
function longestPath({ now, t, recording: { firstUnknown = Infinity } }) {
  if (t < firstUnknown) {
    return amount(now.hops, 'hop');
  }
  return now.hops > 0 ? `at least ${amount(now.hops, 'hop')}` : 'unknown';
}

function lineOf(side, value) {
  return { name: side.data.title, color: side.color, value };
}

// coverage has a line for each side, or for each message of a single side.
function coverage(sides) {
  const [{ recording, spread }] = sides;
  if (sides.length > 1 || recording.messages.length === 1) {
    return sides.map((side) => lineOf(side, (t) => 100 * side.spread.at(t).coverage));
  }
  return recording.messages.slice(0, maxHues).map(({ text }, i) => (
    { name: text, color: messageColor(i), value: (t) => 100 * spread.coverageOf(i, t) }
  ));
}

/**
 * @param {import('./side.js').Side} side
 * @param {number} node
 * @returns {string} how the node got the message, and whether it is Byzantine or holds a changed text
 */
export function describeNode(side, node) {
  const facts = [describeDelivery(side, node), ...side.recording.audience.describe(node, side.t)].join('; ');
  return [facts, describeLinks(side, node)].filter((line) => line).join('\n');
}

// describeDelivery says how a node got the message, or the last one of several.
function describeDelivery(side, node) {
  const { t, recording, recording: { deliveries, messages } } = side;
  const last = recording.deliveryOf(node, -1, t);
  if (recording.down(t).includes(node)) {
    return 'crashed';
  }
  if (last < 0) {
    return messages.length > 0 ? 'not reached yet' : 'live';
  }
  const message = deliveries.message[last];
  const name = messages.length > 1 ? messages[message].text : 'the message';
  const path = recording.path(node, t, message).map((index) => recording.names?.[index] || recording.ids[index]);
  const way = `after ${amount(path.length - 1, 'hop')}: ${path.join(' → ')}`;
  return path.length > 1 ? `received ${name} at ${side.time(deliveries.at[last])} ${way}` : `origin of ${name}`;
}
