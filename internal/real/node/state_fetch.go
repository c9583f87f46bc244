package node

import (
	"context"
	"slices"

	"gossip/internal/core/gossip"
)

// stateFetch tracks whether a node has the shared state that the network had before the node started. Such a
// node is complete, and stays so. doc/spec/wire-protocol.md has the rules.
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
	n.do(func(d *driver) {
		if !d.fetch.gaveUp && !d.hasFetched() {
			peers := slices.DeleteFunc(slices.Clone(d.keepers()), isUnreachable)
			d.askForState(peers[:min(len(peers), few)])
		}
	})
	n.awaitFetch(ctx)
	n.do(func(d *driver) {
		if incomplete = !d.isComplete(); incomplete {
			d.askForState(d.keepers())
		}
	})
	if incomplete {
		n.awaitFetch(ctx)
		n.do(func(d *driver) { incomplete = !d.isComplete() })
	}
	n.do(func(d *driver) { incomplete = incomplete || d.core.StateOverflows() })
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

func (d *driver) askForState(peers []*peer) {
	before := d.fetch.confirms
	d.fetch.confirms = make(map[gossip.NodeID]bool, len(peers))
	for _, p := range slices.Clone(peers) { // a step can change the list
		if d.fetch.confirms[p.id] = before[p.id]; p.isReachable() {
			d.fetch.stateRequested = true
			d.step(gossip.Event{Kind: gossip.FetchState, Peer: p.id})
		}
	}
}

func (n *Node) awaitFetch(ctx context.Context) {
	isOver := func(d *driver) bool { return d.fetch.gaveUp || d.hasFetched() || !d.isFetching() }
	if !n.awaitPeer(ctx, isOver) && ctx.Err() == nil {
		n.do(func(d *driver) { d.fetch.gaveUp = true })
	}
}

// isComplete decides whether the node is complete. Without a complete peer it is so if there is nobody else
// to ask, as in a network of one node, or after all nodes were restarted.
func (d *driver) isComplete() bool {
	f := &d.fetch
	if f.isComplete {
		return true
	}
	f.hadPeers = f.hadPeers || len(d.cfg.Peers)+len(d.peers)+len(d.members()) > 0 ||
		d.overlay != nil && len(d.overlay.contacts) > 0
	allConfirm := len(f.confirms) > 0 && !d.isCutOff()
	for _, confirms := range f.confirms {
		allConfirm = allConfirm && confirms
	}
	if d.overlay == nil {
		allConfirm = allConfirm && !d.cfg.HiddenNodes &&
			!slices.ContainsFunc(d.peers, func(p *peer) bool { return !f.confirms[p.id] })
	}
	f.isComplete = allConfirm || !f.hadPeers
	return f.isComplete
}

// isCutOff reports whether the node knows of a node that it should reach and cannot.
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

// markIncomplete makes an Offer or a Delta that an incomplete node sends say so.
func (d *driver) markIncomplete(p gossip.Packet) {
	if (!d.fetch.isComplete || d.stateOverflows) && (p.Kind == gossip.Offer || p.Kind == gossip.Delta) {
		p.Control.State.Incomplete = true
		p.Control.State.CutOff = p.Kind == gossip.Delta && (d.stateOverflows || d.isCutOff())
	}
}

// receiveState passes an Offer or a Delta to the core, and notes if the node then has all that the peer has.
func (d *driver) receiveState(ev gossip.Event) {
	kind, p, wasPulling := ev.Packet.Kind, ev.Packet.Control.State, d.core.IsPulling(ev.Peer)
	d.step(ev)
	isFetched := kind == gossip.Delta && !p.More && wasPulling && !d.core.IsPulling(ev.Peer) &&
		!d.core.StateOverflows()
	isEqual := kind == gossip.Offer && d.core.HasState() && p.Hash == d.core.State().Hash()
	if (isFetched || isEqual) && !p.Incomplete {
		d.fetch.isComplete = true
	} else if _, wasAsked := d.fetch.confirms[ev.Peer]; wasAsked && isFetched {
		d.fetch.confirms[ev.Peer] = !p.CutOff
	}
}
