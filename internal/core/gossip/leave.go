package gossip

import "slices"

func (s *sessions) leave(n *Node) {
	s.leaveRequested = true
	for k := range n.peers.Len() {
		s.handOn(n, n.peers.At(k))
	}
}

func (s *sessions) handOn(n *Node, peer NodeID) {
	s.start(n, session{peer: peer, push: true, leave: true})
}

// addTaker notes that a peer has all messages of the node that it takes.
func (s *sessions) addTaker(n *Node, peer party) {
	if s.handedOn {
		return
	}
	if s.takers == nil {
		s.takers = new([]party)
	}
	*s.takers = append(slices.DeleteFunc(*s.takers, func(p party) bool { return p.id == peer.id }), peer)
	s.handedOn = !n.store.hasTopics() || n.store.isTakenBy(*s.takers)
}

// leaving reports whether a Leave is not done yet: a session still pushes, or a message is at no peer, and some
// peer may still take it.
func (s *sessions) leaving(n *Node) bool {
	answered := 0
	if s.takers != nil {
		answered = len(*s.takers)
	}
	if s.leaveRequested && !s.handedOn && n.peers.Len() > answered && n.store.Len() > 0 {
		return true
	}
	return slices.ContainsFunc(s.active, func(a session) bool { return a.leave })
}
