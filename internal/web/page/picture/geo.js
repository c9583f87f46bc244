// @ts-check
// Nodes on a map of the Earth. The projection is equirectangular, and true to scale at the middle latitude of
// the nodes.
import { themes, tintOpacity } from '../base/colors.js';
import { range } from '../run/recording.js';
import { coastlines } from './land/coastlines.js';
import { fill, stroke } from './nodes.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {import('./view.js').Context} Context */

/**
 * Projection says where a longitude and a latitude are: at x + east * longitude and y - north * latitude.
 * @typedef {object} Projection
 * @property {number} x
 * @property {number} y
 * @property {number} east length of a degree of longitude
 * @property {number} north length of a degree of latitude
 */

const kmPerDegree = 111.2; // of latitude
const maxCoastScale = 90; // pixels per degree; on a larger scale the coastlines are too inexact
const steps = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60]; // of the graticule
// The edges of the map of the world, in degrees. It is true to scale at 50°, near which most nodes are.
const worldMap = { west: -128, east: 156, south: -46, north: 68, narrowing: 0.64 };
const font = '11px system-ui, sans-serif';

/**
 * placeOnEarth puts the nodes at their coordinates, and those without any beside their neighbors.
 * @param {(number[] | null)[]} coordinates the latitude and the longitude of each node
 * @param {number[]} edges pairs of nodes
 * @returns {import('./view.js').Places}
 */
export function placeOnEarth(coordinates, edges) {
  const known = coordinates.filter(Boolean);
  const west = westernmost(known.map(([, longitude]) => longitude));
  const eastward = (longitude) => west + modulo(longitude - west, 360);
  const latitudes = known.map(([latitude]) => latitude);
  const [south, north] = [Math.min(...latitudes), Math.max(...latitudes)];
  const narrowing = Math.max(0.2, Math.cos((south + north) / 2 * Math.PI / 180));
  const width = Math.max(...known.map(([, longitude]) => eastward(longitude))) - west;
  const scale = 10000 / Math.max(width * narrowing, north - south, 0.01);
  const projection = { x: 0, y: 0, east: scale * narrowing, north: scale };
  const points = coordinates.map((at) => at && [projection.east * eastward(at[1]), -projection.north * at[0]]);
  placeBesideNeighbors(points, edges);
  return { x: points.map(([x]) => x), y: points.map(([, y]) => y), projection };
}

/**
 * placeInWorld puts the nodes at their coordinates on a map that has all cities of --latency world.
 * @param {number[][]} coordinates the latitude and the longitude of each node
 * @returns {import('./view.js').Places}
 */
export function placeInWorld(coordinates) {
  const { west, east, south, north, narrowing } = worldMap;
  const scale = 10000 / (east - west);
  const projection = { x: 0, y: 0, east: scale, north: scale / narrowing };
  return {
    x: coordinates.map(([, longitude]) => projection.east * longitude),
    y: coordinates.map(([latitude]) => -projection.north * latitude),
    projection,
    world: {
      left: projection.east * west, top: -projection.north * north,
      width: projection.east * (east - west), height: projection.north * (north - south),
    },
  };
}

/**
 * @param {number} value
 * @param {number} divisor
 * @returns {number} the remainder, which is not negative
 */
function modulo(value, divisor) {
  return value - divisor * Math.floor(value / divisor);
}

/**
 * @param {number[]} longitudes
 * @returns {number} the first one after the widest gap, so that a network around the Pacific stays in one piece
 */
function westernmost(longitudes) {
  const sorted = longitudes.toSorted((a, b) => modulo(a, 360) - modulo(b, 360));
  const gaps = sorted.map((longitude, i) => modulo(longitude - sorted.at(i - 1), 360));
  return sorted[gaps.indexOf(Math.max(...gaps))];
}

/**
 * placeBesideNeighbors fills in the missing points, one hop at a time. Nodes without a path to a known point form
 * a row below the others.
 * @param {(number[] | null)[]} points x and y
 * @param {number[]} edges
 * @returns {void}
 */
function placeBesideNeighbors(points, edges) {
  const ends = Map.groupBy(edges.keys(), (end) => edges[end]);
  const neighborsOf = (node) => (ends.get(node) ?? []).map((end) => edges[end ^ 1]); // they are pairs
  const queue = range(0, points.length).filter((node) => points[node]);
  const left = Math.min(...queue.map((node) => points[node][0]));
  const bottom = Math.max(...queue.map((node) => points[node][1]));
  const distance = Math.min(500, 3000 / Math.sqrt(points.length));
  for (const placed of queue) {
    for (const node of neighborsOf(placed).filter((neighbor) => !points[neighbor])) {
      const around = neighborsOf(node).map((neighbor) => points[neighbor]).filter(Boolean);
      const mean = (axis) => around.reduce((sum, point) => sum + point[axis], 0) / around.length;
      points[node] = [mean(0) + distance * Math.cos(2.4 * node), mean(1) + distance * Math.sin(2.4 * node)];
      queue.push(node);
    }
  }
  range(0, points.length).filter((node) => !points[node]).forEach((node, rank, { length }) => {
    points[node] = [left + rank * Math.min(distance, 10000 / length), bottom + 2 * distance];
  });
}

/**
 * paintEarth paints the land if the nodes are on a map, and for a graph file the graticule and the scale bar. They
 * fade while the nodes leave their places for the sides of a partition.
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
export function paintEarth(c, view) {
  if (!view.projection || view.apart === 1) {
    return;
  }
  if (view.projection.north <= maxCoastScale) {
    paintLand(c, view);
  }
  if (!view.world) {
    c.font = font;
    c.textAlign = 'center';
    paintGraticule(c, view);
    paintScaleBar(c, view);
  }
  c.globalAlpha = 1;
}

/**
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
function paintLand(c, { projection: { x, y, east, north }, width, apart, theme, world }) {
  const turns = range(Math.floor(-x / east / 360) - 1, Math.ceil((width - x) / east / 360) + 2);
  const trace = () => turns.forEach((turn) => coastlines.forEach((polygon) => {
    let [longitude, latitude] = [3600 * turn, 0];
    const points = range(0, polygon.length / 2).map((i) =>
      [x + east * (longitude += polygon[2 * i]) / 10, y - north * (latitude += polygon[2 * i + 1]) / 10]);
    const middle = points.reduce((sum, [right]) => sum + right, 0) / points.length;
    const isRepeated = world && Math.abs(middle - world.middle) > world.width / 2;
    if (!isRepeated && points.some(([right]) => right > 0) && points.some(([right]) => right < width)) {
      c.moveTo(points.at(-1)[0], points.at(-1)[1]);
      points.forEach(([right, down]) => c.lineTo(right, down));
    }
  }));
  c.globalAlpha = (1 - apart) * tintOpacity.fill;
  fill(c, themes[theme].tint, trace);
  c.globalAlpha = (1 - apart) * tintOpacity.outline;
  stroke(c, themes[theme].tint, 0.8, trace);
}

/**
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
function paintGraticule(c, { projection: { x, y, east, north }, width, height, reserved, apart, theme }) {
  const step = steps.find((degrees) => degrees * east >= 80) ?? steps.at(-1);
  const between = (low, high) => {
    const first = Math.ceil(low / step);
    return range(first, Math.max(first, Math.floor(high / step) + 1)).map((i) => i * step);
  };
  const meridians = between(-x / east, (width - x) / east).map((longitude) =>
    ({ at: x + east * longitude, text: degreesText(modulo(longitude + 180, 360) - 180, 'E', 'W') }));
  const parallels = between(Math.max(-90, (y - height) / north), Math.min(90, y / north)).map((latitude) =>
    ({ at: y - north * latitude, text: degreesText(latitude, 'N', 'S') }));
  c.globalAlpha = (1 - apart) * tintOpacity.outline;
  stroke(c, themes[theme].tint, 0.5, () => {
    for (const { at } of meridians) {
      c.moveTo(at, 0);
      c.lineTo(at, height - 20);
    }
    for (const { at } of parallels) {
      c.moveTo(0, at);
      c.lineTo(width, at);
    }
  });
  c.globalAlpha = 1 - apart;
  c.fillStyle = themes[theme].waitingText;
  meridians.filter(({ at }) => at > 24 && at < width - 24).forEach(({ at, text }) => c.fillText(text, at, height - 7));
  parallels.filter(({ at }) => at > reserved.height + 16 && at < height - 24)
    .forEach(({ at, text }) => c.fillText(text, 6 + 3.4 * text.length, at - 4));
}

/**
 * @param {number} degrees
 * @param {string} positive the letter of that direction
 * @param {string} negative
 * @returns {string} such as 40°N
 */
function degreesText(degrees, positive, negative) {
  const size = Number(Math.abs(degrees).toFixed(3));
  const letter = degrees > 0 ? positive : negative;
  return `${size}°${size % 180 === 0 ? '' : letter}`;
}

/**
 * @param {Context} c
 * @param {View} view
 * @returns {void}
 */
function paintScaleBar(c, { projection: { y, east, north }, width, height, camera, theme }) {
  const longest = 120 * kmPerDegree / north;
  const power = 10 ** Math.floor(Math.log10(longest));
  const km = power * [5, 2, 1].find((digit) => digit * power <= longest);
  const [length, right, bottom] = [km / kmPerDegree * north, width - 20, height - 30];
  const { waitingText } = themes[theme];
  stroke(c, waitingText, 1.2, () => {
    c.moveTo(right - length, bottom - 5);
    [[right - length, bottom], [right, bottom], [right, bottom - 5]].forEach(([a, b]) => c.lineTo(a, b));
  });
  const isNorthern = y > camera.middle.y + camera.y; // the equator is below the middle of the nodes
  const latitude = Math.round(Math.acos(east / north) * 180 / Math.PI) * (isNorthern ? 1 : -1);
  const distance = km < 1 ? `${Math.round(1000 * km)} m` : `${km.toLocaleString('en')} km`;
  c.fillStyle = waitingText;
  c.fillText(`${distance} at ${degreesText(latitude, 'N', 'S')}`, right - Math.max(length / 2, 40), bottom - 9);
}
