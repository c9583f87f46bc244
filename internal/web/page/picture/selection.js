// @ts-check
// Which of the optional marks a picture has. Nodes, faults and first copies are always drawn.
import { eagerPeersOf } from '../run/eager.js';

/** @typedef {import('./links.js').Recording} Recording */

/**
 * @typedef {'duplicates' | 'announcements' | 'requests' | 'control' | 'losses' | 'repairs' | 'spreading' | 'eager'
 *   | 'links'} Mark
 */

/** @type {Record<Exclude<Mark, 'links'>, RegExp>} the words with which the text of a lesson mentions each mark */
const words = {
  duplicates: /duplicate/i,
  announcements: /announce|digest|\boffer|anti-entropy|IHAVE/i,
  requests: /request|\bask(s|ing)?\b|IWANT|GRAFT/i,
  control: /control packet|feedback|\brepl(y|ies)|exchange|PRUNE/i,
  losses: /lost packet|packets? (is|are) lost|\bloss/i,
  repairs: /request|repair/i,
  spreading: /\bstop/i,
  eager: /\b(mesh|eager|lazy)/i,
};

/** @type {Mark[]} the marks that are drawn only on request, or at the selected node */
export const packetMarks = ['duplicates', 'announcements', 'requests', 'control'];

const maxCompleteLinks = 6; // a complete graph with more has no links in the picture
const maxMeanDegree = 10; // with more links per node, no single link can be followed

/**
 * @param {Recording} recording
 * @param {object} options
 * @param {boolean} options.isDetailed the user has asked for all marks
 * @param {boolean} options.isByArrival the places of the nodes do not follow their links
 * @param {string} [options.lessonText] a lesson has only the marks that this text mentions
 * @returns {Set<Mark>}
 */
export function selectMarks(recording, { isDetailed, isByArrival, lessonText }) {
  const all = /** @type {(keyof typeof words)[]} */ (Object.keys(words));
  const hasAll = isDetailed || Boolean(recording.judged); // any packet may explain the verdict on a program

  /** @type {Set<Mark>} */
  let marks = new Set(recording.in_cities ? ['losses'] : ['losses', 'repairs', 'spreading', 'eager']);
  if (hasAll) {
    marks = new Set(all);
  } else if (lessonText !== undefined) {
    marks = new Set(all.filter((mark) => words[mark].test(lessonText)));
  }

  const linksWouldClutter = isByArrival || recording.in_cities || eagerPeersOf(recording)?.isMesh || isDense(recording);
  if (hasAll || !linksWouldClutter) {
    marks.add('links');
  }
  return marks;
}

/**
 * @param {Recording} recording
 * @returns {boolean} whether each node of a static network is a peer of all others, and these are more than a few
 */
export function isComplete({ n, removed, edges, members, kind }) {
  const linked = new Set(edges);
  const nodes = n - removed.filter((node) => !linked.has(node)).length; // a node that has crashed since keeps its links
  const pairs = nodes * (nodes - 1) / 2;
  const lacksEdges = edges.length === 0; // a recording leaves out the edges of a very large graph
  return !members && pairs > maxCompleteLinks && (lacksEdges ? kind === 'full' : edges.length / 2 === pairs);
}

/**
 * @param {Recording} recording
 * @returns {boolean} whether a static network has very many links. Those between groups of nodes show a structure
 *   even so.
 */
export function isDense({ n, edges, members, groups }) {
  return !members && edges.length / n > maxMeanDegree && !groups?.length;
}
