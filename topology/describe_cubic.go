package topology

import "slices"

// isCubic reports whether every node has three neighbors. In such a graph, the vertex connectivity equals the edge
// connectivity.
func isCubic(degrees DegreeSummary) bool { return degrees.Min == 3 && degrees.Max == 3 }

// mayHaveTwoEdgeCut reports whether removing two edges may disconnect a connected graph without a bridge. The answer
// false is certain. The answer true is wrong with a probability of about 2^-64 for each pair of edges.
//
// Each edge outside a spanning tree gets a random label. Each edge of the tree gets the label that makes the XOR of
// all labels at a node 0. The XOR over the edges of any cut is then 0 too, so the two edges of a cut have equal labels.
// See D. Pritchard and R. Thurimella, Fast computation of small cuts via cycle space sampling, ACM Trans. Algorithms 7
// (2011).
func mayHaveTwoEdgeCut(g *Graph) bool {
	order, _, parent := depthFirst(g)
	labels := make([]uint64, 0, g.EdgeCount())
	sum := make([]uint64, g.Len()) // the XOR of the labels at each node so far

	rng := sampler(connectivityStream)
	for v := range int32(g.Len()) {
		for _, w := range g.row(int(v)) {
			isInTree := parent[v] == w || parent[w] == v
			if v < w && !isInTree {
				label := rng.Uint64()
				labels = append(labels, label)
				sum[v] ^= label
				sum[w] ^= label
			}
		}
	}

	// The loop finishes the children before their parent. So the edge to the parent is the last one without a label.
	for _, v := range slices.Backward(order[1:]) {
		labels = append(labels, sum[v])
		sum[parent[v]] ^= sum[v]
	}

	slices.Sort(labels)
	return len(slices.Compact(labels)) < g.EdgeCount()
}
