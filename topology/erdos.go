package topology

import (
	"fmt"
	"math"
	"math/bits"
)

// Erdos is the random graph G(n,p): each of the n(n-1)/2 pairs of nodes is an edge with probability p,
// independently of all others.
//
// E. N. Gilbert: Random graphs, Annals of Mathematical Statistics 30, 1959; named after P. Erdős and A.
// Rényi: On random graphs I, Publicationes Mathematicae Debrecen 6, 1959. With p = (ln n + c)/n it is
// connected with a probability that tends to e^(-e^(-c)): about 0.37 at the threshold ln n / n, and nearly
// 0 a little below. So p below the threshold is an error. The default is twice the threshold, where one
// graph in n is disconnected.
//
// The generator skips from one edge to the next (V. Batagelj and U. Brandes: Efficient generation of large
// random networks, Physical Review E 71, 036113, 2005).
const Erdos = "erdos"

func erdosKind() Kind {
	return Kind{
		Name: Erdos,
		Summary: "a random graph (Erdős and Rényi): each pair of nodes is connected with " +
			"the same probability",
		Nodes: "any number",
		Params: []Param{{
			Name: "edge_probability", Flag: "edge-probability", Type: Float, Default: "2 ln n / n",
			Doc: "probability that a pair of nodes is connected", Bounds: "ln n / n to 1",
			min: 0, max: 1, fallback: func(n int) float64 { return round4(2 * threshold(n)) },
		}},
		Random:  true,
		aliases: []string{"erdos-renyi", "gnp"},
		related: []string{"renyi", "er", "binomial"},
		check: func(s Spec) *ParamError {
			least := round4(threshold(s.N))
			if s.float("edge_probability") >= least {
				return nil
			}
			return refuse("edge_probability", fmt.Sprintf(
				"must be at least ln n / n = %s: below this threshold a graph of %d "+
					"nodes is rarely connected",
				numberText(least), s.N), set("edge_probability", least),
				set("edge_probability", round4(2*threshold(s.N))))
		},
		edges: func(s Spec) float64 { return s.float("edge_probability") * pairCount(s.N) },
		generate: func(s Spec, rng *randomSource) (*Graph, error) {
			return fromList(s.N, drawPairs(s.N, s.float("edge_probability"), rng)), nil
		},
		whyDisconnected: func(s Spec, attempts int) *ParamError {
			return refuse("edge_probability", fmt.Sprintf(
				"none of %d attempts gave a connected graph, which can happen near the "+
					"threshold ln n / n = %s",
				attempts, numberText(round4(threshold(s.N)))),
				set("edge_probability", round4(2*threshold(s.N))))
		},
	}
}

// threshold returns the edge probability at which a random graph of n nodes begins to be connected.
func threshold(n int) float64 { return math.Log(float64(n)) / float64(n) }

// drawPairs draws each pair of indexes with probability p, in the order (1,0), (2,0), (2,1), (3,0), ...
func drawPairs(n int, p float64, rng *randomSource) [][2]int32 {
	expected := p * pairCount(n)
	edges := make([][2]int32, 0, int(expected)+4*int(math.Sqrt(expected))+1)
	digits := skipDigits(p)
	for v, w := 1, -1; v < n; {
		w += 1 + rng.skip(digits)
		for ; w >= v && v < n; v++ {
			w -= v
		}
		if v < n {
			edges = append(edges, [2]int32{int32(v), int32(w)})
		}
	}
	return edges
}

// skip draws the number of pairs without an edge before the next edge. One random word serves four binary
// digits: 16 bits are compared with the first 16 bits of each chance. If they are equal (once in 65,536),
// another word decides by the remaining 47.
func (rng *randomSource) skip(digits []chance) int {
	const rest = 63 - 16
	skip := 0
	var word uint64
	for j, c := range digits {
		if j%4 == 0 {
			word = rng.pcg.Uint64()
		}
		first := chance(word & (1<<16 - 1))
		word >>= 16
		digit := 0
		if first < c>>rest { // compiles to no branch: the processor would guess it wrong half of the time
			digit = 1
		}
		if first == c>>rest && chance(rng.pcg.Uint64()>>(64-rest)) < c&(1<<rest-1) {
			digit = 1
		}
		skip |= digit << j
	}
	return skip
}

// skipDigits returns the chances with which skip sets its binary digits, so that it returns s with
// probability p·q^s, where q = 1-p. q^s is the product of q^(2^j) over the digits j that are set in s. So
// the digits are independent, and digit j is set with probability q^(2^j) / (1 + q^(2^j)).
//
// All arithmetic is on integers, q^(2^j) in units of 2^-64 and rounded down, because logarithms may differ
// between machines.
func skipDigits(p float64) []chance {
	var digits []chance
	q := -(uint64(chanceOf(p)) << 1) // 2^64 - p; p is 0 only for a single node, which has no pairs
	for ; q > 1 && len(digits) < 62; q, _ = bits.Mul64(q, q) {
		half := q / 2 // half/2^63 is q^(2^j)
		high, low := bits.Mul64(half, uint64(sure))
		set, _ := bits.Div64(high, low, uint64(sure)+half)
		digits = append(digits, chance(set))
	}
	return digits
}
