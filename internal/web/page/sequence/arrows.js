// @ts-check
// What nodes send to each other, in one form for the sequence diagram and for the events of a node: the packets of
// the protocol, acknowledgements, probes, and news about members.
import { shorten } from '../base/words.js';
import { isTold } from '../picture/probes.js';
import { neededOf } from '../run/parts.js';
import { kinds, refusals } from '../run/recording.js';

/**
 * @typedef {import('../run/judged.js').JudgedRecording & {packets: import('../picture/looks.js').Packets}} Recording
 * @typedef {import('../run/detection.js').Probe} Probe
 */

/**
 * Arrow is one packet.
 * @typedef {object} Arrow
 * @property {number} from
 * @property {number} to
 * @property {number} start
 * @property {number} end when it arrives, or would have
 * @property {string} label
 * @property {string} ink a color of paint.js
 * @property {string} noun for the packet, as in "receives NOUN from node 4"
 * @property {(peers: string) => string} [sending] replaces "sends NOUN to PEERS"
 * @property {(peers: string) => string} [arriving] replaces "receives NOUN from PEERS"
 * @property {string} [loss] what has happened to a packet that is lost
 * @property {boolean} [isFirstCopy]
 */

export const maxArrows = 20_000; // of each kind
const maxName = 14; // characters of a message in a label

/**
 * @param {Recording} recording
 * @param {number} node only what it sends and receives, and the indirect probes by it and of it; -1 means all nodes
 * @param {number[]} [path] also the first copies along these nodes
 * @returns {Arrow[]} those of one kind in the order in which they are sent
 */
export function arrowsOf(recording, node, path = []) {
  /** @type {(...nodes: number[]) => boolean} */
  const concerns = (...nodes) => node < 0 || nodes.includes(node);
  const { judged, detection } = recording;
  // Among those of all nodes, the probes that fail would be hard to find.
  const hidesRoutine = node < 0 && detection?.probing;
  const probes = detection?.probes.filter((probe) => concerns(probe.from, probe.to, probe.request?.from) &&
    (!hidesRoutine || probe.request || detection.isUnanswered(probe)));
  return [
    packetArrows(recording, node, path),
    judged?.acks.filter(({ from, to }) => concerns(from, to)).map(ackArrow),
    probes?.flatMap((probe) => probeArrows(recording, probe)),
    detection?.opinions.filter((told) => isTold(told) && concerns(told.node, told.by))
      .map((told) => newsArrow(recording, told)),
  ].flatMap((arrows = []) => arrows.filter(({ start }) => start <= recording.end).slice(0, maxArrows));
}

/**
 * @param {Recording} recording
 * @param {number} node
 * @param {number[]} path
 * @returns {Arrow[]}
 */
function packetArrows(recording, node, path) {
  const { from, to, kind } = recording.packets;
  const senders = new Map(path.map((receiver, i) => [receiver, path[i - 1]]));
  const causes = new Map(recording.judged?.drops.map(({ packet, cause }) => [packet, recording.judged.causes[cause]]));
  const arrows = [];
  for (let i = 0; i < kind.length && arrows.length < maxArrows; i++) {
    if (node < 0 || from[i] === node || to[i] === node || kind[i] === kinds.first && senders.get(to[i]) === from[i]) {
      const loss = kind[i] === kinds.lost ? lossText(causes.get(i)) : undefined;
      const describe = neededOf(recording.packets, i) ? describePart : describePacket;
      arrows.push({ ...describe(recording, i), from: from[i], to: to[i], start: recording.sentAt[i],
        end: recording.packets.end[i], loss, isFirstCopy: kind[i] === kinds.first });
    }
  }
  return arrows;
}

/**
 * @param {string} [cause]
 * @returns {string}
 */
function lossText(cause) {
  return cause ? `is lost (${cause})` : 'is lost';
}

/**
 * @param {Recording} recording
 * @param {number} i a packet
 * @returns {Pick<Arrow, 'label' | 'ink' | 'noun' | 'arriving'>}
 */
function describePacket({ messages, judged, packets: { kind, message, type, types } }, i) {
  const control = kind[i] === kinds.first ? undefined : types?.[type[i]];
  if (control) {
    const ink = { announcement: 'announcement', digest: 'announcement', request: 'request' }[control.role];
    return { label: control.verb, ink: ink ?? 'control', noun: control.verb };
  }
  const own = messages.length > 1 && shorten(messages[message[i]]?.text ?? '', maxName);
  const name = shorten(judged?.types[i] ?? '', 2 * maxName) || own;
  const noun = judged ? `the value${name && ` in ${name}`}` : name || 'the message';
  const [ink, remark] = {
    [kinds.duplicate]: ['duplicate', 'duplicate'], [kinds.control]: ['control', 'no delivery'],
    [refusals.rejected]: ['corrupt', 'invalid signature'], [refusals.ignored]: ['control', 'ignored'],
  }[kind[i]] ?? ['first', ''];
  const label = name && remark ? `${name} (${remark})` : name || remark || (judged ? 'value' : 'message');
  return { label, ink, noun, arriving: (peers) => `receives ${noun} from ${peers} (${remark || 'first copy'})` };
}

/**
 * @param {Recording} recording
 * @param {number} i a packet with a part
 * @returns {Pick<Arrow, 'label' | 'ink' | 'noun' | 'arriving'>}
 */
function describePart({ messages, packets: { kind, message, part, type, types } }, i) {
  const { verb, needed } = types[type[i]];
  const own = messages.length > 1 ? shorten(messages[message[i]]?.text ?? '', maxName) : '';
  const [ink, remark] = {
    [kinds.duplicate]: ['duplicate', 'duplicate'], [refusals.rejected]: ['corrupt', 'forged'],
    [refusals.ignored]: ['control', 'unused'],
  }[kind[i]] ?? ['first', ''];
  const suffix = remark && ` (${remark})`;
  const noun = `part ${part[i]} (${needed} needed) of ${own || 'the message'} in ${verb}`;
  return { label: `${verb} ${part[i]}${own && ` of ${own}`}${suffix}`, ink, noun,
    arriving: (peers) => `receives ${noun} from ${peers}${suffix}` };
}

/**
 * @param {{from: number, to: number, start: number, end: number, type: string, body: string, cause?: string}} ack
 * @returns {Arrow}
 */
function ackArrow({ from, to, start, end, type, body, cause }) {
  return { from, to, start, end, label: shorten(type, 2 * maxName) || 'acknowledgement', ink: 'answer',
    noun: `the acknowledgement ${body}`, loss: cause && lossText(cause) };
}

/**
 * @param {Recording} recording
 * @param {Probe} probe
 * @returns {Arrow[]} its request, itself and its answers, as far as they were sent
 */
function probeArrows({ ids, detection }, probe) {
  const { from, to, sent, arrived, answered, request } = probe;
  /** @type {(start: number, end?: number) => Pick<Arrow, 'start' | 'end' | 'loss'>} */
  const flight = (start, end) => ({ start, end: end ?? start + detection.flight,
    loss: end === undefined && detection.isUnanswered(probe) ? lossText() : undefined });
  const target = `node ${ids[to]}`;
  /** @type {(Arrow | false | undefined)[]} */
  const arrows = [
    request && { from: request.from, to: from, ...flight(request.sent, sent), label: `please probe ${ids[to]}`,
      ink: 'indirect', noun: 'a request', sending: (peers) => `asks ${peers} to probe ${target}`,
      arriving: (peers) => `is asked by ${peers} to probe ${target}` },
    { from, to, ...flight(sent, arrived), ...describeProbe(probe) },
    arrived >= 0 && { from: to, to: from, ...flight(arrived, answered), label: 'answer', ink: 'answer',
      noun: 'an answer', sending: (peers) => `answers ${peers}` },
    request?.answered >= 0 && { from, to: request.from, ...flight(answered, request.answered),
      label: `answer of ${ids[to]}`, ink: 'answer', noun: `the answer of ${target}`,
      arriving: (peers) => `receives the answer of ${target} through ${peers}, so ${target} is alive` },
  ];
  return arrows.flatMap((arrow) => arrow || []);
}

/**
 * @param {Probe} probe
 * @returns {Pick<Arrow, 'label' | 'ink' | 'noun' | 'sending'>}
 */
function describeProbe({ request, checks_link: checksLink }) {
  if (checksLink) {
    return { label: 'link check', ink: 'control', noun: 'a link check',
      sending: (peers) => `checks its link to ${peers}` };
  }
  return { label: request ? 'indirect probe' : 'probe', ink: request ? 'indirect' : 'probe', noun: 'a probe',
    sending: (peers) => `probes ${peers}` };
}

/**
 * @param {Recording} recording
 * @param {import('../run/members.js').Opinion} told
 * @returns {Arrow} one that takes no time, because the recording does not say when it was sent
 */
function newsArrow({ ids }, { at, by, node, member, state }) {
  const news = `${ids[member]} ${state === 'left' ? 'has' : 'is'} ${state}`;
  return { from: by, to: node, start: at, end: at, label: news, ink: state === 'left' ? 'dead' : state, noun: 'news',
    sending: (peers) => by === member && state === 'alive' ? `refutes what ${peers} thought: it is alive`
      : `tells ${peers} that node ${news}`,
    arriving: (peers) => `hears from ${peers} that node ${news}` };
}
