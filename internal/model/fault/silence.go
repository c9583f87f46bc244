package fault

import (
	"slices"
	"time"
)

// Silence follows a timeline, and tells which nodes are silent, that is, down or paused.
type Silence struct {
	pending Timeline      // the changes that are still to come
	down    map[int]bool  // whether each node is down, by ID
	pauses  map[int][]int // the numbers of the faults that pause each node, by ID
}

// NewSilence returns the state before the first change of a timeline.
func NewSilence(line Timeline) *Silence {
	return &Silence{pending: line, down: make(map[int]bool), pauses: make(map[int][]int)}
}

// Advance applies the changes up to and including a time, and reports whether there were any.
func (s *Silence) Advance(now time.Duration) (hasChanged bool) {
	for len(s.pending) > 0 && s.pending[0].At <= now {
		s.apply(s.pending[0])
		s.pending = s.pending[1:]
		hasChanged = true
	}
	return hasChanged
}

// IsSilent reports whether a node is down or paused.
func (s *Silence) IsSilent(id int) bool { return s.down[id] || len(s.pauses[id]) > 0 }

func (s *Silence) apply(c Change) {
	for _, id := range c.Nodes {
		switch c.Kind {
		case Down:
			s.down[id] = true
			delete(s.pauses, id) // a crash ends the pauses of the node
		case Up:
			delete(s.down, id)
		case Pause:
			s.pauses[id] = append(s.pauses[id], c.Number)
		case Resume:
			s.pauses[id] = slices.DeleteFunc(s.pauses[id], func(number int) bool { return number == c.Number })
		}
	}
}
