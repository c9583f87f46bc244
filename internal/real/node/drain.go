package node

import (
	"context"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// departure says why a node ends.
type departure struct {
	// wholeNetwork says that all nodes stop, so the node neither hands its messages on nor notifies its peers.
	wholeNetwork bool
	// mayReturn says that the node restarts or got a signal. It must then not announce a permanent leave, because that
	// would release its tokens on the hash ring.
	mayReturn bool
	// report, unless nil, is called every reportInterval with the number of messages that were sent to peers so far.
	report func(sent int)
}

// reportInterval is how often a stopping node checks and reports its progress.
const reportInterval = 250 * time.Millisecond

// drain makes the node refuse new messages, and hands its messages on to its peers, for as long as that makes progress.
// If the whole network stops, the node only empties its outboxes.
func (n *Node) drain(why departure) wire.StopReply {
	n.do(func(d *driver) { d.leave(why.wholeNetwork) })
	_ = n.saveLists() // repeats a write that has failed, as on a full disk, and logs a further failure
	n.awaitWhileProgressing(why, func(d *driver) bool { return !d.core.Leaving() })

	n.do(func(d *driver) {
		switch {
		case !n.cfg.hasMembership() || why.wholeNetwork: // there is nobody to notify
		case why.mayReturn:
			d.step(gossip.Event{Kind: gossip.ShutDown})
		default:
			d.step(gossip.Event{Kind: gossip.Quit})
		}
	})

	n.awaitWhileProgressing(why, func(d *driver) bool { return d.unsentBytes() == 0 })

	result := wire.StopReply{Node: n.cfg.ID}
	n.do(func(d *driver) {
		result.Unsent = d.unsentBytes()
		result.HandedOn = why.wholeNetwork || d.core.HandedOn()
		if !result.HandedOn {
			result.Unconfirmed = d.core.CountNotHandedOn()
		}
	})
	if result.Unsent > 0 || !result.HandedOn {
		n.cfg.Log.Warn("stopping with messages that peers did not take",
			"bytes", result.Unsent, "handed_on", result.HandedOn, "messages", result.Unconfirmed)
	}
	return result
}

// awaitWhileProgressing waits until a condition holds, or until the handover has stalled.
func (n *Node) awaitWhileProgressing(why departure, until func(*driver) bool) {
	for isFirst := true; n.ctx.Err() == nil; isFirst = false {
		var left time.Duration
		var sent int
		n.do(func(d *driver) {
			left = d.handover.progressAt + d.patience() - d.clock.now
			sent = len(d.handover.sends)
		})
		if left <= 0 {
			return
		}
		if why.report != nil && !isFirst {
			why.report(sent)
		}

		ctx, cancel := context.WithTimeout(context.Background(), min(left, reportInterval))
		isOver := n.await(ctx, until)
		cancel()
		if isOver {
			n.do(func(d *driver) { d.handover.progressAt = d.clock.now })
			return
		}
	}
}

// unsentBytes returns the number of bytes in the outboxes of all links.
func (d *driver) unsentBytes() int {
	waiting := 0
	for _, p := range d.peers {
		if p.link != nil {
			waiting += p.link.out.totalBacklog()
		}
	}
	return waiting
}

// leave starts to hand on the messages that only this node may have. Such messages exist if an outbox was full, or a
// link was down, when the protocol sent them. If the whole network stops, leave only ends the delays of packets.
func (d *driver) leave(wholeNetwork bool) {
	wasDraining := d.draining
	if !wasDraining {
		d.beginHandover()
	}
	d.processAll()
	d.draining = true
	for _, p := range d.peers {
		if p.link != nil {
			p.link.out.releaseAll()
		}
	}

	hasData := d.core.Store().Bytes() != 0 || d.core.HasState()
	if wasDraining || wholeNetwork || !hasData {
		return
	}

	d.step(gossip.Event{Kind: gossip.Leave})
	for _, p := range d.peers {
		if p.link == nil { // the core need not wait for this peer
			d.step(gossip.Event{Kind: gossip.LinkDown, Peer: p.id})
		}
	}
}
