// @ts-check
// The names that nodes have in a graph file, for texts.

/**
 * nodeText returns the ID of a node, with its name if it has one: 3 (Berlin).
 * @param {{ids: (number | string)[], names?: string[]}} recording
 * @param {number} node an index
 * @returns {string}
 */
export function nodeText({ ids, names }, node) {
  return names?.[node] ? `${ids[node]} (${names[node]})` : String(ids[node]);
}
