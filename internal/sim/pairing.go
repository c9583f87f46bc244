package sim

import "gossip/internal/core/gossip"

// drawPairs draws the pairs of a round if nodes do not choose their peers themselves (Jelasity et al. 2005,
// section 4.1: GETPAIR_RAND and GETPAIR_PM). There are as many exchanges as nodes.
func (r *rounds) drawPairs() {
	switch r.sim.cfg.Protocol.Pairing() {
	case gossip.RandomPairs:
		for range r.sim.n {
			a := uint32(r.sim.networkRandom.IntN(r.sim.n))
			b := r.sim.peers.random(a, r.sim.networkRandom)
			if b != a { // b equals a only if node a has no peer
				r.exchange(a, b)
			}
		}
	case gossip.Matchings: // each matching has about half as many pairs as there are nodes
		r.drawMatching()
		r.drawMatching()
	}
}

// drawMatching lets disjoint pairs of nodes exchange. The matching is perfect in a complete graph, and
// maximal in others.
func (r *rounds) drawMatching() {
	order := r.sim.networkRandom.Perm(r.sim.n)
	if r.sim.peers.isComplete {
		for i := 0; i+1 < len(order); i += 2 {
			r.exchange(uint32(order[i]), uint32(order[i+1]))
		}
		return
	}

	isMatched := make([]bool, r.sim.n)
	var free []uint32 // the peers of a that are not matched yet
	for _, a := range order {
		if isMatched[a] {
			continue
		}

		free = free[:0]
		peers := r.sim.peers.of(a)
		for k := range peers.Len() {
			if b := uint32(peers.At(k) - 1); !isMatched[b] {
				free = append(free, b)
			}
		}

		if len(free) > 0 {
			b := free[r.sim.networkRandom.IntN(len(free))]
			isMatched[a], isMatched[b] = true, true
			r.exchange(uint32(a), b)
		}
	}
}

// exchange lets node a exchange values with node b, and returns when the exchange is complete.
func (r *rounds) exchange(a, b uint32) {
	if r.sim.faults.down(a) || r.sim.faults.isPaused(a) {
		return
	}
	r.sim.step(a, gossip.Event{Kind: gossip.ExchangeWith, Peer: gossip.NodeID(b + 1)})
	r.receiveAll(&r.exchanges)
}
