// @ts-check
// What the program has found out about a whole run; see findings.go. The page only shows it.

/** @typedef {{from: number, to: number, is_open?: boolean}} Interval it is open if the run ends first */

/**
 * @typedef {object} FinalMetric
 * @property {string} name
 * @property {string} label
 * @property {string} doc
 * @property {string} unit
 * @property {number | null} value
 * @property {string} [text] the value as the command writes it; a trace has none
 */

/**
 * @typedef {object} Timeline
 * @property {string} title
 * @property {string} [remark]
 * @property {{grade: number, name: string}[]} legend
 * @property {{label: string, intervals: Interval[]}[]} [faults]
 * @property {{node: number, bars: (Interval & {grade: number})[]}[]} [rows]
 * @property {{node: number, at: number}[]} [deaths] when the pool declared a live member dead
 * @property {Interval & {node: number}} [lead] the worst accusation of the run
 */

/**
 * @typedef {object} Findings
 * @property {string[]} [verdict]
 * @property {FinalMetric[]} [metrics]
 * @property {Timeline} [timeline]
 * @property {number} [false_suspicions]
 * @property {boolean} [ignores_message]
 */

const digits = new Intl.NumberFormat('en', { maximumSignificantDigits: 4 }).format;

/**
 * writeMetric writes a value that is in no table of a command, with the digits that such a table has.
 * @param {number} value
 * @param {string} unit of its metric
 * @param {{round: number}} recording
 * @returns {string} the value with its unit
 */
export function writeMetric(value, unit, { round }) {
  if (unit === 'fraction') {
    return `${digits(100 * value)}%`;
  }
  if (unit === 'time' && !round) {
    return value < 1 ? `${digits(1000 * value)} ms` : `${digits(value)} s`;
  }
  const name = { time: 'rounds', value: '', ratio: '' }[unit] ?? unit;
  return `${digits(value)} ${name}`.trim();
}

/**
 * withoutIgnoredMessage removes the message of an incident if the program says nothing about it. Its colors and its
 * charts would hide the incident.
 * @param {any} data a recording as the server sends it
 * @returns {any} the same, or a copy that is like a run without messages
 */
export function withoutIgnoredMessage(data) {
  if (!data.findings?.ignores_message) {
    return data;
  }

  const copy = {
    ...data,
    messages: [],
    packets: { from: [], to: [], start: [], end: [], kind: [], message: [] },
    deliveries: { node: [], from: [], at: [], hop: [], message: [] },
  };
  ['texts', 'overlay', 'protocol_states'].forEach((name) => delete copy[name]);
  return copy;
}
