package peergraph

import (
	"math"
	"slices"

	"gossip/internal/base/distance"
	"gossip/internal/model/fault"
	"gossip/topology"
)

// Graph is the directed graph of the live nodes and their live peers at one moment. It never changes.
//
// It identifies a node by its position among the live nodes.
type Graph struct {
	ids []int // the IDs of the live nodes, ascending

	// The peers of the node at position v are peers[first[v]:first[v+1]], ascending. Both fields are nil if every node
	// has all others as peers.
	first []int
	peers []int32

	deadLinks int // the number of links to peers that are not live
	barriers  barriers
}

// New returns the graph of the nodes with the IDs in live, which must be ascending. peersOf returns the IDs of
// a node's peers, and may reuse its result. applied has the changes that faults have made so far.
func New(live []int, peersOf func(id int) []int, applied fault.Timeline) *Graph {
	g := &Graph{ids: live, first: make([]int, len(live)+1), barriers: activeBarriers(applied)}
	if len(live) == 0 {
		return g
	}

	const notLive = -1
	positions := slices.Repeat([]int32{notLive}, live[len(live)-1]+1) // by ID
	for v, id := range live {
		positions[id] = int32(v)
	}

	for v, id := range live {
		peers := peersOf(id)
		if len(g.peers)+len(peers) > cap(g.peers) { // append would grow a long slice in many small steps
			g.peers = slices.Grow(g.peers, len(g.peers)+len(peers))
		}

		for _, peer := range peers {
			if peer < len(positions) && positions[peer] != notLive {
				g.peers = append(g.peers, positions[peer])
			} else {
				g.deadLinks++
			}
		}
		g.first[v+1] = len(g.peers)
		slices.Sort(g.row(v))
	}
	return g
}

// Complete is New for nodes that all have each other as peers. It stores no links.
func Complete(live []int, deadLinks int, applied fault.Timeline) *Graph {
	return &Graph{ids: live, deadLinks: deadLinks, barriers: activeBarriers(applied)}
}

func (g *Graph) isComplete() bool { return g.first == nil }

// row returns the peers of a node. The graph must not be complete.
func (g *Graph) row(v int) []int32 { return g.peers[g.first[v]:g.first[v+1]] }

// HasSameLinks reports whether two graphs differ at most in the links that faults block.
func (g *Graph) HasSameLinks(other *Graph) bool {
	hasSamePeers := slices.Equal(g.first, other.first) && slices.Equal(g.peers, other.peers)
	return hasSamePeers && slices.Equal(g.ids, other.ids) && g.deadLinks == other.deadLinks
}

// degrees returns the number of peers of each node.
func (g *Graph) degrees() []int {
	n := len(g.ids)
	if g.isComplete() {
		return slices.Repeat([]int{n - 1}, n)
	}

	degrees := make([]int, n)
	for v := range degrees {
		degrees[v] = len(g.row(v))
	}
	return degrees
}

// inDegrees returns the number of nodes that have each node as a peer.
func (g *Graph) inDegrees() []int {
	if g.isComplete() {
		return g.degrees()
	}

	degrees := make([]int, len(g.ids))
	for _, w := range g.peers {
		degrees[w]++
	}
	return degrees
}

// undirected returns the graph in which an edge joins two nodes if either has the other as a peer. The ID of a node in
// that graph is its position plus 1. The graph must not be complete.
func (g *Graph) undirected() *topology.Graph {
	edges := make([][2]int32, 0, len(g.peers)/2)

	// The nodes are visited in ascending order, and so are the peers in each row. So a search of a row for the current
	// node can begin where the previous search of that row has ended.
	next := slices.Clone(g.first)
	hasPeer := func(w, v int32) bool {
		for next[w] < g.first[w+1] && g.peers[next[w]] < v {
			next[w]++
		}
		return next[w] < g.first[w+1] && g.peers[next[w]] == v
	}

	for v := range int32(len(g.ids)) {
		for _, w := range g.row(int(v)) {
			if v < w || !hasPeer(w, v) { // a mutual link is seen from both ends, and gives only one edge
				edges = append(edges, [2]int32{v + 1, w + 1})
			}
		}
	}

	graph, err := topology.NewGraph(len(g.ids), edges)
	if err != nil {
		panic("peergraph: " + err.Error()) // impossible: no node has itself as a peer, or the same peer twice
	}
	return graph
}

// working returns the graph without the links that a fault blocks. The graph must not be complete.
func (g *Graph) working() *Graph {
	working := &Graph{ids: g.ids, first: make([]int, len(g.first)), peers: make([]int32, 0, len(g.peers))}
	for v, id := range g.ids {
		for _, w := range g.row(v) {
			if !g.barriers.separates(id, g.ids[w]) {
				working.peers = append(working.peers, w)
			}
		}
		working.first[v+1] = len(working.peers)
	}
	return working
}

// Components returns the number of components that the working links form, and the size of the largest. It uses a
// disjoint-set forest, which needs much less memory than the undirected graph. The graph must not be complete.
func (g *Graph) Components() (count, largest int) {
	parents := make([]int32, len(g.ids))
	for v := range parents {
		parents[v] = int32(v)
	}
	rootOf := func(v int32) int32 {
		for parents[v] != v {
			parents[v] = parents[parents[v]] // shortens the path for later calls
			v = parents[v]
		}
		return v
	}

	for v, id := range g.ids {
		for _, w := range g.row(v) {
			a, b := rootOf(int32(v)), rootOf(w)
			if a != b && !g.barriers.separates(id, g.ids[w]) {
				parents[max(a, b)] = min(a, b)
			}
		}
	}

	sizes := make([]int32, len(g.ids)) // by root
	for v := range int32(len(g.ids)) {
		root := rootOf(v)
		if root == v {
			count++
		}
		sizes[root]++
		largest = max(largest, int(sizes[root]))
	}
	return count, largest
}

// pathLength returns the mean distance within the largest component of a graph that stores its edges. It returns NaN
// if there are no edges.
func pathLength(g *topology.Graph) float64 {
	if g.EdgeCount() == 0 {
		return math.NaN()
	}
	first, neighbors := topology.LargestComponent(g).Adjacency()
	return distance.Mean(distance.Graph{First: first, Neighbors: neighbors})
}

// MaxUnequalViews is the most live nodes with full views whose graph is measured while some of them lack a live peer.
// Such a graph must store nearly all pairs of nodes.
const MaxUnequalViews = 5000
