package netmodel

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/files/graphfile"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// edgeTable takes the number of each edge as its latency. It also returns a note for the user. given is the value of
// --latency-unit, or 0.
func edgeTable(g *topology.Graph, given time.Duration) (*link.Table, string, error) {
	if !g.HasEdgeValues() {
		reason := "--latency edges needs a graph file with a number on each edge"
		if remark := g.FileInfo().Remark; remark != "" { // the remark names a length, or a cell that is not a number
			reason += "; " + remark
		}
		return nil, "", problem.Usagef("%s", reason).
			WithHint(`name their column or attribute with --edge-column if the file has times, give each edge its ` +
				`milliseconds, as in "1 2 35", or use --latency geo if the nodes have coordinates`)
	}

	scale, remarks, err := edgeScale(graphfile.UnitsOf(g), given)
	if err != nil {
		return nil, "", problem.Wrap(problem.AsUsage(err), "--latency edges")
	}

	e := new(link.EdgeTimes)
	e.First, e.Neighbors = g.Adjacency()
	e.Times = make([]time.Duration, len(e.Neighbors))
	for i := range g.Len() {
		for at := e.First[i]; at < e.First[i+1]; at++ {
			nthNeighbor := at - e.First[i]
			value, ok := g.EdgeValue(i, nthNeighbor)
			ns := math.Round(value * scale)
			isInRange := ns >= 0 && ns <= float64(link.MaxLatency)
			if !ok || !isInRange {
				return nil, "", edgeError(g, i, int(e.Neighbors[at]), value, ok)
			}
			e.Times[at] = time.Duration(ns)
		}
	}

	table := &link.Table{Source: "latency " + string(settings.FromEdges), Edges: e}
	if len(e.Times) == 0 {
		return table, "", nil
	}
	table.Longest = slices.Max(e.Times)
	span := spanText(slices.Min(e.Times), table.Longest)
	remarks = append(remarks, "the edges take "+span+" one way")
	return table, strings.Join(remarks, "; "), nil
}

// edgeScale returns the factor from the value of an edge to nanoseconds. The reader has converted the values to
// milliseconds by the units in the file, so the factor corrects that conversion if the given unit is another one.
func edgeScale(file graphfile.Units, given time.Duration) (scale float64, remarks []string, _ error) {
	const isChosen = true // Only a flag makes the reader of graphs take the numbers of another quantity.
	unit, remarks, err := chooseUnit(file.Title, given, isChosen)
	if err != nil {
		return 0, nil, err
	}

	assumed := file.Title.UnitOrDefault()
	switch {
	case unit == assumed, !file.HasDurations:
		return float64(time.Millisecond) * float64(unit) / float64(assumed), remarks, nil
	case file.HasPlainNumbers:
		return 0, nil, problem.Usagef("--latency-unit cannot be used if only some edges have their own units").
			WithHint("name the unit in the title, as in latency_us, or give every number its unit")
	}
	return float64(time.Millisecond), []string{"--latency-unit has no effect"}, nil
}

func edgeError(g *topology.Graph, a, b int, value float64, hasValue bool) error {
	edge := fmt.Sprintf("the edge between %s and %s", nodeLabel(g.FileInfo(), a), nodeLabel(g.FileInfo(), b))
	if !hasValue {
		return problem.Usagef("--latency edges: %s has no number", edge).
			WithHint("give every edge in the file its latency")
	}

	unit := graphfile.UnitsOf(g).Title.UnitOrDefault()
	inFile := value / (float64(unit) / float64(time.Millisecond))
	return problem.Usagef("--latency edges: %s has the number %g, which is not a latency from 0 to 1h",
		edge, inFile).WithHint("the numbers are milliseconds unless their title or --latency-unit gives another unit")
}

// nodeLabel returns the name that the file gives the node with index i, or else its ID, for use in a message.
func nodeLabel(file topology.FileInfo, i int) string {
	if name := file.Name(i + 1); name != "" {
		return strconv.Quote(text.Excerpt(name, maxQuoted))
	}
	return strconv.Itoa(i + 1)
}

// HasEdgeNumbers reports whether the file of a graph has weights or values for its edges.
func HasEdgeNumbers(g *topology.Graph) bool { return g.HasEdgeValues() || g.Weighted() }

// UnusedNumbersNote is for a run in which neither the latencies nor the protocol use the numbers on the edges.
const UnusedNumbersNote = "the numbers on the edges of the graph file are ignored; --latency edges takes them " +
	"as latencies, and protocols with --param peers=weighted as weights"
