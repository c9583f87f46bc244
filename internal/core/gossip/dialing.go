package gossip

// Dialer is a list of Peers that knows which end opened each link in the modeled network. This may differ from the
// end that opened the driver's actual connection.
type Dialer interface {
	// Dialed reports whether this node opened the link to a peer. If known is false, Env.Dialed decides.
	Dialed(peer NodeID) (dialed, known bool)
}

// Dialed reports whether this node opened the link to a peer, which is then an outbound peer. Otherwise the peer
// opened it, and is an inbound peer.
//
// If the driver does not know, a hash of the two IDs decides. So both ends agree, and a node has dialed about
// half of its peers.
func (e *Env) Dialed(peer NodeID) bool {
	if d, ok := e.peers.(Dialer); ok {
		if dialed, known := d.Dialed(peer); known {
			return dialed
		}
	}

	pair := (uint64(min(e.id, peer)) << 32) | uint64(max(e.id, peer))
	lowerDialed := Scramble(pair)%2 == 1
	return lowerDialed == (e.id < peer)
}
