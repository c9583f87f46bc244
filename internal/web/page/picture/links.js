// Links, and the ways that messages took over them: first copies as a tree, and the path to the chosen node.
import { themes } from '../base/colors.js';
import { inks } from '../base/inks.js';
import { eagerPeersOf } from '../run/eager.js';
import { range } from '../run/recording.js';
import { repairsOf } from '../run/repairs.js';
import { placeOnLink, traceLink } from './curves.js';
import { traceGlyph } from './glyphs.js';
import { fill, stroke } from './nodes.js';
import { isComplete } from './selection.js';

/** @typedef {import('./view.js').Context} Context */
/**
 * @typedef {import('../run/recording.js').Recording & {ids?: number[], edges?: number[], round?: number,
 *   overlay?: import('../run/eager.js').Changes, judged?: object, pace?: object, kind?: string, groups?: number[],
 *   in_cities?: boolean, traces?: object[], packets: import('./looks.js').Packets}} Recording
 */
/** @typedef {import('./view.js').View & {recording: Recording}} View */

const maxTreeNodes = 3000;
const crashedOpacity = 0.4; // of the links of a crashed node, relative to the others

export function strokeLinks(c, view, links, color, width) {
  stroke(c, color, width, () => links.forEach(([a, b]) => traceLink(c, view, a, b)));
}

// amongLiving leaves out the links of nodes that are down.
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
  const { recording, marks, recording: { edges, members } } = view;
  const { background, link } = themes[view.theme];
  fill(c, background, () => c.rect(0, 0, view.width, view.height));
  if (!marks.has('links')) {
    return;
  }

  const links = members?.links() ?? range(0, edges.length / 2).map((i) => [edges[2 * i], edges[2 * i + 1]]);
  const every = recording.n <= denseNodes ? Math.ceil(links.length / maxDenseLinks) : 1;
  // Up to 100 links of a sparse graph have a contrast of 3:1. More would hide the nodes.
  const weight = links.length > 4 * recording.n ? 2.5 : 6; // the links of a dense graph lie on each other
  const opacity = Math.min(0.6, weight / Math.sqrt(links.length / every));
  const wide = Math.max(links.length < 500 ? 0.9 : 0.6, view.radius / (links.length < 200 ? 13 : 9));
  const width = links.length > maxWideLinks ? 0.6 / devicePixelRatio : wide;
  const drawn = isComplete(recording) ? [] : sample(links, every);

  const crashed = new Set(recording.crashed(view.time));
  c.globalAlpha = crashedOpacity * opacity;
  if (crashed.size > 0) {
    strokeLinks(c, view, drawn.filter(([a, b]) => crashed.has(a) || crashed.has(b)), link, width);
  }

  if (hasEagerLinks(view)) {
    c.globalAlpha = 1;
    paintEagerAndLazy(c, view, workingLinks(recording, links, view.time));
    return;
  }
  c.globalAlpha = opacity;
  strokeLinks(c, view, amongLiving(view, drawn), link, width);
  c.globalAlpha = 1;
}

/**
 * @param {View} view
 * @returns {boolean} whether its picture has the eager links of all nodes
 */
export function hasEagerLinks({ recording, marks }) {
  return marks.has('eager') && marks.has('links') && Boolean(eagerPeersOf(recording)?.isDrawn);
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
 * paintOwnLinks paints the links of the chosen node if the picture lacks them: those of its view, also to peers that
 * have crashed, or else those of the graph. With eager and lazy links, paintFocusedLinks paints the working ones.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintOwnLinks(c, view) {
  const { recording, chosen, time, marks, recording: { members } } = view;
  const isLacking = members ? members.showsLinks : !marks.has('links') && !isComplete(recording);
  if (chosen < 0 || !isLacking) {
    return;
  }

  const all = members?.linksOf(chosen) ?? peersOf(recording, chosen, time).map((peer) => [chosen, peer]);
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
  // not be in the picture, so the mark of a lost packet is at the receiver.
  const halves = !view.recording.members;
  const trace = () => links.forEach(([a, b, oneWay]) => traceLink(c, view, a, b, oneWay && halves ? 0.5 : 0));
  // In a judged run, it must stay visible that the value crossed a link before it broke.
  if (!view.recording.judged && links.length === all.length) {
    stroke(c, background, 2 * width, trace);
  }
  c.setLineDash([3 * width, 4 * width]);
  stroke(c, fault, width, trace);
  c.setLineDash([]);
  stroke(c, fault, width, () => links.filter(([, , oneWay]) => oneWay && !halves)
    .forEach(([a, b]) => traceGlyph(c, 'slashed-ring', placeOnLink(view, a, b, 0.8), 3 * width)));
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
  const requested = view.marks.has('repairs') ? repairsOf(recording).deliveries : new Set();
  const linksOf = (some) => some.map((i) => [from[i], node[i]]);
  const byWay = Map.groupBy(shown, (i) => {
    if (audience.drops(node[i], at[i])) {
      return 'dropped';
    }
    return requested.has(i) ? 'repaired' : 'pushed';
  });
  const { dropped = [], repaired = [], pushed = [] } = Object.fromEntries(byWay);
  const width = Math.max(n <= 100 ? 1.3 : 0.8, radius / (eagerPeersOf(recording)?.isMesh ? 8 : 5));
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
  const { radius, chosen, recording } = view;
  const { first } = themes[view.theme];
  const width = Math.max(2, radius * 0.3);
  if (chosen < 0 || view.pointedPath.length > 0) {
    return;
  }
  for (const message of range(view.oldest, recording.messages.length)) {
    const path = recording.path(chosen, view.time, message);
    const links = path.slice(1).map((node, i) => [path[i], node]);
    strokeLinks(c, view, links, view.signalColor(message, first), width);
  }
}
