package gossip

// Dialer is a list of Peers that knows which end opened each link in the modeled network. This may differ from the
// end that opened the driver's actual connection.
type Dialer interface {
	// Dialed reports whether this node opened the link to a peer. If known is false, Env.Dialed uses a hash instead.
	Dialed(peer NodeID) (dialed, known bool)
}

// Dialed reports whether this node opened the link to a peer, which is then an outbound peer. Otherwise the peer
// opened it, and is an inbound peer.
//
// If the node's Peers do not implement Dialer, or do not know the answer, a hash of the two IDs decides. Both ends
// compute the same hash, so they agree. Each node then has dialed about half of its peers.
func (e *Env) Dialed(peer NodeID) bool {
	if d, ok := e.peers.(Dialer); ok {
		if dialed, known := d.Dialed(peer); known {
			return dialed
		}
	}

	lower, higher := min(e.id, peer), max(e.id, peer)
	pair := (uint64(lower) << 32) | uint64(higher)
	lowerDialed := Scramble(pair)%2 == 1
	isLower := e.id < peer
	return isLower == lowerDialed
}
