package topology

import (
	"maps"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"

	"gossip/internal/base/distance"
)

// A Description holds the properties of a graph, connected or not. For up to a few thousand nodes all
// figures are exact.
type Description struct {
	Nodes  int           `json:"nodes"`
	Edges  int           `json:"edges"`
	Degree DegreeSummary `json:"degree"`

	Components       int `json:"components"`        // the number of connected components
	LargestComponent int `json:"largest_component"` // the number of nodes in the largest component

	// Diameter and MeanPathLength are the longest and the mean distance, in hops, over all pairs of nodes that a path
	// joins.
	Diameter       Figure `json:"diameter"`
	MeanPathLength Figure `json:"mean_path_length"`

	// Clustering is the average local clustering coefficient of Watts and Strogatz. The coefficient of a node is the
	// fraction of the pairs of its neighbors that are joined by an edge.
	Clustering Figure `json:"clustering"`
	// Transitivity is the same fraction for the whole graph: it pools the pairs of neighbors of all nodes.
	Transitivity Figure `json:"transitivity"`

	// Connectivity is the vertex connectivity: the smallest number of nodes whose removal disconnects the
	// others. For the complete graph it is n-1, by convention.
	Connectivity Figure `json:"connectivity"`

	// SpectralGap is the second smallest eigenvalue of the normalized Laplacian I - D^(-1/2) A D^(-1/2). It
	// bounds the mixing time of walks and of gossip averaging (F. Chung, Spectral Graph Theory, 1997,
	// chapter 1; Boyd, Ghosh, Prabhakar and Shah, Randomized gossip algorithms, IEEE Trans. Inf. Theory 52,
	// 2006).
	SpectralGap Figure `json:"spectral_gap"`
}

// A Figure is a measured number, exact or not.
type Figure struct {
	Value float64 `json:"value"`
	// Exact is set if Value is neither an estimate nor a bound. An exact spectral gap is correct to six digits.
	Exact bool `json:"exact"`
	// How says how an inexact value was found, or what an exact value leaves out.
	How string `json:"how,omitempty"`
}

// Describe measures a graph. If exact is false, it estimates or bounds the figures that would take too long to compute.
// If exact is true, only the spectral gap can be inexact: it is a bound if Lanczos's method does not converge in a
// million steps.
//
// The same graph gives the same description on every run. Describe takes a fraction of a second for a thousand nodes,
// and about five seconds for a sparse graph with a million nodes.
func Describe(g *Graph, exact bool) Description { return describe(g, effortFor(exact)) }

func describe(g *Graph, e effort) Description {
	componentOf, count := labelComponents(g)
	d := Description{Nodes: g.Len(), Edges: g.EdgeCount(), Degree: degrees(g), Components: count}

	sizes := make([]int, count)
	for _, component := range componentOf {
		sizes[component]++
		d.LargestComponent = max(d.LargestComponent, sizes[component])
	}

	if g.isComplete() {
		d.describeComplete()
		return d
	}

	g = forMeasuring(g)
	d.Diameter, d.MeanPathLength = distances(g, count, e)
	d.Clustering, d.Transitivity = clustering(g, e)
	d.Connectivity = connectivity(g, count, e)
	d.SpectralGap = spectralGap(g, count, e)
	return d
}

// Diameter returns the diameter as [Describe] measures it, without computing the other figures.
func Diameter(g *Graph, exact bool) Figure {
	if g.isComplete() {
		return Describe(g, exact).Diameter // Describe takes no time for a complete graph
	}
	_, components := labelComponents(g)
	diameter, _ := distances(forMeasuring(g), components, effortFor(exact))
	return diameter
}

// isComplete reports whether an edge joins every two nodes.
func (g *Graph) isComplete() bool { return g.edgeTotal() == pairCount(g.n) }

// describeComplete describes the complete graph without visiting its edges, which may be far too many.
func (d *Description) describeComplete() {
	switch d.Nodes {
	case 0:
		zero := Figure{Exact: true, How: "there are no nodes"}
		d.Diameter, d.MeanPathLength = zero, zero
		d.Clustering, d.Transitivity = zero, zero
		d.Connectivity, d.SpectralGap = zero, zero
		return
	case 1:
		zero := Figure{Exact: true, How: "there is only one node"}
		d.Diameter, d.MeanPathLength = zero, zero
		d.Clustering, d.Transitivity = Figure{Exact: true}, Figure{Exact: true}
		d.Connectivity, d.SpectralGap = zero, zero
		return
	}

	oneHop := Figure{Value: 1, Exact: true}
	d.Diameter, d.MeanPathLength = oneHop, oneHop

	coefficient := Figure{Exact: true}
	if d.Nodes >= 3 { // with two nodes, neither has a pair of neighbors
		coefficient.Value = 1
	}
	d.Clustering, d.Transitivity = coefficient, coefficient

	n := float64(d.Nodes)
	d.SpectralGap = Figure{Value: n / (n - 1), Exact: true}
	d.Connectivity = Figure{
		Value: n - 1,
		Exact: true,
		How:   "by convention: removing nodes never disconnects a complete graph",
	}
}

// A DegreeSummary describes the distribution of the node degrees.
type DegreeSummary struct {
	Min    int           `json:"min"`
	Max    int           `json:"max"`
	Mean   float64       `json:"mean"`
	Counts []DegreeCount `json:"counts"` // one entry for each degree that occurs, in ascending order of degree
}

// A DegreeCount is the number of nodes that have a certain degree.
type DegreeCount struct {
	Degree int `json:"degree"`
	Nodes  int `json:"nodes"`
}

func degrees(g *Graph) DegreeSummary {
	s := DegreeSummary{Counts: []DegreeCount{}}
	if g.Len() == 0 {
		return s
	}

	nodesByDegree := make(map[int]int)
	for i := range g.Len() {
		nodesByDegree[g.Degree(i)]++
	}
	for _, degree := range slices.Sorted(maps.Keys(nodesByDegree)) {
		s.Counts = append(s.Counts, DegreeCount{Degree: degree, Nodes: nodesByDegree[degree]})
	}

	s.Min = s.Counts[0].Degree
	s.Max = s.Counts[len(s.Counts)-1].Degree
	s.Mean = 2 * g.edgeTotal() / float64(g.Len())
	return s
}

// effort says when to estimate instead of measuring exactly, and how.
type effort struct {
	stepFactor float64 // the factor by which the step limits of all measurements are multiplied
	samples    int     // the number of nodes to measure distances from, if all would take too long
	workers    int     // the number of goroutines, which does not affect the results
}

func usualEffort() effort {
	return effort{stepFactor: 1, samples: distance.UsualSamples, workers: runtime.GOMAXPROCS(0)}
}

func effortFor(exact bool) effort {
	e := usualEffort()
	if exact {
		e.stepFactor = math.Inf(1)
	}
	return e
}

// billion is the unit in which the measurements state their step limits.
const billion = 1e9

// affords reports whether a measurement may take the given number of elementary steps. Its usual limit is usualLimit,
// which e.stepFactor scales. A step takes one to ten nanoseconds.
func (e effort) affords(steps, usualLimit float64) bool {
	return steps <= usualLimit*e.stepFactor
}

// Each measurement draws from its own stream of random numbers.
const (
	clusteringStream   = 2
	connectivityStream = 3
	spectrumStream     = 4
)

// sampler returns the random number generator for one of the streams above. Its seed is fixed, so that a graph has
// the same description on every run.
func sampler(stream uint64) *rand.Rand { return rand.New(rand.NewPCG(0x6465736372696265, stream)) }
