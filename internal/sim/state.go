package sim

import (
	"fmt"
	"time"

	"gossip/internal/crdt"
	"gossip/internal/gossip"
)

// Write is a change of the shared state by a client. A dead node does not take it, and no node takes one for
// a key of another kind.
type Write struct {
	At   time.Duration // since the start of the run
	Node int
	crdt.Write
}

// Check reports what is wrong with the write in a run of n nodes.
func (w Write) Check(n int) error {
	if w.Node < 1 || w.Node > n || w.At < 0 {
		return fmt.Errorf("a write needs a node ID from 1 to %d and a time that is not negative", n)
	}
	return w.Write.Check()
}

// KeyValue is what a key reads as, see crdt.Replica.Excerpt.
type KeyValue struct{ Key, Kind, Text string }

// sharing is what a run needs if it has writes. Times are in ns.
type sharing struct {
	submitted  int // writes from clients, also those that were not taken
	lastWrite  int64
	lastChange int64
	nextCheck  int64
}

func (s *simulation) write(i uint32, w *Write) {
	if s.sharing.submitted++; !s.faults.silent(i) {
		s.step(i, gossip.Event{Kind: gossip.Write, Write: &w.Write})
	}
}

func (s *simulation) noteState(i uint32, a *gossip.Action) {
	if s.sharing.lastChange = s.now; a.Peer == 0 {
		s.sharing.lastWrite = s.now
	}
	if s.cfg.Observer == nil {
		return
	}
	for _, key := range a.Packet.Control.State.Changed {
		r := Record{At: time.Duration(s.now), Kind: KeyChanged, Node: gossip.NodeID(i + 1), Peer: a.Peer}
		kind, text := s.nodes[i].State().Excerpt(key)
		r.Value = &KeyValue{key, kind, text}
		s.cfg.Observer.Observe(r)
	}
}

// stateSpreads reports whether a run must go on for its shared state. Nodes with state never rest, so we look
// every 100 ms whether they agree, and give up when nothing has happened for maxIdlePeriods seconds.
func (s *simulation) stateSpreads() bool {
	if len(s.cfg.Writes) == 0 {
		return false
	}
	if s.now < s.sharing.nextCheck || s.pending() {
		return true
	}
	s.sharing.nextCheck = s.now + int64(100*time.Millisecond)
	last := s.sharing.lastChange
	if n := len(s.cfg.Faults); n > 0 {
		last = max(last, int64(s.cfg.Faults[n-1].At))
	}
	return s.agreeing() < s.faults.living && s.now-last < maxIdlePeriods*int64(time.Second)
}

// agreeing returns the largest number of living nodes that have the same state.
func (s *simulation) agreeing() (most int) {
	nodes := make(map[crdt.Hash]int)
	for i := range s.nodes {
		var hash crdt.Hash
		if replica := s.nodes[i].State(); replica != nil {
			hash = replica.Hash()
		}
		if !s.faults.down(uint32(i)) {
			nodes[hash]++
			most = max(most, nodes[hash])
		}
	}
	return most
}

func (s *simulation) setStateMetrics(r *Result) {
	agreeing := s.agreeing()
	r.Set("agreement", float64(agreeing)/float64(r.Living))
	if agreeing == r.Living {
		r.Set("t_agree", s.inUnits(float64(s.sharing.lastChange-s.sharing.lastWrite)))
	}
	switch {
	case r.End == Expired:
	case agreeing < r.Living:
		r.End = Stuck
	case r.End == Quiet && len(s.cfg.Messages) == 0:
		r.End = Covered
	}
}
