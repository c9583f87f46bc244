// @ts-check
// How fast a run with a failure detector plays. Probes take milliseconds and timeouts take seconds, so each step
// of the lead gets a least time to play, and the waits between the steps pass quickly.
import { ascending } from '../base/search.js';
import { PiecewisePace } from './pace.js';

/** @typedef {[from: number, to: number, seconds: number]} Scene a part of a run, and its least time to play */
/** @typedef {import('./recording.js').Recording} Recording */

const waitSeconds = 9; // that the whole run would take to play without scenes

/**
 * sharePace gives recordings one pace, which is slow wherever one of them has a scene.
 * @param {Recording[]} recordings that play on one clock
 * @returns {PiecewisePace | undefined} the pace for the player; none if an even one will do
 */
export function sharePace(recordings) {
  if (!recordings.some((recording) => recording.showsDetection)) {
    return recordings[0].pace;
  }
  const end = Math.max(...recordings.map((recording) => recording.end));
  /** @type {Scene[]} */
  const all = [[0, end, waitSeconds], ...recordings.flatMap(scenesOf)];
  const scenes = all.filter(([from, to]) => from < to); // a step that did not happen has no time
  const times = [...new Set(scenes.flatMap(([from, to]) => [from, to]).map((t) => Math.min(t, end)))].sort(ascending);
  const seconds = [0];
  times.slice(1).forEach((to, i) => {
    const rates = scenes.filter((scene) => scene[0] <= times[i] && to <= scene[1])
      .map((scene) => scene[2] / (scene[1] - scene[0]));
    seconds.push(seconds[i] + (to - times[i]) * Math.max(...rates));
  });
  const pace = new PiecewisePace(times, seconds);
  recordings.forEach((recording) => recording.pace = pace);
  return pace;
}

/**
 * @param {Recording} recording
 * @returns {Scene[]}
 */
function scenesOf(recording) {
  const { detection, messages, spreadEnd } = recording;
  const steps = recording.showsDetection ? detectionScenes(detection) : [];
  if (messages.length > 0) {
    const seconds = steps.length > 0 ? 5 : 12;
    return [[0, spreadEnd, seconds], [messages[0].at, messages[0].at + recording.late, 4], ...steps];
  }
  const first = detection?.probes[0];
  return first ? [[first.sent, first.answered, 2], ...steps] : steps;
}

/**
 * @param {import('./detection.js').Detection} detection
 * @returns {Scene[]}
 */
function detectionScenes({ lead, probing, flight }) {
  const [probed, asked, answered] = ['probes', 'asks', 'answered']
    .map((kind) => probing?.steps.find((step) => step.kind === kind)?.at);
  /** @type {Scene[]} */
  const probes = [
    [probed, probed + flight, 1.2],
    [probed + flight, asked, 1.5],
    [asked, answered ?? asked + 3.5 * flight, 3],
    [answered ?? asked + 3.5 * flight, probing?.end, answered ? 3 : 1.5],
  ];
  return !lead ? probes : [
    ...probes,
    [lead.crashed, lead.crashed + flight, 1],
    [lead.suspected, lead.suspected + flight / 2, 1.2],
    [lead.suspected, lead.lastSuspected, 3],
    [lead.crashed, lead.noticed, probing ? 0 : 8],
    [lead.declared, lead.declared + flight / 2, 1.2],
    [lead.declared, lead.lastDeclared, 3.5],
    [lead.refuted, lead.cleared, 3],
  ];
}
