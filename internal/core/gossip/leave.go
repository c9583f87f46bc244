package gossip

import "slices"

// leave handles a Leave event: it starts to push the node's messages to every peer.
func (s *sessions) leave(n *Node) {
	s.leaveRequested = true
	for k := range n.peers.Len() {
		s.handOn(n, n.peers.At(k))
	}
}

// handOn starts a session that pushes the messages of a leaving node to one peer.
func (s *sessions) handOn(n *Node, peer NodeID) {
	s.start(n, session{peer: peer, push: true, isLeave: true})
}

// addTaker records a taker, and updates s.handedOn. A taker is a peer to which this leaving node has finished pushing
// its messages. A taker has only the messages that it takes (see party.takes), so with topics, the node may need
// several takers.
func (s *sessions) addTaker(n *Node, peer party) {
	if s.handedOn {
		return
	}
	if s.takers == nil {
		s.takers = new([]party)
	}

	*s.takers = slices.DeleteFunc(*s.takers, func(p party) bool { return p.id == peer.id })
	*s.takers = append(*s.takers, peer)
	s.handedOn = !n.store.hasTopics() || n.store.countNotTakenBy(*s.takers) == 0
}

// leaving reports whether a Leave is still in progress. This is so in two cases:
//
//   - Some message is not known to be at any peer, and some peer is not a taker yet, so it may still take the message.
//   - A session is still pushing messages.
func (s *sessions) leaving(n *Node) bool {
	takerCount := 0
	if s.takers != nil {
		takerCount = len(*s.takers)
	}

	needsTaker := s.leaveRequested && !s.handedOn && n.store.Len() > 0
	if needsTaker && takerCount < n.peers.Len() {
		return true
	}
	return slices.ContainsFunc(s.active, func(a session) bool { return a.isLeave })
}
