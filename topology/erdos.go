package topology

import (
	"fmt"
	"math"
	"math/bits"
)

// Erdos is the random graph G(n,p): each of the n(n-1)/2 pairs of nodes is an edge with probability p,
// independently of all others.
//
// The model is from E. N. Gilbert: Random graphs, Annals of Mathematical Statistics 30, 1959. It is named after
// P. Erdős and A. Rényi: On random graphs I, Publicationes Mathematicae Debrecen 6, 1959.
//
// For large n, the graph begins to be connected at the threshold p = ln n / n. With p = (ln n + c)/n, the probability
// that it is connected tends to e^(-e^(-c)). That is about 0.37 at the threshold, and nearly 0 a little below. So a p
// below the threshold is an error. The default is twice the threshold, at which about one graph in n is disconnected.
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
			Name:       "edge_probability",
			Flag:       "edge-probability",
			Type:       Float,
			Default:    "2 ln n / n",
			Doc:        "probability that a pair of nodes is connected",
			Bounds:     "ln n / n to 1",
			min:        0,
			max:        1,
			defaultFor: defaultEdgeProbability,
		}},
		Random:  true,
		aliases: []string{"erdos-renyi", "gnp"},
		related: []string{"renyi", "er", "binomial"},
		check:   checkErdos,
		edges:   func(s Spec) float64 { return s.float("edge_probability") * pairCount(s.N) },
		generate: func(s Spec, rng *randomSource) (*Graph, error) {
			edges := drawPairs(s.N, s.float("edge_probability"), rng)
			return fromList(s.N, edges), nil
		},
		whyDisconnected: func(s Spec, attempts int) *ParamError {
			least := round4(threshold(s.N))
			bound := fmt.Sprintf(
				"none of %d attempts gave a connected graph, which can happen near the threshold ln n / n = %s",
				attempts, numberText(least))
			return refuse("edge_probability", bound, set("edge_probability", defaultEdgeProbability(s.N)))
		},
	}
}

func checkErdos(s Spec) *ParamError {
	least := round4(threshold(s.N))
	if s.float("edge_probability") >= least {
		return nil
	}

	bound := fmt.Sprintf("must be at least ln n / n = %s: below this threshold a graph of %d nodes is rarely connected",
		numberText(least), s.N)
	return refuse("edge_probability", bound,
		set("edge_probability", least), set("edge_probability", defaultEdgeProbability(s.N)))
}

func defaultEdgeProbability(n int) float64 { return round4(2 * threshold(n)) }

// threshold returns the edge probability at which a random graph of n nodes begins to be connected.
func threshold(n int) float64 { return math.Log(float64(n)) / float64(n) }

// drawPairs makes each pair of node indexes an edge with probability p, and returns the edges. It goes through the
// pairs (v,w) in the order (1,0), (2,0), (2,1), (3,0), ... Instead of deciding each pair, it draws how many pairs to
// skip before the next edge.
func drawPairs(n int, p float64, rng *randomSource) [][2]int32 {
	expected := p * pairCount(n)
	margin := 4*int(math.Sqrt(expected)) + 1 // about four standard deviations
	edges := make([][2]int32, 0, int(expected)+margin)

	digitChances := skipDigits(p)
	v, w := 1, -1 // just before the first pair
	for v < n {
		w += 1 + rng.skip(digitChances)
		for w >= v && v < n { // node v has only v pairs, so carry the rest over to the next node
			w -= v
			v++
		}
		if v < n {
			edges = append(edges, [2]int32{int32(v), int32(w)})
		}
	}
	return edges
}

// skip draws the number of pairs without an edge before the next edge. It sets binary digit j of the result with the
// chance digitChances[j]; see skipDigits.
//
// Deciding a digit means comparing a random number of 63 bits with its chance. The high 16 bits nearly always settle
// the comparison, so one random word serves four digits. Only if the high bits are equal, which happens once in 65,536
// times, does skip draw another word for the low 47 bits.
func (rng *randomSource) skip(digitChances []chance) int {
	const (
		highBits = 16
		lowBits  = 63 - highBits
		highMask = (1 << highBits) - 1
		lowMask  = (1 << lowBits) - 1
	)

	skip := 0
	var word uint64
	for j, c := range digitChances {
		if j%4 == 0 {
			word = rng.pcg.Uint64()
		}
		drawnHigh := chance(word & highMask)
		word >>= highBits

		digit := 0
		chanceHigh := c >> lowBits
		if drawnHigh < chanceHigh { // this if compiles without a branch; a branch would often be mispredicted
			digit = 1
		}
		if drawnHigh == chanceHigh {
			drawnLow := chance(rng.pcg.Uint64() >> (64 - lowBits))
			if drawnLow < (c & lowMask) {
				digit = 1
			}
		}
		skip |= digit << j
	}
	return skip
}

// skipDigits returns the chances with which skip sets its binary digits, for the edge probability p.
//
// With q = 1-p, exactly s pairs are skipped with probability p·q^s. The power q^s is the product of q^(2^j) over the
// digits j that are set in s. Because the probability factors in this way, the digits are independent, and digit j is
// set with probability q^(2^j) / (1 + q^(2^j)).
//
// All arithmetic is on integers, because logarithms may differ between machines.
func skipDigits(p float64) []chance {
	// qPower is q^(2^j) in units of 2^-64, rounded down. It starts as q = 1-p, which is 2^64 - scaledP, or -scaledP in
	// uint64 arithmetic. For p = 0 this gives 0 instead of 2^64, but p is 0 only for a single node, which has no pairs.
	scaledP := uint64(chanceOf(p)) << 1 // a chance has units of 2^-63
	qPower := -scaledP

	// The list ends when the chance of a digit rounds to 0.
	var digitChances []chance
	for qPower > 1 && len(digitChances) < 62 {
		x := qPower / 2 // q^(2^j) in the units of a chance
		high, low := bits.Mul64(x, uint64(sure))
		quotient, _ := bits.Div64(high, low, uint64(sure)+x) // x / (1+x) in the same units
		digitChances = append(digitChances, chance(quotient))

		qPower, _ = bits.Mul64(qPower, qPower) // the high word of the product is the square in units of 2^-64
	}
	return digitChances
}
