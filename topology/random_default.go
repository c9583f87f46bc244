package topology

import "math"

// This file makes the kind Random work for any number of nodes if no degree is given.

// usualDegree is the degree of a random graph if none is given, and if the number of nodes allows it.
const usualDegree = 3

// defaultDegree returns the default degree of a random graph with n nodes. It returns NaN if the graph is not regular.
func defaultDegree(n int) float64 {
	degree := min(usualDegree, n-1)
	if (n*degree)%2 == 1 {
		return math.NaN()
	}
	return float64(degree)
}

// isNearlyRegular reports whether a resolved spec of the kind Random describes a graph of drawNearlyRegular.
func isNearlyRegular(s Spec) bool {
	_, hasDegree := s.Values["degree"]
	return !hasDegree
}

// drawNearlyRegular returns a graph in which node n has two neighbors, and all other nodes have usualDegree. It may be
// disconnected. n must be odd, and at least 5.
func drawNearlyRegular(n int, rng *randomSource) (*Graph, error) {
	regular, err := generateRegular(n-1, usualDegree, rng)
	if err != nil {
		return nil, err
	}

	edges := make([][2]int32, 0, regular.EdgeCount()+1)
	for a, b := range regular.Pairs() {
		edges = append(edges, [2]int32{int32(a - 1), int32(b - 1)})
	}

	// Insert the last node into a random edge, whose ends keep their degrees.
	last := int32(n - 1)
	k := rng.below(len(edges))
	a, b := edges[k][0], edges[k][1]
	edges[k] = [2]int32{a, last}
	edges = append(edges, [2]int32{b, last})
	return fromList(n, edges), nil
}
