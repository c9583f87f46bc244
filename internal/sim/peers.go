package sim

import (
	"math/rand/v2"

	"gossip/internal/gossip"
	"gossip/topology"
)

// peerSet holds the peers of all nodes, in one of its fields.
type peerSet struct {
	stored   []storedPeers
	complete []completePeers
	dialed   []dialedPeers
	weighted []weightedPeers
}

// storedPeers are the neighbors of a node, as ascending indexes.
type storedPeers struct{ row []int32 }

func (p *storedPeers) Len() int               { return len(p.row) }
func (p *storedPeers) At(k int) gossip.NodeID { return gossip.NodeID(p.row[k] + 1) }

// completePeers are all nodes except self.
type completePeers struct{ self, n int32 }

func (p *completePeers) Len() int { return int(p.n) - 1 }

func (p *completePeers) At(k int) gossip.NodeID {
	if k < int(p.self) {
		return gossip.NodeID(k + 1)
	}
	return gossip.NodeID(k + 2)
}

// dialedPeers also implements gossip.Dialer.
type dialedPeers struct {
	storedPeers
	graph *topology.Graph
	index int
}

func (p *dialedPeers) Dialed(peer gossip.NodeID) (dialed, known bool) {
	dialer := p.graph.Dialer(p.graph.ID(p.index), p.graph.ID(int(peer)-1))
	return dialer == p.graph.ID(p.index), dialer != 0
}

// weightedPeers also implements gossip.Weights, in millionths.
type weightedPeers struct{ dialedPeers }

func (p *weightedPeers) Weight(k int) uint64 {
	return uint64(p.graph.Weight(p.index, k)/topology.MinWeight + 0.5)
}

func (s *peerSet) prepare(g *topology.Graph) {
	n := g.Len()
	first, adj := g.Adjacency()
	*s = peerSet{stored: s.stored[:0], complete: s.complete[:0], dialed: s.dialed[:0], weighted: s.weighted[:0]}
	switch {
	case first == nil:
		s.complete = resized(s.complete, n)
		for i := range n {
			s.complete[i] = completePeers{int32(i), int32(n)}
		}
	case g.Weighted():
		s.weighted = resized(s.weighted, n)
		for i := range n {
			s.weighted[i] = weightedPeers{dialedPeers{storedPeers{adj[first[i]:first[i+1]]}, g, i}}
		}
	case g.HasDialers():
		s.dialed = resized(s.dialed, n)
		for i := range n {
			s.dialed[i] = dialedPeers{storedPeers{adj[first[i]:first[i+1]]}, g, i}
		}
	default:
		s.stored = resized(s.stored, n)
		for i := range n {
			s.stored[i] = storedPeers{adj[first[i]:first[i+1]]}
		}
	}
}

// of returns the peers of the node with index i.
func (s *peerSet) of(i int) gossip.Peers {
	switch {
	case len(s.complete) > 0:
		return &s.complete[i]
	case len(s.weighted) > 0:
		return &s.weighted[i]
	case len(s.dialed) > 0:
		return &s.dialed[i]
	}
	return &s.stored[i]
}

// prefetch reads what random will read. The result means nothing.
func (s *peerSet) prefetch(i uint32) int {
	switch {
	case len(s.complete) > 0:
		return int(s.complete[i].self)
	case len(s.weighted) > 0:
		return len(s.weighted[i].row)
	case len(s.dialed) > 0:
		return len(s.dialed[i].row)
	}
	return len(s.stored[i].row)
}

// random draws a peer of the node with index i. It returns i if there is none.
func (s *peerSet) random(i uint32, random *rand.Rand) uint32 {
	if peers := s.of(int(i)); peers.Len() > 0 {
		return uint32(peers.At(random.IntN(peers.Len())) - 1)
	}
	return i
}

// resized returns a slice of n elements, if possible in the memory of s.
func resized[T any](s []T, n int) []T {
	if cap(s) < n {
		return make([]T, n)
	}
	return s[:n]
}
