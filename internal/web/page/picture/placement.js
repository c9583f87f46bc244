// @ts-check
// The positions of the nodes in the drawing area: those of a layout, or those on the sides of a partition. Lengths
// are in pixels from the center of that area, before the picture is zoomed.
import { arrangeApart, boxOf, partitionAt } from './partitions.js';
import { circle, rings } from './rings.js';
import { makeRoom, pushApart } from './spacing.js';

/** @typedef {import('./partitions.js').Arrangement} Arrangement */
/** @typedef {import('./partitions.js').Partition} Partition */
/** @typedef {{width: number, height: number}} Size */

const markReach = 2.1; // how far the marks of a node go from its center, in radii
const spacings = { usual: 2.44, circle: 2.75, named: 3.35 }; // the distance between nodes, in radii
const maxSliding = 5000; // nodes and links; more take too long to paint anew in each frame
const maxSeparated = 1000; // nodes on a map of the Earth that are kept from overlapping
const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');

export class Placement {
  /** @type {Map<Partition, Arrangement>} */
  #divided = new Map();

  /**
   * @param {import('./view.js').View['recording']} recording
   * @param {import('./view.js').Places} places
   */
  constructor(recording, { x, y, projection, shape }) {
    this.recording = recording;
    this.places = { x: Float64Array.from(x), y: Float64Array.from(y) };
    this.shape = shape;
    this.earth = projection;
    this.gap = projection ? Math.min(600, 3000 / Math.sqrt(x.length)) : makeRoom(this.places.x, this.places.y);
    this.box = boxOf(this.places);
    const hasNamesBetween = recording.names && !projection;
    this.spacing = hasNamesBetween ? spacings.named : spacings[shape] ?? spacings.usual;
  }

  /**
   * fit makes the network fill the picture beside its reserved corner or below it, whichever is larger for it.
   * @param {Size} picture
   * @param {Size} reserved
   * @returns {void}
   */
  fit(picture, reserved) {
    const { places, box, gap, spacing } = this;
    const shorter = Math.min(picture.width, picture.height);
    const largest = shorter * Math.min(0.044, 0.0053 + gap / 22000) * spacings.usual / spacing;
    const radiusAt = (scale) => Math.min(largest, gap * scale / spacing);
    const scaleIn = ({ width, height }) => {
      const within = (margin) =>
        Math.max(0.001, Math.min(1, (width - 2 * margin) / box.width, (height - 2 * margin) / box.height));
      return within(Math.max(this.earth ? 52 : 12, markReach * radiusAt(within(0))));
    };
    const beside = { width: picture.width - reserved.width, height: picture.height };
    const below = { width: picture.width, height: picture.height - reserved.height };
    const space = scaleIn(beside) > scaleIn(below) ? beside : below;
    const scale = scaleIn(space);
    const [middleX, middleY] = [box.left + box.width / 2, box.top + box.height / 2];
    this.scale = scale;
    this.middle = { x: picture.width - space.width / 2, y: picture.height - space.height / 2 };
    this.space = {
      width: Math.max(1, space.width - 32), height: Math.max(1, space.height - 16), spacing,
      hasNames: Boolean(this.recording.names),
    };
    /** @type {Arrangement} */
    this.whole = {
      x: places.x.map((x) => (x - middleX) * scale), y: places.y.map((y) => (y - middleY) * scale),
      radius: radiusAt(scale), areas: [],
    };
    /** @type {import('./geo.js').Projection | undefined} */
    this.projection = this.earth &&
      { x: -middleX * scale, y: -middleY * scale, east: this.earth.east * scale, north: this.earth.north * scale };
    this.#divided.clear();
  }

  /**
   * @param {number} t
   * @returns {ReturnType<typeof partitionAt>} without a slide if that would be slow, or is not wanted
   */
  momentAt(t) {
    const { recording } = this;
    const moment = partitionAt(recording, t);
    const slides = !prefersStill.matches && recording.n + recording.edges.length / 2 <= maxSliding;
    return slides && moment.progress < 1 ? moment : { now: moment.now, progress: 1 };
  }

  /**
   * @param {ReturnType<typeof partitionAt>} moment
   * @param {number} zoom
   * @returns {Arrangement & {apart: number}} apart is 0 without a partition, and 1 when its sides have separated
   */
  arrange({ before, now, progress }, zoom) {
    const to = this.#arrangementOf(now, zoom);
    if (progress === 1) {
      return { ...to, apart: now ? 1 : 0 };
    }
    const from = this.#arrangementOf(before, zoom);
    const mix = (a, b) => a + (b - a) * progress;
    return {
      x: from.x.map((x, i) => mix(x, to.x[i])), y: from.y.map((y, i) => mix(y, to.y[i])),
      radius: mix(from.radius, to.radius), areas: (now ? to : from).areas, apart: mix(before ? 1 : 0, now ? 1 : 0),
    };
  }

  /**
   * @param {Partition | undefined} partition
   * @param {number} zoom
   * @returns {Arrangement}
   */
  #arrangementOf(partition, zoom) {
    const { whole, recording, shape } = this;
    if (!partition) {
      return this.earth && recording.n <= maxSeparated ? this.#withoutOverlaps(zoom) : whole;
    }
    if (!this.#divided.has(partition)) {
      const layOut = { rings: (nodes) => rings(recording, nodes), circle: (nodes) => circle(recording.n, nodes) };
      this.#divided.set(partition, arrangeApart(whole, partition.sides, this.space, layOut[shape]));
    }
    return this.#divided.get(partition);
  }

  /**
   * withoutOverlaps moves the nodes on a map of the Earth just enough to be seen, so less at a higher zoom.
   * @param {number} zoom
   * @returns {Arrangement}
   */
  #withoutOverlaps(zoom) {
    const [x, y] = [this.whole.x.slice(), this.whole.y.slice()];
    pushApart(x, y, 2.1 * this.radiusAt(this.whole.radius, zoom) / zoom);
    return { ...this.whole, x, y };
  }

  /**
   * @param {number} radius of an arrangement
   * @param {number} zoom
   * @returns {number} the radius in the picture, which grows less than the distances
   */
  radiusAt(radius, zoom) {
    return radius * zoom ** (this.earth ? 0.3 : 0.7);
  }
}
