// The clock: one time, in µs of the run, for all that the page shows.

const secondsToPlay = 12; // whatever the run really took

export class Player {
  t = 0;
  start = 0;
  end = 1;
  /** @type {import('./pace.js').Pace | undefined} replaces the even pace, for a judged run */
  pace;
  spreadEnd = 1; // messages take milliseconds and mending takes seconds, so each has its own pace
  speed = 1;
  playing = false;

  constructor(onframe) {
    this.onframe = onframe;
  }

  // slowdown says how many times slower than the run the page plays it.
  get slowdown() {
    const even = secondsToPlay * 1e6 / (this.t < this.spreadEnd ? this.spreadEnd : this.end);
    return (this.pace?.slowdown(this.t) ?? even) / this.speed;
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
    const tick = (now) => {
      if (this.playing) {
        const passed = Math.min(100, now - last); // a hidden tab gets no frames: go on from where it was
        last = now;
        this.frame = requestAnimationFrame(tick);
        this.playing = this.t < this.end;
        this.go(this.pace?.after(this.t, passed / 1000 * this.speed) ?? this.t + passed * 1000 / this.slowdown);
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
