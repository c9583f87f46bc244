package topology

import (
	"fmt"
	"iter"
	"math"
	"strconv"
)

// MinWeight and MaxWeight bound the weight of an edge. Only the ratios of weights matter. Outside these bounds, sums
// of weights would lose precision.
const (
	MinWeight = 1e-6
	MaxWeight = 1e6
)

// WithWeights returns a copy of the graph with a weight for each edge. It calls weight once for each edge, in ascending
// order, with the IDs of the two ends, a < b. It fails on a weight that is not from MinWeight to MaxWeight. The two
// graphs share the memory of their nodes and edges.
func (g *Graph) WithWeights(weight func(a, b int) float64) (*Graph, error) {
	w := *g
	if w.isImplicitComplete() { // only stored edges can have weights
		if w.EdgeCount() > MaxEdges {
			return nil, fmt.Errorf("a weighted graph cannot have %d edges: the limit is %d",
				w.EdgeCount(), MaxEdges)
		}
		w = *complement(fromList(w.n, nil)) // the complement of the empty graph is complete, and stores its edges
	}

	w.weight = make([]float64, len(w.adj))
	w.unusableWeights = nil
	isWeighted := false
	for i := range w.n {
		for at := w.first[i]; at < w.first[i+1]; at++ {
			j := int(w.adj[at])
			if j < i {
				continue // the other end has set the weight
			}

			x := weight(w.ID(i), w.ID(j))
			if err := checkWeight(x); err != nil {
				return nil, fmt.Errorf("edge %d-%d: %w", w.ID(i), w.ID(j), err)
			}

			w.weight[at] = x
			w.weight[w.edgeAt(j, i)] = x
			if x != 1 {
				isWeighted = true
			}
		}
	}

	if !isWeighted {
		w.weight = nil
	}
	return &w, nil
}

// Weighted reports whether some edge has a weight other than 1. Among the graphs that [Generate] returns, only those of
// the kind [File] can be weighted.
func (g *Graph) Weighted() bool { return g.weight != nil }

// Weight returns the weight of the edge from the node with index i to its k-th neighbor,
// Neighbors(i).At(k).
func (g *Graph) Weight(i, k int) float64 {
	if g.weight == nil {
		return 1
	}
	return g.weight[g.first[i]+k]
}

// An edge joins the nodes with the IDs a < b.
type edge struct {
	a, b   int32
	weight float64
}

// edges is like Pairs, but also yields the weights.
func (g *Graph) edges() iter.Seq[edge] {
	return func(yield func(edge) bool) {
		for i := range g.n {
			ns := g.Neighbors(i)
			for k := range ns.Len() {
				j := ns.At(k)
				if j <= i {
					continue
				}
				e := edge{a: int32(g.ID(i)), b: int32(g.ID(j)), weight: g.Weight(i, k)}
				if !yield(e) {
					return
				}
			}
		}
	}
}

func checkWeight(x float64) error {
	if math.IsNaN(x) || x < MinWeight || x > MaxWeight {
		return badWeight(strconv.FormatFloat(x, 'g', -1, 64))
	}
	return nil
}

func badWeight(text string) error {
	return fmt.Errorf("%q is not a weight: weights are numbers from %s to %s, such as 2.5",
		text, decimalText(MinWeight), decimalText(MaxWeight))
}

// decimalText formats a number so that it is read back exactly. It uses no exponent, because DOT does not allow
// exponents.
func decimalText(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
