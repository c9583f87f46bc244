package node

import (
	"context"
	"slices"

	"gossip/internal/core/gossip"
)

// stateFetch tracks whether a node has the shared state that the network had before the node started. A node that has
// this state is called complete, and stays complete. doc/spec/wire-protocol.md has the rules.
type stateFetch struct {
	isComplete     bool
	stateRequested bool // the shared state has been requested from at least one peer
	hadPeers       bool // the node knew of another node during at least one request of a client
	gaveUp         bool // a wait for the shared state has failed, so later requests do not wait

	// confirms has an entry for each peer that was asked in the latest round. The value is true if the peer has
	// confirmed: it has sent its state, and is not cut off from any other node (see isCutOff).
	confirms map[gossip.NodeID]bool
}

// fetchState gets the shared state from peers before a client sees it, because the node may have been restarted. It
// asks a few peers first. If that does not make the node complete, a second round asks all peers that driver.keepers
// returns. If the peers cannot be reached, fetchState returns anyway, and the node serves the state that it has.
// fetchState reports whether the node may still lack some of the state: it is not complete, or has no room for it all.
func (n *Node) fetchState(ctx context.Context) (incomplete bool) {
	const few = 3 // one peer is not enough, because the first to answer may lack the latest writes
	n.do(func(d *driver) {
		if !d.fetch.gaveUp && !d.hasFetched() {
			peers := slices.Clone(d.keepers())
			peers = slices.DeleteFunc(peers, isUnreachable)
			d.askForState(peers[:min(len(peers), few)])
		}
	})
	n.awaitFetch(ctx)

	n.do(func(d *driver) {
		incomplete = !d.updateComplete()
		if incomplete {
			d.askForState(d.keepers())
		}
	})
	if incomplete {
		n.awaitFetch(ctx)
		n.do(func(d *driver) { incomplete = !d.updateComplete() })
	}

	n.do(func(d *driver) {
		if d.core.StateOverflows() { // the node has no room for the state of a peer
			incomplete = true
		}
	})
	return incomplete
}

func isUnreachable(p *peer) bool { return !p.isReachable() }

func (d *driver) hasFetched() bool { return d.fetch.stateRequested && d.core.HasFetchedState() }

func (d *driver) isFetching() bool {
	for id := range d.fetch.confirms {
		if d.core.IsPulling(id) {
			return true
		}
	}
	return false
}

// askForState begins a round in which it asks these peers for their state. A peer that has confirmed in the previous
// round stays confirmed.
func (d *driver) askForState(peers []*peer) {
	before := d.fetch.confirms
	d.fetch.confirms = make(map[gossip.NodeID]bool, len(peers))
	for _, p := range slices.Clone(peers) { // a step can change the list
		d.fetch.confirms[p.id] = before[p.id]
		if p.isReachable() {
			d.fetch.stateRequested = true
			d.step(gossip.Event{Kind: gossip.FetchState, Peer: p.id})
		}
	}
}

func (n *Node) awaitFetch(ctx context.Context) {
	isOver := func(d *driver) bool { return d.fetch.gaveUp || d.hasFetched() || !d.isFetching() }
	timedOut := !n.awaitPeer(ctx, isOver)
	if timedOut && ctx.Err() == nil {
		n.do(func(d *driver) { d.fetch.gaveUp = true })
	}
}

// updateComplete checks whether the node has become complete, and reports whether it is complete now. The usual way to
// become complete is to get the state of a complete peer; see receiveState. updateComplete handles the two cases in
// which there is nobody else to ask:
//   - The node has never known another node.
//   - All peers have confirmed, although none of them is complete, as after a restart of all nodes.
func (d *driver) updateComplete() bool {
	f := &d.fetch
	if f.isComplete {
		return true
	}

	if !f.hadPeers {
		f.hadPeers = d.knowsOtherNodes()
	}
	f.isComplete = d.allPeersConfirm() || !f.hadPeers
	return f.isComplete
}

// knowsOtherNodes reports whether the node has any peer, member or contact.
func (d *driver) knowsOtherNodes() bool {
	if len(d.cfg.Peers) > 0 || len(d.peers) > 0 || len(d.members()) > 0 {
		return true
	}
	return d.overlay != nil && len(d.overlay.contacts) > 0
}

// allPeersConfirm reports whether all peers that were asked have sent their state, and neither they nor this node are
// cut off. A node without a membership must also have asked all its peers, and Config.HiddenNodes must be false.
func (d *driver) allPeersConfirm() bool {
	confirms := d.fetch.confirms
	if len(confirms) == 0 || d.isCutOff() {
		return false
	}
	for _, hasConfirmed := range confirms {
		if !hasConfirmed {
			return false
		}
	}
	if d.overlay != nil {
		return true
	}

	hasUnaskedPeer := slices.ContainsFunc(d.peers, func(p *peer) bool { return !confirms[p.id] })
	return !hasUnaskedPeer && !d.cfg.HiddenNodes
}

// isCutOff reports whether this node knows of another node that it should be able to reach but cannot.
func (d *driver) isCutOff() bool {
	if d.overlay == nil {
		return slices.ContainsFunc(d.peers, isUnreachable)
	}

	for _, c := range d.overlay.conditions {
		if c.Separated || c.Loss == 1 {
			return true
		}
	}
	for m := range d.core.Members() {
		if m.State == gossip.Suspect || m.State == gossip.Dead {
			return true
		}
	}
	return false
}

// markIncomplete sets the Incomplete flag on an outgoing Offer or Delta if the node may lack some of the shared state.
func (d *driver) markIncomplete(p gossip.Packet) {
	mayLackState := !d.fetch.isComplete || d.stateOverflows
	isState := p.Kind == gossip.Offer || p.Kind == gossip.Delta
	if mayLackState && isState {
		p.Control.State.Incomplete = true
		p.Control.State.CutOff = p.Kind == gossip.Delta && (d.stateOverflows || d.isCutOff())
	}
}

// receiveState passes an Offer or a Delta to the core, and records whether the node then has the peer's whole state.
func (d *driver) receiveState(ev gossip.Event) {
	kind := ev.Packet.Kind
	p := ev.Packet.Control.State
	wasPulling := d.core.IsPulling(ev.Peer)
	d.step(ev)

	isLastDelta := kind == gossip.Delta && !p.More
	hasPullEnded := wasPulling && !d.core.IsPulling(ev.Peer)
	isFetched := isLastDelta && hasPullEnded && !d.core.StateOverflows()
	isEqual := kind == gossip.Offer && d.core.HasState() && p.Hash == d.core.State().Hash()

	// The node has the same state as a complete peer, so it is complete too.
	if (isFetched || isEqual) && !p.Incomplete {
		d.fetch.isComplete = true
		return
	}

	// The state of an incomplete peer counts only toward allPeersConfirm.
	if _, wasAsked := d.fetch.confirms[ev.Peer]; wasAsked && isFetched {
		d.fetch.confirms[ev.Peer] = !p.CutOff
	}
}
