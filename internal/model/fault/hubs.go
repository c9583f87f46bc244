package fault

import (
	"cmp"
	"slices"

	"gossip/internal/core/gossip"
)

// This file defines the hubs of a network: the nodes with the most peers.

// Degrees returns the number of peers of a node, live or not. With a membership, these peers are the first contacts,
// because the nodes of a fault are chosen before the fault happens. Nil means that all nodes have the same number.
type Degrees func(id int) int

// Graph has the methods of a topology.Graph that DegreesIn needs. Importing that package would link its libraries into
// the program of a node.
type Graph interface {
	Index(id int) (int, bool)
	Degree(index int) int
}

// DegreesIn returns the degrees of the nodes of a graph.
func DegreesIn(graph Graph) Degrees {
	return func(id int) int {
		index, _ := graph.Index(id)
		return graph.Degree(index)
	}
}

func (d Degrees) of(id int) int {
	if d == nil {
		return 0
	}
	return d(id)
}

// Hubs returns the count nodes with the most peers among ids, ascending. The seed breaks ties, and it does so in the
// same way for any ids and any count. So fewer hubs are a subset of more hubs.
func (d Degrees) Hubs(ids []int, count int, seed uint64) []int {
	return d.hubsSparing(ids, count, seed, nil)
}

// hubsSparing is like Hubs, but takes the spared nodes last among the nodes with the same degree. spared is ascending.
func (d Degrees) hubsSparing(ids []int, count int, seed uint64, spared []int) []int {
	type rank struct {
		id, degree int
		tieBreaker uint64
	}

	saltedSeed := gossip.Scramble(seed + tieSalt)
	ranks := make([]rank, len(ids))
	for i, id := range ids {
		ranks[i] = rank{id: id, degree: d.of(id), tieBreaker: gossip.Scramble(saltedSeed + uint64(id))}
		if _, isSpared := slices.BinarySearch(spared, id); isSpared {
			ranks[i].tieBreaker = 0
		}
	}
	slices.SortFunc(ranks, func(a, b rank) int {
		return cmp.Or(cmp.Compare(b.degree, a.degree), cmp.Compare(b.tieBreaker, a.tieBreaker))
	})

	hubs := make([]int, min(count, len(ids)))
	for i := range hubs {
		hubs[i] = ranks[i].id
	}
	slices.Sort(hubs)
	return hubs
}

// tieSalt separates the random numbers that break ties from others that are derived from the same seed.
const tieSalt = 0x68756273 << 16

// LacksHubs reports whether most of the nodes have the largest degree, as in a ring or a grid. Reports then add
// NoHubsNote.
func (d Degrees) LacksHubs(ids []int) bool {
	largest, withLargest := 0, 0
	for _, id := range ids {
		degree := d.of(id)
		if degree > largest {
			largest, withLargest = degree, 0
		}
		if degree == largest {
			withLargest++
		}
	}
	return 2*withLargest > len(ids)
}

// The notes for hubs that may not be what the user expects.
const (
	NoHubsNote   = "most nodes have the largest number of peers, so hubs are just random nodes among them"
	ContactsNote = "hubs are the nodes with the most first contacts in the topology; the peers that the membership " +
		"finds later do not count"
)

// WithDegrees returns a copy of the plan that finds its hubs by these degrees. Without them, a timeline has the right
// times and numbers of nodes, but its hubs are arbitrary.
func (p Plan) WithDegrees(degrees Degrees) Plan {
	p = slices.Clone(p)
	for i := range p {
		p[i].degrees = degrees
	}
	return p
}

// HasHubs reports whether a fault of the plan selects hubs.
func (p Plan) HasHubs() bool {
	return slices.ContainsFunc(p, func(f Fault) bool { return slices.ContainsFunc(f.targets, Nodes.AreHubs) })
}

// Attacked returns the nodes that the faults select as hubs in the result of Plan.Timeline with the same arguments,
// ascending. A run draws its origins among the other nodes.
func (p Plan) Attacked(n int, seed uint64, spared ...int) ([]int, error) {
	if !p.HasHubs() {
		return nil, nil
	}
	net, err := p.build(n, seed, spared...)
	if err != nil {
		return nil, err
	}

	slices.Sort(net.attacked)
	return slices.Compact(net.attacked), nil
}

// drawHubs is network.draw for hubs. ids lists the nodes that the draw can take.
func (net *network) drawHubs(ids []int, count int, from candidates) []int {
	if from == crashed { // a restart does no harm, and so spares no node
		return net.degrees.Hubs(ids, count, net.seed)
	}

	hubs := net.degrees.hubsSparing(ids, count, net.seed, net.spared)
	net.attacked = append(net.attacked, hubs...)
	return hubs
}
