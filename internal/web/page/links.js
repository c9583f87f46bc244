// Links, and what goes over them: first copies as a tree, packets, and the path to the chosen node.
import { themes } from './colors.js';
import { disc, fill, stroke } from './nodes.js';
import { kinds, range } from './recording.js';

// How packets look.
const looks = {
  [kinds.first]: { color: 'first', size: 1, alpha: 1, trail: 0.75 },
  [kinds.duplicate]: { color: 'duplicate', size: 0.75, alpha: 0.85, trail: 0.35 },
  [kinds.lost]: { color: 'lost', size: 1, alpha: 1, lost: true },
  [kinds.control]: { color: 'control', size: 0.6, alpha: 0.9 },
};

// goesAround says that a link joins opposite ends of a torus. It is shown as a stub at both ends.
const goesAround = ({ x, y, longestLink }, a, b) => Math.hypot(x[b] - x[a], y[b] - y[a]) > longestLink;

// placeOnLink returns where a packet is after a part of its way from one node to the other.
export function placeOnLink(view, a, b, progress) {
  const { x, y, radius } = view;
  const length = Math.hypot(x[b] - x[a], y[b] - y[a]) || 1;
  const rim = Math.min(0.8 * radius, 0.4 * length);
  let way = rim + progress * (length - 2 * rim);
  if (goesAround(view, a, b)) {
    way = progress < 0.5 ? -radius * (1 + 2.4 * progress) : length + radius * (3.4 - 2.4 * progress);
  }
  return [x[a] + (x[b] - x[a]) * way / length, y[a] + (y[b] - y[a]) * way / length];
}

// traceLink adds a link, or a part of it, to the path that is about to be stroked.
function traceLink(c, view, a, b, begin = 0, end = 1) {
  c.moveTo(...placeOnLink(view, a, b, begin));
  if (begin < 0.5 && end >= 0.5 && goesAround(view, a, b)) {
    c.lineTo(...placeOnLink(view, a, b, 0.499));
    c.moveTo(...placeOnLink(view, a, b, 0.5));
  }
  c.lineTo(...placeOnLink(view, a, b, end));
}

function strokeLinks(c, view, links, color, width) {
  stroke(c, color, width, () => links.forEach(([a, b]) => traceLink(c, view, a, b)));
}

// amongLiving leaves out the links of crashed nodes, so one sees what is left of the network.
function amongLiving(view, links) {
  const down = new Set(view.recording.down(view.time));
  return links.filter(([a, b]) => !down.has(a) && !down.has(b));
}

export function paintLinks(c, view) {
  const { edges, members } = view.recording;
  const { background, link } = themes[view.theme];
  const links = members?.links() ?? range(0, edges.length / 2).map((i) => [edges[2 * i], edges[2 * i + 1]]);
  fill(c, background, () => c.rect(0, 0, view.width, view.height));
  c.globalAlpha = Math.min(0.32, 4 / Math.sqrt(links.length)); // many links would hide the nodes
  strokeLinks(c, view, amongLiving(view, links), link, Math.max(0.6, view.radius / 9));
  c.globalAlpha = 1;
}

// paintView shows the peers of the chosen node, also those that have crashed.
export function paintView(c, view) {
  const links = view.recording.members.linksOf(view.chosen);
  strokeLinks(c, view, links, themes[view.theme].link, Math.max(1, view.radius / 9));
}

export function paintBrokenLinks(c, view) {
  const { background, fault } = themes[view.theme];
  const links = amongLiving(view, view.recording.brokenLinks(view.time));
  const width = Math.max(1, view.radius / 9);
  // Of a link that is cut in one direction, the half at the receiver is broken.
  const trace = () => links.forEach(([a, b, oneWay]) => traceLink(c, view, a, b, oneWay ? 0.5 : 0));
  if (!view.recording.judged) { // there, it must stay visible that the value crossed a link before it broke
    stroke(c, background, 2 * width, trace);
  }
  c.setLineDash([3 * width, 4 * width]);
  stroke(c, fault, width, trace);
  c.setLineDash([]);
}

// paintTree paints the links over which first copies came, unless a membership has given them up.
export function paintTree(c, view, deliveries) {
  const { several, radius, recording: { n, members, deliveries: { node, from } } } = view;
  const stands = (i) => !members?.standing_links || members.mayBePeer(node[i], from[i]);
  const shown = several || n > 3000 ? [] : deliveries.filter((i) => from[i] >= 0 && stands(i));
  c.globalAlpha = n > 1000 ? 0.5 : 0.85;
  for (const [color, group] of Map.groupBy(shown, (i) => view.colorOf(i))) {
    strokeLinks(c, view, group.map((i) => [from[i], node[i]]), color, Math.max(0.8, radius / 5));
  }
  c.globalAlpha = 1;
}

// paintPath shows how the chosen node got the message, or each of all messages.
export function paintPath(c, view) {
  const { x, y, radius, chosen, recording } = view;
  const { first } = themes[view.theme];
  const width = Math.max(2, radius * 0.3);
  if (chosen < 0) {
    return;
  }
  for (const message of range(view.oldest, recording.messages.length)) {
    const path = recording.path(chosen, view.time, message);
    const links = path.slice(1).map((node, i) => [path[i], node]);
    strokeLinks(c, view, links, view.signalColor(message, first), width);
  }
  stroke(c, first, width, () => disc(c, x[chosen], y[chosen], Math.max(9, radius * 1.5)));
}

export function paintPackets(c, view, wanted) {
  const { kind, message } = view.recording.packets;
  const isShown = (i) => message[i] < 0 || message[i] >= view.oldest;
  const flying = view.recording.inFlight(view.time).filter(isShown);
  for (const one of wanted) {
    const look = looks[one];
    const color = themes[view.theme][look.color];
    const colorOf = (i) => look.trail ? view.signalColor(message[i], color) : color;
    Map.groupBy(flying.filter((i) => kind[i] === one), colorOf)
      .forEach((packets, each) => paintAlike(c, view, packets, each, look));
  }
  c.globalAlpha = 1;
}

function paintAlike(c, view, packets, color, look) {
  const { from, to, start, end } = view.recording.packets;
  const size = look.size * Math.max(1, Math.min(view.radius * 0.42, 3 + view.radius * 0.13));
  const progress = (i) => (view.time - start[i]) / (end[i] - start[i]);
  const shrinking = view.recording.judged ? 0.5 : 2; // a lost one is gone half-way, or lasts until its cross
  const left = (i) => look.lost ? Math.max(0, 1 - shrinking * progress(i)) : 1;
  const crowded = Math.min(1, Math.sqrt(1000 / packets.length));
  if (look.trail && crowded === 1) {
    c.globalAlpha = look.trail;
    stroke(c, color, size * 0.8, () => packets.forEach((i) =>
      traceLink(c, view, from[i], to[i], Math.max(0, progress(i) - 0.22), progress(i))));
  }
  c.globalAlpha = look.alpha * crowded;
  fill(c, color, () => packets.forEach((i) =>
    disc(c, ...placeOnLink(view, from[i], to[i], progress(i)), size * left(i))));
}
