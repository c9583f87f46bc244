// @ts-check
// The positions of the nodes in the drawing area: those of a layout, or those on the sides of a partition. Lengths
// are in pixels from the center of that area, before the picture is zoomed.
import { arrangeApart, boxOf, partitionAt } from './partitions.js';
import { circle, rings } from './rings.js';
import { hubSizes, makeRoom, pushApart, shrinkToFit } from './spacing.js';

/** @typedef {import('./partitions.js').Arrangement} Arrangement */
/** @typedef {import('./partitions.js').Partition} Partition */
/** @typedef {{width: number, height: number}} Size */

/**
 * Frame is a part of the picture, and how the network fills it.
 * @typedef {Size & {scaleX: number, scaleY: number, radius: number, middle: {x: number, y: number}}} Frame
 */

export const maxLabeled = 40; // nodes; of more, only a few get their numbers
const minRadius = 0.8; // in pixels
const markReach = 2.1; // how far the marks of a node go from its center, in radii
const stubReach = 2.4; // how far the outer links of a torus do
// The distance between nodes, in radii. Nodes without numbers are smaller, which leaves room for links and hubs.
const spacings = { usual: 2.44, circle: 2.75, unlabeled: 3.1, named: 3.35 };
const maxStretch = 3; // how much more a layout is scaled in one direction than in the other
const roundStretch = 1.45; // a circle stays round unless the picture is so much longer in one direction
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
  constructor(recording, { x, y, projection, shape, world }) {
    const { n, edges, members, names, kind } = recording;
    this.recording = recording;
    this.places = { x: Float64Array.from(x), y: Float64Array.from(y) };
    this.shape = shape;
    this.earth = projection;
    this.world = world;
    this.isRound = Boolean(shape) || ['circular', 'full', 'smallworld', 'star', 'turan'].includes(kind);

    this.followsGraph = !projection && !shape && !members;
    this.isTree = this.followsGraph && edges.length > 0 && edges.length / 2 < n;
    this.wantedSizes = this.followsGraph ? hubSizes({ n, edges }) : undefined;
    this.gap = this.#makeRoom();
    this.box = world ?? boxOf(this.places);

    const unnamed = n > maxLabeled && !projection ? spacings.unlabeled : spacings[shape] ?? spacings.usual;
    this.spacing = names && !projection ? spacings.named : unnamed;
  }

  /** @returns {number} how near two nodes may be */
  #makeRoom() {
    const { x, y } = this.places;
    if (this.earth) { // see withoutOverlaps
      return Math.min(600, 3000 / Math.sqrt(x.length)) * (this.world ? 0.5 : 1);
    }
    // Large nodes need even distances. But moving nodes would make the links of a tree cross, and blur groups.
    const evenness = x.length <= maxLabeled ? 0.8 : 0.6;
    return makeRoom(x, y, this.isTree || this.recording.kind === 'turan' ? 0 : evenness);
  }

  /**
   * fit makes the network as large as it can be without a node in the reserved corner of the picture.
   * @param {Size} picture
   * @param {Size} reserved
   * @returns {void}
   */
  fit(picture, reserved) {
    // The sides of a partition fill their frame, so it must not overlap the corner at all.
    const hasPartitions = this.recording.partitions?.length > 0;
    const overlaps = hasPartitions ? [0] : [0, 0.2, 0.4, 0.6, 0.8, 1];
    const frames = overlaps.flatMap((overlap) => [
      this.#frame(picture, 0, (1 - overlap) * reserved.height), this.#frame(picture, (1 - overlap) * reserved.width, 0),
    ]);
    const free = frames.filter((frame, i) => i < 2 || this.#avoids(frame, reserved));
    // A frame is better if the network covers more of it, with larger nodes, and nearer to the middle of the picture.
    /** @type {(frame: Frame) => number} */
    const worth = ({ scaleX, scaleY, width }) => scaleX * scaleY * Math.sqrt(Math.min(scaleX, scaleY)) * width;
    const area = (/** @type {Frame} */ { width, height }) => width * height;
    const rate = hasPartitions ? area : worth;
    const frame = free.reduce((best, each) => rate(each) > 1.01 * rate(best) ? each : best);

    const { scaleX, scaleY, width, height } = frame;
    const { box, earth, spacing } = this;
    this.middle = frame.middle;
    this.extent = { width: box.width * scaleX, height: box.height * scaleY };
    this.space = {
      width: Math.max(1, width - 32), height: Math.max(1, height - 16), spacing,
      hasNames: Boolean(this.recording.names),
    };
    /** @type {Arrangement} */
    this.whole = this.#arrangeIn(frame);
    /** The radius of each node relative to that of an arrangement; none if all have the same. */
    this.sizes = this.wantedSizes && shrinkToFit(this.wantedSizes, this.whole);
    /** @type {import('./geo.js').Projection | undefined} */
    this.projection = earth && {
      x: -(box.left + box.width / 2) * scaleX, y: -(box.top + box.height / 2) * scaleY,
      east: earth.east * scaleX, north: earth.north * scaleY,
    };
    this.#divided.clear();
  }

  /**
   * @param {Size} picture
   * @param {number} left how much of the picture stays free there
   * @param {number} top
   * @returns {Frame}
   */
  #frame(picture, left, top) {
    const { box, gap, spacing, earth, world } = this;
    const [width, height] = [picture.width - left, picture.height - top];
    const side = Math.sqrt(picture.width * picture.height);
    const largest = side * Math.min(0.042, 0.0053 + gap / 22000) * spacings.usual / spacing;
    const radiusAt = (/** @type {number} */ scale) => Math.max(minRadius, Math.min(largest, gap * scale / spacing));
    const scalesWithin = (/** @type {number} */ margin) =>
      [(width - 2 * margin) / box.width, (height - 2 * margin) / box.height]
        .map((scale) => Math.max(0.001, Math.min(1, scale)));

    const leastMargin = earth && !world ? 52 : 16; // a graticule has labels
    const reach = this.recording.kind === 'torus' ? stubReach : markReach;
    const margin = Math.max(leastMargin, reach * radiusAt(Math.min(...scalesWithin(0))));
    const [fitsX, fitsY] = scalesWithin(margin);
    const scale = Math.min(fitsX, fitsY);
    const keepsShape = earth || this.isRound && Math.max(fitsX, fitsY) < roundStretch * scale;
    const stretch = this.shape === 'circle' ? roundStretch : maxStretch; // its nodes need room for their badges
    const limit = scale * (keepsShape ? 1 : stretch);
    return {
      width, height, scaleX: Math.min(fitsX, limit), scaleY: Math.min(fitsY, limit), radius: radiusAt(scale),
      middle: { x: left + width / 2, y: top + height / 2 },
    };
  }

  /**
   * @param {Frame} frame
   * @returns {Arrangement}
   */
  #arrangeIn({ scaleX, scaleY, radius }) {
    const { places, box } = this;
    return {
      x: places.x.map((x) => (x - box.left - box.width / 2) * scaleX),
      y: places.y.map((y) => (y - box.top - box.height / 2) * scaleY),
      radius, areas: [],
    };
  }

  /**
   * @param {Frame} frame
   * @param {Size} corner at the upper left of the picture
   * @returns {boolean} whether the nodes in the frame and the middles of their links stay out of the corner
   */
  #avoids(frame, corner) {
    const { x, y, radius } = this.#arrangeIn(frame);
    const { edges } = this.recording;
    const reach = stubReach * radius;
    /** @type {(right: number, down: number) => boolean} */
    const isInCorner = (right, down) =>
      frame.middle.x + right - reach < corner.width && frame.middle.y + down - reach < corner.height;
    const crossesCorner = (/** @type {number} */ node, /** @type {number} */ end) =>
      isInCorner((x[node] + x[edges[end ^ 1]]) / 2, (y[node] + y[edges[end ^ 1]]) / 2); // the ends are pairs
    return !this.world && !x.some((right, i) => isInCorner(right, y[i])) && !edges.some(crossesCorner);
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
