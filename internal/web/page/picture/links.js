// Links, and what goes over them: first copies as a tree, packets, and the path to the chosen node.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { eagerPeersOf } from '../run/eager.js';
import { kinds, range, refusals } from '../run/recording.js';
import { repairsOf } from '../run/repairs.js';
import { bendOf } from './bends.js';
import { lookOf, looks, traceShape } from './looks.js';
import { cross, disc, fill, stroke } from './nodes.js';

/** @typedef {import('./looks.js').Context} Context */
/**
 * @typedef {import('../run/recording.js').Recording & {ids?: number[], edges?: number[], round?: number,
 *   overlay?: import('../run/eager.js').Changes, judged?: object, pace?: object,
 *   packets: import('./looks.js').Packets}} Recording
 */
/** @typedef {import('./view.js').View & {recording: Recording}} View */

const maxTreeNodes = 3000;
const bentSegments = 16;

// goesAround says that a link joins opposite ends of a torus. It is shown as a stub at both ends.
const goesAround = ({ x, y, longestLink }, a, b) => Math.hypot(x[b] - x[a], y[b] - y[a]) > longestLink;

// placeOnLink returns where a packet is after a part of its way from one node to the other.
export function placeOnLink(view, a, b, progress) {
  const { x, y, radius } = view;
  const length = Math.hypot(x[b] - x[a], y[b] - y[a]) || 1;
  const rim = Math.min(0.8 * radius, 0.4 * length);
  let way = rim + progress * (length - 2 * rim);
  let aside = 0;
  if (goesAround(view, a, b)) {
    way = progress < 0.5 ? -radius * (1 + 2.4 * progress) : length + radius * (3.4 - 2.4 * progress);
  } else {
    aside = 4 * bendOf(view, a, b) * (way / length) * (1 - way / length);
  }
  const [right, down] = [(x[b] - x[a]) / length, (y[b] - y[a]) / length];
  return [x[a] + right * way - down * aside, y[a] + down * way + right * aside];
}

// traceLink adds a link, or a part of it, to the path that is about to be stroked.
export function traceLink(c, view, a, b, begin = 0, end = 1) {
  c.moveTo(...placeOnLink(view, a, b, begin));
  if (begin < 0.5 && end >= 0.5 && goesAround(view, a, b)) {
    c.lineTo(...placeOnLink(view, a, b, 0.499));
    c.moveTo(...placeOnLink(view, a, b, 0.5));
  } else if (bendOf(view, a, b) !== 0) {
    range(1, bentSegments).forEach((i) =>
      c.lineTo(...placeOnLink(view, a, b, begin + (end - begin) * i / bentSegments)));
  }
  c.lineTo(...placeOnLink(view, a, b, end));
}

export function strokeLinks(c, view, links, color, width) {
  stroke(c, color, width, () => links.forEach(([a, b]) => traceLink(c, view, a, b)));
}

// amongLiving leaves out the links of crashed nodes, so one sees what is left of the network.
function amongLiving(view, links) {
  const down = new Set(view.recording.down(view.time));
  return links.filter(([a, b]) => !down.has(a) && !down.has(b));
}

/**
 * @param {Recording} recording
 * @param {number[][]} links pairs of nodes
 * @param {number} t
 * @returns {number[][]} those that are not broken and join two live nodes
 */
export function workingLinks(recording, links, t) {
  const { n } = recording;
  const down = new Set(recording.down(t));
  const broken = new Set(recording.brokenLinks(t).flatMap(([a, b]) => [a * n + b, b * n + a]));
  return links.filter(([a, b]) => !down.has(a) && !down.has(b) && !broken.has(a * n + b));
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @param {number} t
 * @returns {number[]} its peers, also those that it cannot reach; none if the recording lacks the graph
 */
export function peersOf({ members, edges, n }, node, t) {
  members?.go(t);
  if (members) {
    return members['all_are_peers'] ? range(0, n).filter((peer) => peer !== node)
      : members.linksOf(node).map(([, peer]) => peer);
  }
  const peers = [];
  for (let end = edges.indexOf(node); end >= 0; end = edges.indexOf(node, end + 1)) {
    peers.push(edges[end ^ 1]); // they are pairs
  }
  return peers;
}

/**
 * @param {number} width of a line
 * @returns {number[]} the dash pattern that makes it dotted
 */
export const dotted = (width) => [width, 2.5 * width];

// A browser needs seconds to draw thousands of crossing lines that are wider than a pixel. So many links are
// hairlines, and of a small dense graph only a sample is drawn, which looks the same.
const maxWideLinks = 1500;
const denseNodes = 3000;
const maxDenseLinks = 8000;
const maxDashedLinks = 1000;

/**
 * @param {number[][]} links
 * @param {number} every
 * @returns {number[][]} about one in so many. A link's choice does not depend on the others, or on the time.
 */
function sample(links, every) {
  return links.filter(([a, b]) => (7919 * a + b) % every === 0);
}

/**
 * paintLinks paints the background and all links.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintLinks(c, view) {
  const { edges, members } = view.recording;
  const { background, link } = themes[view.theme];
  const links = members?.links() ?? range(0, edges.length / 2).map((i) => [edges[2 * i], edges[2 * i + 1]]);
  fill(c, background, () => c.rect(0, 0, view.width, view.height));
  if (eagerPeersOf(view.recording)?.isDrawn) {
    paintEagerAndLazy(c, view, workingLinks(view.recording, links, view.time));
    return;
  }
  // Up to 100 links have a contrast of 3:1. More would hide the nodes.
  const every = view.recording.n <= denseNodes ? Math.ceil(links.length / maxDenseLinks) : 1;
  const drawn = sample(amongLiving(view, links), every);
  c.globalAlpha = Math.min(0.6, Math.max(60 / links.length, 4 / Math.sqrt(links.length / every)));
  const width = links.length > maxWideLinks ? 0 : view.radius / (links.length < 200 ? 13 : 9);
  strokeLinks(c, view, drawn, link, Math.max(0.6 / (width ? 1 : devicePixelRatio), width));
  c.globalAlpha = 1;
}

/**
 * paintEagerAndLazy paints eager links strong, and the lazy ones of a small tree dotted. The two ends can
 * disagree while a PRUNE or a GRAFT is in flight: then only the half at the node that pushes is strong. The eager
 * links of a dropper are faint, because no message gets any further over them.
 * @param {Context} c
 * @param {View} view
 * @param {number[][]} links
 * @returns {void}
 */
function paintEagerAndLazy(c, view, links) {
  const { time, radius, recording, recording: { audience } } = view;
  const ink = inks[view.theme];
  const { isSparse, isMesh, showsLazy } = eagerPeersOf(recording);
  const eager = eagerPeersOf(recording).at(time);
  const lazy = links.filter(([a, b]) => showsLazy && !(eager[a].has(b) && eager[b].has(a)) &&
    audience.subscribes(a) && audience.subscribes(b));
  const pushed = links.filter(([a, b]) => eager[a].has(b) || eager[b].has(a));
  const deadEnds = Map.groupBy(pushed, ([a, b]) => audience.drops(a, time) || audience.drops(b, time));
  const trace = (some) => some.forEach(([a, b]) =>
    traceLink(c, view, a, b, eager[a].has(b) ? 0 : 0.5, eager[b].has(a) ? 1 : 0.5));

  const hairline = 1 / devicePixelRatio;
  const thin = isSparse ? Math.max(0.8, radius / 13) : hairline;
  c.setLineDash(dotted(thin));
  strokeLinks(c, view, lazy, ink.lazy, thin);
  c.setLineDash([]);
  c.globalAlpha = Math.min(0.4, 0.05 + 50 / pushed.length);
  stroke(c, ink.eager, thin, () => trace(deadEnds.get(true) ?? []));
  c.globalAlpha = isMesh ? Math.min(1, 0.25 + 25 / pushed.length) : 1; // see paintFocusedLinks
  stroke(c, ink.eager, isSparse && !isMesh ? Math.max(1.2, radius / 6.5) : Math.max(1, thin),
    () => trace(deadEnds.get(false) ?? []));
  c.globalAlpha = 1;
}

/**
 * paintView shows the peers of the chosen node, also those that have crashed. With eager and lazy links,
 * paintFocusedLinks shows the live ones.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintView(c, view) {
  const { recording, chosen, time } = view;
  const all = recording.members.showsLinks ? recording.members.linksOf(chosen) : [];
  const working = new Set(recording.overlay ? workingLinks(recording, all, time) : []);
  const links = all.filter((link) => !working.has(link));
  strokeLinks(c, view, links, themes[view.theme].link, Math.max(1, view.radius / 9));
}

export function paintBrokenLinks(c, view) {
  const { background, fault } = themes[view.theme];
  const all = amongLiving(view, view.recording.brokenLinks(view.time));
  const links = sample(all, Math.ceil(all.length / maxDashedLinks));
  const width = links.length < all.length ? 1 / devicePixelRatio : Math.max(1, view.radius / 9);
  // Of a link that is cut in one direction, the half at the receiver is broken. With a membership, the other half may
  // not be in the picture, so a cross marks the receiver.
  const halves = !view.recording.members;
  const trace = () => links.forEach(([a, b, oneWay]) => traceLink(c, view, a, b, oneWay && halves ? 0.5 : 0));
  // In a judged run, it must stay visible that the value crossed a link before it broke.
  if (!view.recording.judged && links.length === all.length) {
    stroke(c, background, 2 * width, trace);
  }
  c.setLineDash([3 * width, 4 * width]);
  stroke(c, fault, width, trace);
  c.setLineDash([]);
  stroke(c, fault, 1.4 * width, () => links.filter(([, , oneWay]) => oneWay && !halves)
    .forEach(([a, b]) => cross(c, ...placeOnLink(view, a, b, 0.8), 3 * width)));
}

/**
 * @param {Recording} recording
 * @returns {boolean} whether the picture has the tree of its first copies
 */
export const hasTree = ({ n, finals }) => finals.length === 1 && n <= maxTreeNodes;

/**
 * paintTree paints the links over which first copies came, unless a membership has given them up.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} deliveries
 * @returns {void}
 */
export function paintTree(c, view, deliveries) {
  const { radius, recording, recording: { n, members, audience, deliveries: { node, from, at } } } = view;
  const ink = inks[view.theme];
  const stands = (i) => !members?.standing_links || members.mayBePeer(node[i], from[i]);
  const shown = hasTree(recording) ? deliveries.filter((i) => from[i] >= 0 && stands(i)) : [];
  const requested = repairsOf(recording).deliveries;
  const linksOf = (some) => some.map((i) => [from[i], node[i]]);
  const { dropped = [], repaired = [], pushed = [] } = Object.groupBy(shown, (i) => {
    if (audience.drops(node[i], at[i])) {
      return 'dropped';
    }
    return requested.has(i) ? 'repaired' : 'pushed';
  });
  const width = Math.max(0.8, radius / (eagerPeersOf(recording)?.isMesh ? 10 : 5));
  strokeLinks(c, view, linksOf(dropped), ink.dropLine, Math.max(0.6, width * 0.35));
  c.globalAlpha = n > 1000 ? 0.5 : 0.85;
  for (const [color, group] of Map.groupBy(pushed, (i) => view.colorOf(i))) {
    strokeLinks(c, view, linksOf(group), color, width);
  }
  c.globalAlpha = 1;
  c.setLineDash([3 * width, 1.5 * width]);
  strokeLinks(c, view, linksOf(repaired), ink.request, width * 1.2);
  c.setLineDash([]);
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

/**
 * paintPackets paints packets in flight.
 * @param {Context} c
 * @param {View} view
 * @param {number[]} wanted their kinds; copies that the receiver refuses are painted with the duplicates
 * @returns {void}
 */
export function paintPackets(c, view, wanted) {
  const { recording, time, recording: { packets: { kind, message } } } = view;
  const all = wanted.includes(kinds.duplicate) ? [...wanted, ...Object.values(refusals)] : wanted;
  const isShown = (i) => all.includes(kind[i]) && (message[i] < 0 || message[i] >= view.oldest);
  const byLook = Map.groupBy(recording.inFlight(time).filter(isShown), (i) => lookOf(recording, i, time));
  for (const look of Object.values(looks)) {
    const color = inks[view.theme][look.ink];
    Map.groupBy(byLook.get(look) ?? [], (i) => look.isCopy ? view.signalColor(message[i], color) : color)
      .forEach((packets, each) => paintAlike(c, view, packets, each, look));
  }
  c.globalAlpha = 1;
}

/**
 * @param {Context} c
 * @param {View} view
 * @param {number[]} packets
 * @param {string} color
 * @param {import('./looks.js').Look} look
 * @returns {void}
 */
export function paintAlike(c, view, packets, color, look) {
  const { x, y, recording: { judged, packets: { from, to, start, end, message, urgent_messages: urgent } } } = view;
  const unit = Math.max(1, Math.min(view.radius * 0.42, 3 + view.radius * 0.13));
  const size = look.size * unit;
  const progress = (i) => (view.time - start[i]) / (end[i] - start[i]);
  const shrinking = judged ? 0.5 : 2; // a lost one is gone half-way, or lasts until its cross
  const left = (i) => look === looks.lost ? Math.max(0, 1 - shrinking * progress(i)) : 1;
  const crowded = Math.min(1, Math.sqrt(1000 / packets.length));
  const trace = (some, scale = 1) => some.forEach((i) =>
    traceShape(c, look.shape, placeOnLink(view, from[i], to[i], progress(i)), size * scale * left(i),
      () => Math.atan2(y[to[i]] - y[from[i]], x[to[i]] - x[from[i]])));
  if (look.trail && crowded === 1) {
    c.globalAlpha = look.trail;
    const isThin = !look.isCopy || view.recording.overlay && packets.length > 40; // or they would hide the mesh
    stroke(c, color, size * (isThin ? 0.35 : 0.8), () => packets.forEach((i) =>
      traceLink(c, view, from[i], to[i], Math.max(0, progress(i) - 0.22), progress(i))));
  }
  c.globalAlpha = crowded;
  const isHollow = ['hollow-dot', 'dashed-ring'].includes(look.shape) && unit >= 2; // else too small to see
  if (isHollow || look.shape === 'cross') {
    fill(c, themes[view.theme].background, () => trace(packets));
    c.setLineDash(look.shape === 'dashed-ring' ? [size * 0.65, size * 0.4] : []);
    stroke(c, color, Math.max(1, size * 0.42), () => trace(packets));
    c.setLineDash([]);
  } else {
    if (unit >= 4 && crowded === 1) { // sets them off from the link
      fill(c, themes[view.theme].background, () => trace(packets, 1.3));
    }
    fill(c, color, () => trace(packets));
  }
  if (look.isCopy && urgent) {
    stroke(c, inks[view.theme].first, Math.max(1, unit * 0.3), () =>
      trace(packets.filter((i) => urgent.includes(message[i])), 1.7));
  }
}
