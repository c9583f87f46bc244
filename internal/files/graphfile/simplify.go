package graphfile

import (
	"math"
	"slices"
)

// simplify sorts the edges, drops self-loops and merges repeated edges. It returns remarks on what it did.
// undirected is as in the builder.
func (g *Graph) simplify(undirected []bool) (remarks []string) {
	sorted, fileValues := sortEdges(g.Edges, g.Nodes), g.Values
	weights, values := merger{from: g.Weights}, merger{from: g.Values}
	if g.valuesAreWeights {
		values.from = nil
	}
	loops, repeats := 0, 0
	g.Edges = g.Edges[:0]
	for _, e := range sorted {
		switch {
		case e.ends[0] == e.ends[1]:
			loops++
		case len(g.Edges) > 0 && g.Edges[len(g.Edges)-1] == e.ends:
			repeats++
			weights.merge(e.at)
			values.merge(e.at)
		default:
			g.Edges = append(g.Edges, e.ends)
			weights.add(e.at)
			values.add(e.at)
		}
	}
	if g.Weights, g.Values = weights.result(), values.result(); g.valuesAreWeights {
		g.Values = g.Weights
	}
	differed := weights.differed || values.differed
	if differed {
		differed = g.separateDirections(sorted, fileValues, undirected)
	}
	if loops > 0 {
		remarks = append(remarks, "dropped "+amount(loops, "self-loop"))
	}
	if repeats > 0 {
		remark := "merged " + amount(repeats, "reverse or parallel edge")
		if differed {
			remark += ", and kept the smallest number where they differ"
		}
		remarks = append(remarks, remark)
	}
	if missing := countNaN(g.Values); missing > 0 {
		remarks = append(remarks, "found no number for "+amount(missing, "edge"))
	}
	return remarks
}

// separateDirections sets Values and Reverse if the two directions of some edge differ. A direction without a number
// takes that of the other. It reports whether the smallest of different numbers still had to be chosen.
func (g *Graph) separateDirections(sorted []placedEdge, fileValues []float64, undirected []bool) (hasDropped bool) {
	forward, reverse := merger{from: fileValues}, merger{from: fileValues}
	k := -1
	for _, e := range sorted {
		if e.ends[0] == e.ends[1] {
			continue
		}
		if k < 0 || g.Edges[k] != e.ends {
			k, forward.to, reverse.to = k+1, append(forward.to, math.NaN()), append(reverse.to, math.NaN())
		}
		isBoth := int(e.at) < len(undirected) && undirected[e.at]
		if isBoth || !e.isReversed {
			forward.merge(e.at)
		}
		if isBoth || e.isReversed {
			reverse.merge(e.at)
		}
	}
	for k := range g.Edges {
		a, b := &forward.to[k], &reverse.to[k]
		switch {
		case math.IsNaN(*a):
			*a = *b
		case math.IsNaN(*b):
			*b = *a
		case *a != *b:
			g.Values, g.Reverse = forward.to, reverse.to
		}
	}
	return g.Reverse == nil || forward.differed || reverse.differed
}

// A placedEdge is an edge with its ends in ascending order, and its position in the file.
type placedEdge struct {
	ends       [2]int32
	at         int32
	isReversed bool // the file has the ends in the other order
}

// sortEdges sorts the edges among n nodes. It is a radix sort, so hubs take no longer than other nodes. Its
// digits are small enough for the processor's cache, so that large graphs take no longer per edge.
func sortEdges(edges [][2]int32, n int) []placedEdge {
	const bits, mask = 11, 1<<11 - 1
	from, to := make([]placedEdge, len(edges)), make([]placedEdge, len(edges))
	for k, e := range edges {
		from[k] = placedEdge{[2]int32{min(e[0], e[1]), max(e[0], e[1])}, int32(k), e[0] > e[1]}
	}
	for _, end := range []int{1, 0} {
		for shift := 0; n>>shift > 0; shift += bits {
			var next [mask + 2]int
			for _, e := range from {
				next[e.ends[end]>>shift&mask+1]++
			}
			for digit := range mask {
				next[digit+1] += next[digit]
			}
			for _, e := range from {
				digit := e.ends[end] >> shift & mask
				to[next[digit]] = e
				next[digit]++
			}
			from, to = to, from
		}
	}
	return from
}

// A merger moves the numbers of the edges in the file to the edges of the simple graph.
type merger struct {
	from, to []float64 // from is nil if there are no numbers
	differed bool      // some edge had two different numbers
}

func (m *merger) add(at int32) {
	if m.from == nil {
		return
	}
	if m.to == nil {
		m.to = make([]float64, 0, len(m.from))
	}
	m.to = append(m.to, m.from[at])
}

// merge keeps the smaller number for the last edge, so the order of the lines does not matter.
func (m *merger) merge(at int32) {
	if m.from == nil {
		return
	}
	last, x := &m.to[len(m.to)-1], m.from[at]
	m.differed = m.differed || x < *last || x > *last
	if math.IsNaN(*last) || x < *last {
		*last = x
	}
}

// result returns nil if no edge has a number.
func (m *merger) result() []float64 {
	if !slices.ContainsFunc(m.to, func(x float64) bool { return !math.IsNaN(x) }) {
		return nil
	}
	return m.to
}

func countNaN(numbers []float64) (count int) {
	for _, x := range numbers {
		if math.IsNaN(x) {
			count++
		}
	}
	return count
}
