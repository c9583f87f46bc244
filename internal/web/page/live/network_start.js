// @ts-check
// Starting a network of real processes. Only call startNetwork when the user asks for it, never for a URL.

/** @typedef {import('../app.js').Page} Page */

// The latency of the links of a new network. Without one, the operating system's scheduler decides which copy of a
// message arrives first, and the first paths are much longer than the shortest ones.
export const latencyMS = 10;

/**
 * Choices describe a new network. The server has a default for each, and refuses other fields.
 * @typedef {object} Choices
 * @property {string} [topology]
 * @property {number} [nodes]
 * @property {string} [protocol]
 * @property {string} [membership]
 */

/**
 * Status is networkStatus of network_start.go.
 * @typedef {object} Status
 * @property {string} name
 * @property {boolean} running
 * @property {string[]} flags that a command needs to address this network
 * @property {boolean} open whether new nodes serve all users of the machine
 * @property {number} min_nodes
 * @property {number} max_nodes
 * @property {number} default_nodes
 * @property {string} default_protocol
 * @property {import('./network_topologies.js').Topology[]} topologies
 * @property {string} default_topology
 */

/**
 * startNetwork resolves when the network runs. It rejects with an error that page.fail can show.
 * @param {Page} page
 * @param {Choices} [choices]
 * @returns {Promise<string>} the warnings
 */
export async function startNetwork(page, choices = {}) {
  const { warnings = '' } = await page.ask('/network/start', { ...choices, latency_ms: latencyMS });
  return warnings;
}

/**
 * @param {Page} page
 * @returns {Promise<Status>}
 */
export function networkStatus(page) {
  return page.ask('/network/status');
}
