package node

import (
	"context"
	"slices"

	"gossip/internal/gossip"
)

// stateFetch tracks whether a node has the shared state that the network had before the node started. Such a
// node is complete, and stays so. doc/wire-protocol.md has the rules.
type stateFetch struct {
	isComplete     bool
	stateRequested bool // the shared state has been requested from at least one peer
	hadPeers       bool // the node knew of another node during at least one request of a client
	gaveUp         bool // a wait for the shared state has failed, so later requests do not wait

	// confirms has the peers that were asked last. It is true for those that answered and are not cut off.
	confirms map[gossip.NodeID]bool
}

// fetchState gets the shared state from peers before a client sees it: the node may have been restarted. A
// node that is cut off answers with what it has. It reports whether the node is still incomplete.
func (n *Node) fetchState(ctx context.Context) (incomplete bool) {
	const few = 3 // the peer that has offered first may lack the last writes
	n.do(func(s *driver) {
		if !s.fetch.gaveUp && !s.hasFetched() {
			peers := slices.DeleteFunc(slices.Clone(s.keepers()), isUnreachable)
			s.askForState(peers[:min(len(peers), few)])
		}
	})
	n.awaitFetch(ctx)
	n.do(func(s *driver) {
		if incomplete = !s.isComplete(); incomplete {
			s.askForState(s.keepers())
		}
	})
	if incomplete {
		n.awaitFetch(ctx)
		n.do(func(s *driver) { incomplete = !s.isComplete() })
	}
	n.do(func(s *driver) { incomplete = incomplete || s.core.StateOverflows() })
	return incomplete
}

func isUnreachable(p *peer) bool { return !p.isReachable() }

func (s *driver) hasFetched() bool { return s.fetch.stateRequested && s.core.HasFetchedState() }

func (s *driver) isFetching() bool {
	for id := range s.fetch.confirms {
		if s.core.IsPulling(id) {
			return true
		}
	}
	return false
}

func (s *driver) askForState(peers []*peer) {
	before := s.fetch.confirms
	s.fetch.confirms = make(map[gossip.NodeID]bool, len(peers))
	for _, p := range slices.Clone(peers) { // a step can change the list
		if s.fetch.confirms[p.id] = before[p.id]; p.isReachable() {
			s.fetch.stateRequested = true
			s.step(gossip.Event{Kind: gossip.FetchState, Peer: p.id})
		}
	}
}

func (n *Node) awaitFetch(ctx context.Context) {
	isOver := func(s *driver) bool { return s.fetch.gaveUp || s.hasFetched() || !s.isFetching() }
	if !n.awaitPeer(ctx, isOver) && ctx.Err() == nil {
		n.do(func(s *driver) { s.fetch.gaveUp = true })
	}
}

// isComplete decides whether the node is complete. Without a complete peer it is so if there is nobody else
// to ask, as in a network of one node, or after all nodes were restarted.
func (s *driver) isComplete() bool {
	f := &s.fetch
	if f.isComplete {
		return true
	}
	f.hadPeers = f.hadPeers || len(s.cfg.Peers)+len(s.peers)+len(s.members()) > 0 ||
		s.overlay != nil && len(s.overlay.contacts) > 0
	allConfirm := len(f.confirms) > 0 && !s.isCutOff()
	for _, confirms := range f.confirms {
		allConfirm = allConfirm && confirms
	}
	if s.overlay == nil {
		allConfirm = allConfirm && !s.cfg.HiddenNodes &&
			!slices.ContainsFunc(s.peers, func(p *peer) bool { return !f.confirms[p.id] })
	}
	f.isComplete = allConfirm || !f.hadPeers
	return f.isComplete
}

// isCutOff reports whether the node knows of a node that it should reach and cannot.
func (s *driver) isCutOff() bool {
	if s.overlay == nil {
		return slices.ContainsFunc(s.peers, isUnreachable)
	}
	for _, c := range s.overlay.conditions {
		if c.Separated || c.Loss == 1 {
			return true
		}
	}
	for m := range s.core.Members() {
		if m.State == gossip.Suspect || m.State == gossip.Dead {
			return true
		}
	}
	return false
}

// markIncomplete makes an Offer or a Delta that an incomplete node sends say so.
func (s *driver) markIncomplete(p gossip.Packet) {
	if (!s.fetch.isComplete || s.stateOverflows) && (p.Kind == gossip.Offer || p.Kind == gossip.Delta) {
		p.Control.State.Incomplete = true
		p.Control.State.CutOff = p.Kind == gossip.Delta && (s.stateOverflows || s.isCutOff())
	}
}

// receiveState passes an Offer or a Delta to the core, and notes if the node then has all that the peer has.
func (s *driver) receiveState(ev gossip.Event) {
	kind, p, wasPulling := ev.Packet.Kind, ev.Packet.Control.State, s.core.IsPulling(ev.Peer)
	s.step(ev)
	isFetched := kind == gossip.Delta && !p.More && wasPulling && !s.core.IsPulling(ev.Peer) &&
		!s.core.StateOverflows()
	isEqual := kind == gossip.Offer && s.core.HasState() && p.Hash == s.core.State().Hash()
	if (isFetched || isEqual) && !p.Incomplete {
		s.fetch.isComplete = true
	} else if _, wasAsked := s.fetch.confirms[ev.Peer]; wasAsked && isFetched {
		s.fetch.confirms[ev.Peer] = !p.CutOff
	}
}
