// The layout 'rings': the origin is in the middle, and the others are around it in the order in which they
// got the message. So the wave is a disc that grows, and its area is the coverage. The angle of a node is
// that of the branch over which the message came.

/**
 * @param {import('./view.js').View['recording']} recording
 * @param {number[]} [chosen] the nodes to place, by default all
 * @returns {import('./view.js').Places}
 */
export function rings(recording, chosen = [...recording.ids.keys()]) {
  const { n, deliveries: { node, from, message, routes } } = recording;
  const first = [...node.keys()].filter((i) => message[i] === 0);
  const senders = new Map(); // in the order of time
  for (const i of first) {
    // The sender of a part may get the message later or never, so the branch is that of an earlier node on its path.
    const holder = routes?.[i]?.path.findLast((each) => each !== node[i] && senders.has(each));
    senders.set(node[i], holder ?? from[i]);
  }
  const angles = branchAngles(senders, n);
  const wanted = new Set(chosen);
  // At last come those that never got it.
  const order = [...new Set([...senders.keys(), ...chosen])].filter((i) => wanted.has(i));
  const x = new Float64Array(n);
  const y = new Float64Array(n);
  const count = Math.max(1, Math.round(Math.sqrt(order.length / 3))); // each ring has about 6 nodes more
  const last = (ring) => 1 + Math.round(((order.length - 1) * ring * (ring + 1)) / (count * (count + 1)));
  for (let ring = 1; ring <= count; ring++) {
    const nodes = order.slice(last(ring - 1), last(ring)).sort((a, b) => angles[a] - angles[b]);
    const step = (2 * Math.PI) / nodes.length;
    const turn = nodes.reduce((sum, i, rank) => sum + angles[i] - rank * step, 0) / nodes.length;
    nodes.forEach((i, rank) => {
      x[i] = ((5000 * ring) / count) * Math.cos(turn + rank * step);
      y[i] = ((5000 * ring) / count) * Math.sin(turn + rank * step);
    });
  }
  return { x, y, shape: 'rings' };
}

/**
 * circle puts nodes on a circle, clockwise from the top.
 * @param {number} n the number of all nodes
 * @param {number[]} [chosen] the nodes to place, by default all
 * @returns {import('./view.js').Places}
 */
export function circle(n, chosen = [...Array(n).keys()]) {
  const x = new Float64Array(n);
  const y = new Float64Array(n);
  chosen.forEach((node, rank) => {
    x[node] = 5000 * Math.sin(2 * Math.PI * rank / chosen.length);
    y[node] = -5000 * Math.cos(2 * Math.PI * rank / chosen.length);
  });
  return { x, y, shape: 'circle' };
}

// branchAngles gives each node a part of its sender's angle, as large as its branch has nodes.
function branchAngles(senders, n) {
  const size = new Float64Array(n).fill(1);
  for (const [node, sender] of [...senders].toReversed()) {
    size[sender] += size[node];
  }
  const free = new Float64Array(n); // where the next branch begins
  const angles = new Float64Array(n);
  let freeForRoots = 0; // the origin and the nodes whose sender is unknown share the circle
  for (const [node, sender] of senders) {
    const width = 2 * Math.PI * size[node] / senders.size;
    free[node] = free[sender] ?? freeForRoots;
    if (sender < 0) {
      freeForRoots += width;
    } else {
      free[sender] += width;
    }
    angles[node] = free[node] + width / 2;
  }
  return angles;
}
