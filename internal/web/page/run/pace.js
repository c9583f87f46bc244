// @ts-check
// How fast a run plays if an even pace does not suit it. In a judged run, a value may spread in 50 ms, wait 8 s for a
// partition to end, and spread again. So the times when its packets are in flight play slowly, and the waits
// between them quickly.
import { ascending, countUntil } from '../base/search.js';

const busySeconds = 9; // that all flights take to play
const flightSeconds = 1.5; // the most that a typical flight takes
const waitSeconds = 1.5; // the most that a wait takes
const allWaitsSeconds = 6;

// PiecewisePace maps the time of a run to that of its playback.
export class PiecewisePace {
  /**
   * @param {number[]} times of the run, ascending; the speed is constant between two of them
   * @param {number[]} seconds of playback, at each of the times
   */
  constructor(times, seconds) {
    this.times = times;
    this.seconds = seconds;
  }

  /**
   * @param {number} t a time of the run
   * @param {number} seconds of playback; may be negative
   * @returns {number} the time of the run after these seconds
   */
  after(t, seconds) {
    return interpolate(this.seconds, this.times, this.secondsAt(t) + seconds);
  }

  /**
   * @param {number} t a time of the run
   * @returns {number} how many seconds the playback takes until then
   */
  secondsAt(t) {
    return interpolate(this.times, this.seconds, t);
  }

  /**
   * @param {number} t a time of the run
   * @returns {number} how many times slower than the run the playback is then
   */
  slowdown(t) {
    const { times, seconds } = this;
    const i = Math.max(1, countUntil(times, Math.min(t, times.at(-1) - 0.5)));
    return 1e6 * (seconds[i] - seconds[i - 1]) / (times[i] - times[i - 1]);
  }
}

// Pace is that of a judged run.
export class Pace extends PiecewisePace {
  /**
   * @param {number[][]} flights from when to when there is something to watch, in µs
   * @param {number} typical the length of a typical flight
   * @param {number} start of the playback
   * @param {number} end of the playback
   */
  constructor(flights, typical, start, end) {
    // Of a long flight, such as one to a paused node, only the ends are of interest.
    const ends = flights.flatMap(([from, to]) =>
      [[from, Math.min(to, from + 2 * typical)], [Math.max(from, to - 2 * typical), to]]);
    const busy = merge(ends.map((flight) => flight.map((t) => Math.min(end, Math.max(start, t)))));
    const busyTime = busy.reduce((sum, [from, to]) => sum + to - from, 0);
    const slow = Math.max(busyTime / busySeconds, typical / flightSeconds);
    const wait = Math.min(waitSeconds, allWaitsSeconds / (busy.length + 1));
    const times = [start, ...busy.flat(), end]; // waits and busy times alternate
    const played = [0];
    times.slice(1).forEach((to, i) => {
      const seconds = (to - times[i]) / slow;
      played.push(played[i] + (i % 2 === 0 ? Math.min(seconds, wait) : seconds));
    });
    super(times, played);
  }
}

/**
 * @param {number[][]} intervals each with its start and its end
 * @returns {number[][]} their union, ascending
 */
function merge(intervals) {
  const merged = [];
  for (const [from, to] of intervals.toSorted(([a], [b]) => ascending(a, b))) {
    if (from <= merged.at(-1)?.[1]) {
      merged.at(-1)[1] = Math.max(merged.at(-1)[1], to);
    } else {
      merged.push([from, to]);
    }
  }
  return merged;
}

/**
 * @param {number[]} xs ascending
 * @param {number[]} ys
 * @param {number} x
 * @returns {number} the value at x of the line through the points, which is constant beyond its ends
 */
function interpolate(xs, ys, x) {
  const i = countUntil(xs, x);
  if (i === 0 || i === xs.length) {
    return ys.at(i === 0 ? 0 : -1);
  }
  return ys[i - 1] + (ys[i] - ys[i - 1]) * (x - xs[i - 1]) / (xs[i] - xs[i - 1]);
}
