package node

import (
	"context"

	"gossip/internal/core/gossip"
)

// departure says why a node ends.
type departure struct {
	// wholeNetwork says that all nodes stop, so the node neither hands its messages on nor notifies its peers.
	wholeNetwork bool
	// mayReturn says that the node restarts or got a signal. It must then not announce a permanent leave, because that
	// would release its tokens on the hash ring.
	mayReturn bool
}

// drain makes the node refuse new messages, and hands its messages on to its peers, for at most StopTimeout. It returns
// the number of bytes left in the outboxes, and whether each message is now held by a peer. If the whole network
// stops, the node only empties its outboxes.
func (n *Node) drain(why departure) (unsent int, handedOn bool) {
	ctx, cancel := context.WithTimeout(context.Background(), n.cfg.StopTimeout)
	defer cancel()

	n.do(func(d *driver) { d.leave(why.wholeNetwork) })
	n.await(ctx, func(d *driver) bool { return !d.core.Leaving() })

	n.do(func(d *driver) {
		switch {
		case !n.cfg.hasMembership() || why.wholeNetwork: // there is nobody to notify
		case why.mayReturn:
			d.step(gossip.Event{Kind: gossip.ShutDown})
		default:
			d.step(gossip.Event{Kind: gossip.Quit})
		}
	})

	n.await(ctx, func(d *driver) bool { return d.unsentBytes() == 0 })
	n.do(func(d *driver) {
		unsent = d.unsentBytes()
		handedOn = why.wholeNetwork || d.core.HandedOn()
	})
	if unsent > 0 || !handedOn {
		n.cfg.Log.Warn("stopping with messages that peers did not take",
			"bytes", unsent, "handed_on", handedOn)
	}
	return unsent, handedOn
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
