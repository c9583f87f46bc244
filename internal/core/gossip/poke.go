package gossip

import "time"

// pendingPoke is a planned Poke: a peer has pushed new messages, and the node's other peers must learn of them.
type pendingPoke struct {
	except NodeID        // the peer that sent the messages, and so gets no Poke; noNode if all peers get one
	at     time.Duration // when to send the Poke; 0 if none is planned
}

// pokeDelay is how long a planned Poke waits, so that it covers many messages. That saves sessions, because each Poke
// makes a peer start one.
const pokeDelay = 20 * time.Millisecond

// poke tells all peers but except to reconcile with this node.
func (n *Node) poke(except NodeID) { n.sendToPeers(Packet{Kind: Poke}, except) }

// schedulePoke plans a Poke for the node's other peers, after a repair from peer has brought a message. If a catch-up
// session with peer is active, the Poke is sent when that session ends. Otherwise it is sent after pokeDelay. If peer
// is noNode, all peers get the Poke.
func (s *sessions) schedulePoke(n *Node, peer NodeID) {
	for i := range s.active {
		if s.active[i].peer == peer && s.active[i].isCatchUp {
			s.active[i].pokeAtEnd = true
			return
		}
	}

	switch {
	case s.pendingPoke.at == 0:
		s.pendingPoke = pendingPoke{except: peer, at: n.now() + pokeDelay}
	case s.pendingPoke.except != peer: // two peers have sent messages, and each must learn of the other's
		s.pendingPoke.except = noNode
	}
	s.setTimer(n)
}
