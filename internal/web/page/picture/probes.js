// @ts-check
// Failure detection in the picture. This file draws what travels between nodes: probes, answers and updates. It
// draws them as curves, so that they differ from links, and lets them fade in seconds of playback.
import { themes } from '../base/colors.js';
import { countUntil } from '../base/search.js';
import { traceGlyph } from './glyphs.js';
import { disc, fill, stroke } from './nodes.js';
import { phiColors, stateColor } from './opinions.js';

/** @typedef {CanvasRenderingContext2D | import('../base/svg.js').SVGContext} Context */
/** @typedef {import('./view.js').View & {recording: import('../run/recording.js').Recording}} View */
/** @typedef {import('../run/detection.js').Probe} Probe */

/**
 * Look says how to draw a packet. Its width is relative to that of a prominent one.
 * @typedef {{color: string, width: number, alpha: number, dashes?: number[]}} Look
 */

export const probeColors = {
  dark: { probe: '#6cb8ff', answer: '#5fd68b', indirect: '#ffd84d', unanswered: '#ff6b81' },
  light: { probe: '#1d64c4', answer: '#14803a', indirect: '#9a6700', unanswered: '#d6002f' },
};

const fadeSeconds = 0.6; // of playback
// How many curves the picture has at most. Those of a large network take long to draw, and its nodes hide them.
const limits = { small: { routine: 30, troubled: 80, updates: 60 }, large: { routine: 10, troubled: 16, updates: 16 } };
const maxSmall = 1000; // nodes
// How far a curve bends, relative to its length: in each direction, and more near the edge of the picture.
const bends = { forth: 0.05, back: 0.12, atEdge: 0.2 };
const segments = 14; // of a whole curve

/**
 * paintProbes draws routine probes faintly, and those of the Probing of the run most strongly.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintProbes(c, view) {
  const { time, chosen, recording: { detection, pace, showsDetection } } = view;
  if (!showsDetection) {
    return;
  }
  const { probes, probeTimes, timeout, probing, lead } = detection;
  const leadProbes = probing?.probes ?? [];
  const since = pace.after(time, -fadeSeconds);
  // The request for an indirect probe is on its way before that is sent.
  const near = probes.slice(countUntil(probeTimes, since - timeout - 1), countUntil(probeTimes, time + timeout))
    .filter((probe) => (probe.request ?? probe).sent <= time && !leadProbes.includes(probe));
  const groups = Map.groupBy(near, (probe) => !probe.request && !detection.isUnanswered(probe));
  const routine = groups.get(true)?.filter(({ answered = time }) => answered >= since) ?? [];
  const limit = view.recording.n > maxSmall ? limits.large : limits.small;
  const shown = [...sample(routine, limit.routine, ({ from }) => from),
    ...sample(groups.get(false) ?? [], limit.troubled, ({ from }) => from)];
  const isLeading = time >= leadProbes[0]?.sent && since < probing.end;
  const isFocused = isLeading || time >= lead?.suspected && time < lead.lastSuspected;
  for (const probe of shown) {
    const { from, to, request } = probe;
    const usual = (request ? 0.45 : 0.65) * (isFocused ? 0.35 : 1);
    paintProbe(c, view, probe, [from, to, request?.from].includes(chosen) ? 0.9 : usual);
  }
  if (isLeading) {
    const asked = leadProbes.find(({ request }) => request)?.request.sent;
    leadProbes.forEach((probe) =>
      paintProbe(c, view, probe, probe.request?.sent > asked ? 0.45 : 1, probing.end));
  }
  paintUpdates(c, view, limit.updates);
  c.globalAlpha = 1;
}

/**
 * sample thins a crowd. Whether an item stays depends on its key, so that it does not flicker.
 * @template T
 * @param {T[]} items
 * @param {number} limit
 * @param {(item: T) => number} keyOf returns a whole number
 * @returns {T[]} about that many at most
 */
function sample(items, limit, keyOf) {
  const every = 2 ** Math.ceil(Math.log2(Math.max(1, items.length / limit)));
  return items.filter((item) => keyOf(item) % every === 0).slice(0, 2 * limit);
}

/**
 * paintProbe draws a probe with its request and its answers, as far as they have come.
 * @param {Context} c
 * @param {View} view
 * @param {Probe} probe
 * @param {number} strength from 0 to 1
 * @param {number} [until] when it begins to fade; by default at its answer or its timeout
 * @returns {void}
 */
function paintProbe(c, view, probe, strength, until) {
  const { time, recording: { detection, detection: { flight, timeout } } } = view;
  const { from, to, sent, arrived, answered, request } = probe;
  const palette = probeColors[view.theme];
  const isUnanswered = detection.isUnanswered(probe);
  const fade = fading(view, until ?? (isUnanswered ? sent + timeout : request?.answered ?? answered ?? Infinity));
  const base = { width: strength === 1 ? 1 : 0.42, alpha: strength * fade };
  const progress = (/** @type {number} */ start, /** @type {number} */ end) =>
    (time - start) / (end > start && end - start <= timeout ? end - start : flight);
  if (request) {
    paintPacket(c, view, request.from, from, progress(request.sent, sent), { ...base, color: palette.indirect });
  }
  const direct = isUnanswered ? palette.unanswered : palette.probe;
  const look = { ...base, color: request ? palette.indirect : direct, dashes: isUnanswered ? [2.4, 2] : [] };
  const isLost = isUnanswered && arrived === undefined;
  paintPacket(c, view, from, to, progress(sent, arrived), look, isLost);
  const answer = { ...base, color: palette.answer };
  if (arrived <= time && (answered >= 0 || isUnanswered)) {
    paintPacket(c, view, to, from, progress(arrived, answered), answer, answered === undefined);
  }
  if (request?.answered >= 0) {
    paintPacket(c, view, from, request.from, progress(answered, request.answered), answer);
  }
}

/**
 * paintUpdates draws an arrow to each node that has just changed its opinion, from the node that told it.
 * @param {Context} c
 * @param {View} view
 * @param {number} limit of the number of arrows
 * @returns {void}
 */
function paintUpdates(c, view, limit) {
  const { pace, detection: { opinions, times } } = view.recording;
  const since = pace.after(view.time, -2 * fadeSeconds);
  const told = opinions.slice(countUntil(times, since), countUntil(times, view.time)).filter(isTold);
  const strength = told.length > limit ? 0.35 : 1;
  for (const { at, by, node, state } of sample(told, limit, (opinion) => opinion.node)) {
    const color = stateColor(state, view.theme);
    const alpha = strength * fading(view, pace.after(at, fadeSeconds));
    paintPacket(c, view, by, node, 1, { color, width: 0.8 * strength, alpha });
  }
}

/**
 * @param {import('../run/members.js').Opinion} opinion
 * @returns {boolean} whether a packet from a known sender has changed the state
 */
export function isTold({ node, by, state, before }) {
  return by >= 0 && by !== node && state !== before;
}

/**
 * @param {View} view
 * @param {number} until a time of the run
 * @returns {number} 1 until then, and less later
 */
function fading({ time, recording: { pace } }, until) {
  return Math.min(1, 1 - (pace.secondsAt(time) - pace.secondsAt(until)) / fadeSeconds);
}

/**
 * paintPacket draws the way of a packet. It ends with a dot in flight, and then with an arrowhead or the mark of a
 * loss.
 * @param {Context} c
 * @param {View} view
 * @param {number} from
 * @param {number} to
 * @param {number} progress 0 when it is sent, and 1 when it arrives
 * @param {Look} look
 * @param {boolean} [isLost]
 * @returns {void}
 */
function paintPacket(c, view, from, to, progress, { color, width, alpha, dashes = [] }, isLost = false) {
  if (progress < 0 || alpha <= 0) {
    return;
  }
  const pixels = Math.max(1, width * Math.min(3.6, Math.max(2, view.radius * 0.14)));
  const size = 2.5 + 1.5 * pixels;
  const at = curve(view, from, to, isLost ? 3.2 * size : 3);
  const reached = Math.min(1, progress);
  const [x, y] = at(reached);
  c.globalAlpha = alpha;
  c.setLineDash(dashes.map((dash) => dash * pixels));
  stroke(c, color, pixels, () => {
    c.moveTo(...at(0));
    for (let i = 1; i <= segments; i++) {
      c.lineTo(...at(reached * i / segments));
    }
  });
  c.setLineDash([]);
  if (progress < 1) {
    c.globalAlpha = Math.min(1, 1.8 * alpha);
    fill(c, color, () => disc(c, x, y, 0.8 * size));
  } else if (isLost) {
    const trace = () => traceGlyph(c, 'slashed-ring', [x, y], size);
    fill(c, themes[view.theme].background, trace);
    stroke(c, probeColors[view.theme].unanswered, 0.8 * pixels, trace);
  } else {
    const [lastX, lastY] = at(0.97);
    const angle = Math.atan2(lastY - y, lastX - x);
    fill(c, color, () => {
      c.moveTo(x - pixels * Math.cos(angle), y - pixels * Math.sin(angle));
      [-0.5, 0.5].forEach((turn) =>
        c.lineTo(x + 1.6 * size * Math.cos(angle + turn), y + 1.6 * size * Math.sin(angle + turn)));
    });
  }
}

/**
 * curve bends toward the middle of the picture, so that it passes the nodes of a circle on the inside. A probe
 * and its answer bend by different amounts.
 * @param {View} view
 * @param {number} from
 * @param {number} to
 * @param {number} gap before the receiver, in pixels
 * @returns {(part: number) => [number, number]} the point after a part of the way from one rim to the other
 */
function curve({ x, y, radius, camera }, from, to, gap) {
  const [right, down] = [x[to] - x[from], y[to] - y[from]];
  const length = Math.hypot(right, down) || 1;
  const [begin, end] = [Math.min(0.3, 0.8 * radius / length), Math.max(0.6, 1 - (radius + gap) / length)];
  const inward = ((camera.middle.x + camera.x - x[from]) * down - (camera.middle.y + camera.y - y[from]) * right) /
    length ** 2;
  const bend = (inward < 0 ? -1 : 1) * (from < to ? bends.forth : bends.back) +
    bends.atEdge * Math.max(-1, Math.min(1, inward));
  return (part) => {
    const along = begin + part * (end - begin);
    const aside = 4 * bend * along * (1 - along);
    return [x[from] + along * right + aside * down, y[from] + along * down - aside * right];
  };
}

/**
 * @param {import('../run/recording.js').Recording[]} recordings
 * @param {string} theme
 * @returns {import('../stage/legend.js').Entry[]} the marks of memberships that these runs have
 */
export function memberLegend(recordings, theme) {
  const { probe, answer, indirect, unanswered } = probeColors[theme];
  const { suspect, dead } = themes[theme];
  const shown = recordings.filter(({ showsDetection }) => showsDetection).map(({ detection }) => detection);
  const hasProbe = (/** @type {(each: Probe) => unknown} */ test) => shown.some(({ probes }) => probes.some(test));
  const isThinned = recordings.some(({ members }) => members?.probes?.total > members?.probes?.list.length);
  // These entries do not depend on the outcome, which a lesson may ask for.
  const withMembers = recordings.filter(({ members, isOfRunningNetwork }) =>
    members && !members.only_views && !(isOfRunningNetwork && members.what.length === 0)); // a replay has no views
  const maySuspect = withMembers.some(({ members }) => members.probes || members.what.includes('suspect'));
  const hasBadges = withMembers.some(({ detection, showsDetection }) => showsDetection || !detection);
  const told = shown.map(({ opinions }) => opinions.find(isTold)).find((opinion) => opinion);
  /** @type {[boolean, string, string, string][]} */
  const entries = [
    [hasProbe(() => true), 'arrow', probe, isThinned ? 'probe (a sample)' : 'probe'],
    [hasProbe(({ answered }) => answered), 'arrow', answer, 'answer'],
    [shown.some((each) => each.probes.some((one) => each.isUnanswered(one))), 'dashed-line', unanswered, 'no answer'],
    [hasProbe(({ request }) => request), 'arrow', indirect, 'indirect probe'],
    [Boolean(told), 'arrow', told && stateColor(told.state, theme), 'membership update'],
    [shown.some(({ phi }) => phi.size > 0), 'arc', phiColors[theme], 'phi, full at the threshold'],
    [maySuspect, 'dashed-ring', suspect, 'suspected'],
    [withMembers.length > 0, 'ring', dead, 'declared dead'],
    [hasBadges && maySuspect, 'small-dot', suspect, 'suspects a node'],
    [hasBadges, 'small-square', dead, 'considers a node dead'],
  ];
  return entries.filter(([isUsed]) => isUsed)
    .map(([, shape, color, label]) => /** @type {import('../stage/legend.js').Entry} */ ({ shape, color, label }));
}
