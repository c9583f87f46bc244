package topology

import (
	"fmt"

	"gonum.org/v1/gonum/graph/graphs/gen"
)

// triadProbability is the probability that an edge of a new node closes a triangle. The value is the one that the
// predecessor of this program used.
const triadProbability = 0.5

// PowerLaw is the scale-free graph of Holme and Kim, with triad probability 1/2. It has many triangles.
// Most nodes have m neighbors or a few more, and few have very many: the number of nodes of degree k falls
// like k^-3.
//
// P. Holme and B. J. Kim: Growing scale-free networks with tunable clustering, Physical Review E 65,
// 026107, 2002, section III:
//
//   - Nodes 1 to m begin without edges. Nodes m+1 to n are added one by one, each with m edges to m different
//     earlier nodes.
//   - The first edge is an attachment step: it goes to an earlier node w, drawn in proportion to its degree.
//     (The first m nodes count one more than their degree.)
//   - Each further edge is, with probability 1/2, a triad step: it goes to a uniformly drawn neighbor of w, the target
//     of the last attachment step. Otherwise, or if w has no suitable neighbor, the edge is another attachment step.
//
// The parameter m is from 1 to n-1. The graph is the same as networkx's powerlaw_cluster_graph(n, m, 0.5), except that
// in networkx an attachment step that draws an existing neighbor adds no edge.
//
// Gonum generates the graphs of up to 5,000 nodes and 50,000 edges. This package generates larger graphs itself, in
// time and memory proportional to the number of edges. Both generators give the same degrees, clustering and path
// lengths.
const PowerLaw = "powerlaw"

func powerLawKind() Kind {
	return Kind{
		Name: PowerLaw,
		Summary: "a scale-free graph with clustering (Holme and Kim): a few hubs, and " +
			"many nodes of low degree",
		Nodes: "at least edges + 1, so 4 or more by default",
		Params: []Param{{
			Name:       "edges",
			Type:       Int,
			Default:    "3",
			Doc:        "number of edges added with each new node",
			Bounds:     "1 to n-1",
			min:        1,
			max:        MaxNodes - 1,
			defaultFor: constant(3),
		}},
		Random:    true,
		usualName: "power-law",
		aliases:   []string{"scale-free", "holme-kim", "powerlaw-cluster"},
		check: func(s Spec) *ParamError {
			if m := s.int("edges"); m >= s.N {
				return refuse("edges", fmt.Sprintf("must be below the number of nodes, %d", s.N),
					set("edges", float64(s.N-1)), set(nodesParam, float64(m+1)))
			}
			return nil
		},
		edges: func(s Spec) float64 { return s.float("edges") * (float64(s.N) - s.float("edges")) },
		generate: func(s Spec, rng *randomSource) (*Graph, error) {
			const maxEdgesByGonum = 50_000
			m := s.int("edges")
			if s.N <= maxNodesByGonum && m*(s.N-m) <= maxEdgesByGonum {
				return powerLawByGonum(s.N, m, rng)
			}
			return growPowerLaw(s.N, m, chanceOf(triadProbability), rng), nil
		},
	}
}

func powerLawByGonum(n, m int, rng *randomSource) (*Graph, error) {
	b := &gonumBuilder{n: n, rows: make([][]int32, n)}
	if err := gen.TunableClusteringScaleFree(b, n, m, triadProbability, &rng.pcg); err != nil {
		return nil, err
	}
	return fromList(n, b.edges), nil
}

// A powerLawBuilder holds a power-law graph while it grows.
type powerLawBuilder struct {
	// rows holds the neighbors of each node so far. A node's row begins with the m nodes that it chose when it was
	// added.
	rows [][]int32

	// ends holds both ends of each edge, and each of the first m nodes once more. So a uniform draw from ends picks
	// a node in proportion to its degree.
	ends []int32

	// lastChooser[v] is the node that most recently chose v as a neighbor. So v is a neighbor of the node that is being
	// added if lastChooser[v] is that node. The initial value, 0, is harmless, because node 0 never chooses.
	lastChooser []int32
}

// growPowerLaw generates a [PowerLaw] graph without gonum. The argument triad is the chance of a triad step.
func growPowerLaw(n, m int, triad chance, rng *randomSource) *Graph {
	edges := m * (n - m)
	p := &powerLawBuilder{
		rows:        make([][]int32, n),
		ends:        make([]int32, 0, m+2*edges),
		lastChooser: make([]int32, n),
	}
	for i := range p.rows {
		p.rows[i] = make([]int32, 0, m+2) // enough for about half of the nodes
	}

	p.ends = appendRange(p.ends, 0, m)
	for source := m; source < n; source++ {
		p.addNode(int32(source), m, triad, rng)
	}

	// The edges are the m choices of each added node, which are at the front of its row.
	return fromEdges(n, edges, func(k int) (a, b int32) {
		source := m + k/m
		return int32(source), p.rows[source][k%m]
	})
}

// addNode adds the node source with its m edges.
func (p *powerLawBuilder) addNode(source int32, m int, triad chance, rng *randomSource) {
	attached := none // the target of the last attachment step
	for k := range m {
		target := none
		if k > 0 && rng.happens(triad) {
			target = p.drawTriadTarget(attached, source, rng)
		}
		if target == none { // there was no triad step, or it found no node
			target = p.drawAttachmentTarget(source, rng)
			attached = target
		}

		p.lastChooser[target] = source
		p.rows[source] = append(p.rows[source], target)
		p.rows[target] = append(p.rows[target], source)
		p.ends = append(p.ends, target)
	}

	// Add the new node's own ends last, so that it cannot draw itself.
	for range m {
		p.ends = append(p.ends, source)
	}
}

// drawAttachmentTarget draws a node that is not yet a neighbor of source, with a probability in proportion to its
// degree.
func (p *powerLawBuilder) drawAttachmentTarget(source int32, rng *randomSource) int32 {
	for {
		v := p.ends[rng.below(len(p.ends))]
		if p.lastChooser[v] != source {
			return v
		}
	}
}

// drawTriadTarget draws uniformly among the neighbors of attached that are neither source nor a neighbor of source. It
// returns none if there is no such node.
func (p *powerLawBuilder) drawTriadTarget(attached, source int32, rng *randomSource) int32 {
	row := p.rows[attached]
	isFree := func(v int32) bool { return v != source && p.lastChooser[v] != source }

	// The first draw nearly always succeeds.
	for range 8 {
		v := row[rng.below(len(row))]
		if isFree(v) {
			return v
		}
	}

	// After eight failures, few free nodes are left, or none, so list them.
	free := make([]int32, 0, 8)
	for _, v := range row {
		if isFree(v) {
			free = append(free, v)
		}
	}
	if len(free) == 0 {
		return none
	}
	return free[rng.below(len(free))]
}
