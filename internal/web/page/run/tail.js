// @ts-check
// How fast the tail of a run plays: the packets after the last news, which only "All details" shows. They may follow
// timers of seconds, and would pass unseen at an even pace.
import { ascending } from '../base/search.js';
import { Pace } from './pace.js';

const maxFlights = 50_000; // with more, some are in flight at any time

/**
 * @param {import('./recording.js').Recording[]} recordings that play on one clock
 * @param {number} start of the tail
 * @returns {Pace | undefined} none if no run has a tail, or if an even pace will do
 */
export function tailPace(recordings, start) {
  const end = Math.max(...recordings.map((recording) => recording.end));
  const hasTail = start < end && recordings.some((recording) => recording.playsTail);
  if (!hasTail || recordings[0].round) {
    return undefined;
  }

  const all = recordings.flatMap(({ packets }) => packets.end.map((at, i) => [packets.start[i], at]));
  const flights = all.filter(([, landing]) => landing > start);
  if (flights.length > maxFlights) {
    return undefined;
  }

  const typical = flights.map(([from, to]) => to - from).sort(ascending)[flights.length >> 1];
  return typical > 0 ? new Pace(flights, typical, start, end) : undefined;
}
