package sim

import (
	"math/rand/v2"
	"slices"

	"gossip/internal/core/gossip"
	"gossip/topology"
)

// peerSet has the peers of all nodes. It stores them only if the edges have dialers or weights; otherwise it asks the
// arena.
type peerSet struct {
	sim        *simulation
	isComplete bool            // the graph is complete
	dialed     []dialedPeers   // the peers of each node if the edges have dialers, but no weights; otherwise empty
	weighted   []weightedPeers // the peers of each node if the edges have weights; otherwise empty
}

// completePeers are the first n nodes, except the node with the index self.
type completePeers struct{ self, n int32 }

func (p *completePeers) Len() int { return int(p.n) - 1 }

func (p *completePeers) At(k int) gossip.NodeID {
	if k < int(p.self) {
		return gossip.NodeID(k + 1) // the ID of index k
	}
	return gossip.NodeID(k + 2) // the ID of index k+1, which skips the node itself
}

// otherPeers are the nodes of a list, except the one at a position. Many nodes can share the list.
type otherPeers struct {
	ids     gossip.PeerList
	skipped int
}

// othersAmong returns the nodes of an ascending list, except the node with index i.
func othersAmong(ids gossip.PeerList, i int) gossip.Peers {
	position, isListed := slices.BinarySearch(ids, gossip.NodeID(i+1))
	if !isListed {
		return &ids
	}
	return &otherPeers{ids: ids, skipped: position}
}

func (p *otherPeers) Len() int { return len(p.ids) - 1 }

func (p *otherPeers) At(k int) gossip.NodeID {
	if k < p.skipped {
		return p.ids[k]
	}
	return p.ids[k+1]
}

// dialedPeers are the neighbors of a node. They also implement gossip.Dialer.
type dialedPeers struct {
	row   []int32 // the indexes of the neighbors, ascending
	graph *topology.Graph
	index int // the index of the node itself
}

func (p *dialedPeers) Len() int               { return len(p.row) }
func (p *dialedPeers) At(k int) gossip.NodeID { return gossip.NodeID(p.row[k] + 1) }

// Dialed reports whether the node has opened the link to a peer, and whether the graph names a dialer for that link.
func (p *dialedPeers) Dialed(peer gossip.NodeID) (dialed, known bool) {
	self := p.graph.ID(p.index)
	dialer := p.graph.Dialer(self, p.graph.ID(int(peer)-1))
	return dialer == self, dialer != 0
}

// weightedPeers are dialedPeers that also implement gossip.Weights. The weights are in millionths.
type weightedPeers struct{ dialedPeers }

func (p *weightedPeers) Weight(k int) uint64 {
	return uint64(p.graph.Weight(p.index, k)/topology.MinWeight + 0.5)
}

func (s *peerSet) prepare(sim *simulation) {
	g := sim.cfg.Graph
	first, adj := g.Adjacency()
	*s = peerSet{sim: sim, isComplete: first == nil, dialed: s.dialed[:0], weighted: s.weighted[:0]}

	switch {
	case s.isComplete: // the arena has the peers
	case g.Weighted():
		s.weighted = resized(s.weighted, sim.n)
		for i := range s.weighted {
			s.weighted[i] = weightedPeers{dialedPeers{row: adj[first[i]:first[i+1]], graph: g, index: i}}
		}
	case g.HasDialers():
		s.dialed = resized(s.dialed, sim.n)
		for i := range s.dialed {
			s.dialed[i] = dialedPeers{row: adj[first[i]:first[i+1]], graph: g, index: i}
		}
	}
}

// of returns the peers of the node with index i.
func (s *peerSet) of(i int) gossip.Peers {
	switch {
	case len(s.weighted) > 0:
		return &s.weighted[i]
	case len(s.dialed) > 0:
		return &s.dialed[i]
	}
	return s.sim.arena.PeersOf(&s.sim.nodes[i])
}

// random draws a peer of the node with index i, or returns i if the node has no peer. It reads only the graph, not the
// state of the node.
func (s *peerSet) random(i uint32, random *rand.Rand) uint32 {
	if s.isComplete {
		others := s.sim.n - 1
		if others == 0 {
			return i
		}
		peer := uint32(random.IntN(others))
		if peer >= i { // skip the node itself
			peer++
		}
		return peer
	}

	first, adj := s.sim.cfg.Graph.Adjacency()
	degree := first[i+1] - first[i]
	if degree == 0 {
		return i
	}
	return uint32(adj[first[i]+random.IntN(degree)])
}

// resized returns a slice of n elements, if possible in the memory of s. The elements may hold old data.
func resized[T any](s []T, n int) []T {
	if cap(s) < n {
		return make([]T, n)
	}
	return s[:n]
}
