package swim

import "gossip/internal/core/gossip"

// orderedSet is a set of members in the order in which they were added. It holds the unreachable members, so it can be
// large: a node that is cut off cannot reach any member. The zero value is empty.
type orderedSet struct {
	ids      []gossip.NodeID
	contains map[gossip.NodeID]bool
}

func (s *orderedSet) has(id gossip.NodeID) bool { return len(s.ids) > 0 && s.contains[id] }

func (s *orderedSet) add(id gossip.NodeID) {
	if s.contains == nil {
		s.contains = make(map[gossip.NodeID]bool)
	}
	if !s.contains[id] {
		s.ids = append(s.ids, id)
		s.contains[id] = true
	}
}

func (s *orderedSet) remove(id gossip.NodeID) {
	if s.has(id) {
		s.ids = without(s.ids, id)
		delete(s.contains, id)
	}
}
