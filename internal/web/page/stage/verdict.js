// @ts-check
// The texts about a judged run: its program and verdict, why nodes lack the value, and what happened to a node.
import { element, find } from '../base/dom.js';
import { amount, nodeText, setText } from '../base/words.js';

/** @typedef {import('./side.js').Side & {recording: import('../run/judged.js').JudgedRecording}} JudgedSide */

const seconds = (t) => `${Number((t / 1e6).toFixed(3))}s`;
const maxListed = 12; // nodes in one row; more are listed without their names in a graph file

/**
 * showVerdict fills the parts of the page that do not depend on the time, and puts them into the panel.
 * @param {JudgedSide} side
 * @param {(value: string) => unknown} showValue replays another value of the run
 * @returns {void}
 */
export function showVerdict(side, showValue) {
  const { recording } = side;
  const { program, verdict, omitted, missing, faults } = recording.judged;
  find('program').textContent = program;
  find('verdict').textContent = verdict;
  find('verdict').classList.toggle('failed', !verdict.startsWith('valid'));
  const hasPackets = recording.packets.kind.length > 0;
  const scope = hasPackets ? 'Only packets that name the value are shown.'
    : 'No packet is known to name the value, so none is shown.';
  find('omitted').textContent = scope + (omitted && ` Not in the trace: ${omitted}.`);
  find('missing').querySelector('h2').textContent = `Why ${amount(missing.length, 'node')} ` +
    `${missing.length === 1 ? 'lacks' : 'lack'} the value`;
  find('missing').hidden = missing.length === 0;
  const groups = [...Map.groupBy(missing, ({ reason }) => reason)].sort(([, a], [, b]) => b.length - a.length);
  find('missing').querySelector('ul').replaceChildren(...groups.map(([reason, group]) => {
    const name = ({ node }) => group.length > maxListed ? recording.ids[node] : nodeText(recording, node);
    return item(group.map(name).join(', '), `: ${reason}`);
  }));
  find('spans').replaceChildren(...faults.map(({ text, from, until }) =>
    item(text, from < until ? ` from ${seconds(from)} to ${seconds(until)}` : ` at ${seconds(from)}`)));
  const section = (title, ...content) =>
    element('section', { className: 'judged' }, element('h2', {}, title), ...content);
  const causes = section('Faults', find('spans'), find('drops'));
  causes.hidden = faults.length === 0 && recording.judged.drops.length === 0;
  const hadFocus = document.activeElement.id === 'lost-value';
  find('panel').replaceChildren(section('Verdict on your program', find('judged'), valueMenu(side, showValue)),
    find('missing'), causes);
  if (hadFocus) {
    find('lost-value').focus();
  }
  if (find('panel').scrollHeight > find('panel').clientHeight) {
    find('panel').tabIndex = 0; // it has no control by which keys could scroll it
  }
}

/**
 * @param {JudgedSide} side
 * @param {(value: string) => unknown} showValue
 * @returns {HTMLElement | string} a menu of the lost values, or else where to find one
 */
function valueMenu({ recording: { judged: { values, missing }, messages } }, showValue) {
  if (!values) {
    return missing.length === 0 ? '' : element('p', { className: 'hint' },
      'A trace has one value. With gossip judge --ui, you can choose any lost one.');
  }
  const options = values.toSorted((a, b) => Number(BigInt(a) - BigInt(b)))
    .map((value) => new Option(value, value, false, messages[0].text === `value ${value}`));
  const menu = element('select', { id: 'lost-value', onchange: () => showValue(menu.value) }, ...options);
  return values.length > 1 ? element('label', { id: 'values', className: 'server' }, 'Show the value', menu) : '';
}

/**
 * @param {string} subject
 * @param {string} rest
 * @returns {HTMLLIElement} an item whose subject is emphasized
 */
function item(subject, rest) {
  return element('li', {}, element('b', {}, subject), rest);
}

/**
 * drawFaults marks the faults that are in force, and counts the packets that each has dropped so far.
 * @param {JudgedSide} side
 * @returns {void}
 */
export function drawFaults({ recording, t }) {
  const { faults, causes } = recording.judged;
  const items = find('spans').children;
  faults.forEach(({ from, until }, i) => items[i].classList.toggle('now', from <= t && t < until));
  const counts = causes.map(() => 0);
  recording.dropsUntil(t).forEach(({ cause }) => counts[cause]++);
  setText(find('drops'), causes.flatMap((cause, i) =>
    counts[i] > 0 ? [`${amount(counts[i], 'packet')} lost: ${cause}`] : []).join('\n'));
}

/**
 * describeJudgedNode says how a node got the value, which packets to it were lost, and why it lacks the value.
 * @param {JudgedSide} side
 * @param {number} node
 * @returns {string} one line for each of these
 */
export function describeJudgedNode(side, node) {
  const { t, recording, recording: { packets, judged, reasons } } = side;
  const drops = recording.dropsUntil(t).filter(({ packet }) => packets.to[packet] === node);
  const missing = reasons.get(node);
  const last = missing?.kind !== 'dropped' && drops.at(-1); // that reason already names the last lost packet
  const facts = [
    recording.down(t).includes(node) && 'crashed',
    recording.paused(t).includes(node) && 'paused',
    describeArrival(side, node),
    last && `${amount(drops.length, 'packet')} to it lost, ${drops.length > 1 ? 'the last ' : ''}from ` +
      `${nodeText(recording, packets.from[last.packet])} at ${side.time(last.at)}: ${judged.causes[last.cause]}`,
    missing && `its final read lacks the value: ${missing.reason}`,
  ].filter((fact) => fact);
  return facts.map((fact) => facts.length > 1 ? `• ${fact}` : fact).join('\n');
}

/**
 * @param {JudgedSide} side
 * @param {number} node
 * @returns {string} how the node last got the value
 */
function describeArrival(side, node) {
  const { t, recording } = side;
  const i = recording.deliveryOf(node, 0, t);
  if (i < 0) {
    return t < recording.end ? 'not reached yet' : 'not reached';
  }
  const { at, from, hop } = recording.deliveries;
  const { unknown, after, service } = recording.judged.sources[i];
  const crash = recording.nextCrash(node, at[i]);
  const isInReason = recording.reasons.get(node)?.kind === 'crashed';
  const loss = crash <= t && !isInReason ? `; lost it in a crash at ${side.time(crash)}` : '';
  if (unknown) {
    const named = service ? `; a reply of ${service} named it` : '';
    return `got the value between ${side.time(after)} and ${side.time(at[i])}, sender unknown${named}${loss}`;
  }
  if (from[i] < 0) {
    return `origin: a client gave it the value at ${side.time(at[i])}${loss}`;
  }
  const path = recording.path(node, t).map((index) => recording.ids[index]).join(' ➜ ');
  const way = hop[i] < 0 ? `, hop count unknown: ? ➜ ${path}` : ` after ${amount(hop[i], 'hop')}: ${path}`;
  return `got the value at ${side.time(at[i])} from ${nodeText(recording, from[i])}${way}${loss}`;
}
