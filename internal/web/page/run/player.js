// The clock: one time, in µs of the run, for all that the page shows.
import { sharePace } from './scenes.js';
import { tailPace } from './tail.js';

export const usualSeconds = 12;
const quietSeconds = 1.5; // the most that the rest of a run takes in which the picture stays the same
const restSeconds = 1.5; // at the end, before a loop begins again

export class Player {
  t = 0;
  start = 0;
  end = 1;
  /** @type {import('./pace.js').PiecewisePace | undefined} replaces the even pace */
  pace;
  /** @type {import('./pace.js').PiecewisePace | undefined} takes over from the other paces at its first time */
  #tailPace;
  spreadEnd = 1; // messages take milliseconds and mending takes seconds, so each has its own pace
  quietFrom = Infinity; // when the picture changes for the last time
  seconds = usualSeconds; // that the spread takes to play, whatever it really took
  speed = 1;
  playing = false;
  loop = false; // playing begins again after the end

  constructor(onframe) {
    this.onframe = onframe;
  }

  /**
   * fitTo sets the end and the paces. Call it again when the end of a recording has changed.
   * @param {import('./recording.js').Recording[]} recordings that play on this clock
   * @returns {void}
   */
  fitTo(recordings) {
    this.end = Math.max(...recordings.map(({ end }) => end));
    this.spreadEnd = Math.max(...recordings.map(({ spreadEnd }) => spreadEnd));
    this.pace = sharePace(recordings);
    this.#tailPace = tailPace(recordings, this.pace?.times.at(-1) ?? this.spreadEnd);
  }

  // slowdown says how many times slower than the run the page plays it.
  get slowdown() {
    const { t, end, spreadEnd, quietFrom } = this;
    const usual = this.seconds * 1e6 / Math.min(t < spreadEnd ? spreadEnd : end, quietFrom);
    const even = t >= quietFrom && end > quietFrom ? Math.min(usual, quietSeconds * 1e6 / (end - quietFrom)) : usual;
    return (this.#currentPace?.slowdown(this.t) ?? even) / this.speed;
  }

  /** @returns {import('./pace.js').PiecewisePace | undefined} none after its end, if the other side goes on */
  get #currentPace() {
    if (this.t >= this.#tailPace?.times[0]) {
      return this.#tailPace;
    }
    const last = this.pace?.times.at(-1);
    return this.t < last || this.end <= last ? this.pace : undefined;
  }

  /** @returns {number} the fraction of the time bar that has been played */
  get played() {
    return (this.t - this.start) / (this.end - this.start);
  }

  go(t) {
    this.t = Math.min(this.end, Math.max(this.start, t));
    this.onframe(this.t);
  }

  play() {
    cancelAnimationFrame(this.frame);
    this.playing = true;
    this.go(this.t < this.end ? this.t : 0);
    let last = performance.now();
    let rested = 0; // seconds at the end
    const tick = (now) => {
      if (this.playing) {
        // A hidden tab gets no frames: go on from where it was.
        const passed = Math.max(0, Math.min(100, now - last)) / 1000;
        last = now;
        this.frame = requestAnimationFrame(tick);
        this.playing = this.t < this.end || this.loop;
        rested = this.t < this.end ? 0 : rested + passed;
        const next = this.#currentPace?.after(this.t, passed * this.speed) ?? this.t + passed * 1e6 / this.slowdown;
        this.go(rested > restSeconds ? this.start : next);
      }
    };
    this.frame = requestAnimationFrame(tick);
  }

  pause() {
    this.playing = false;
    this.onframe(this.t);
  }

  // step goes to the nearest of these times before now (direction -1) or after it (1).
  step(direction, times) {
    this.playing = false;
    const distance = (at) => (at - this.t) * direction;
    const edge = direction > 0 ? this.end : this.start;
    this.go(times.reduce((best, at) => distance(at) > 0 && distance(at) < distance(best) ? at : best, edge));
  }
}
