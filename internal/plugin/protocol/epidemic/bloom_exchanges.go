package epidemic

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/bloom"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// bloomExchanges tracks the exchanges of Bloom filters that a node has started. To pull, the node sends its own
// filters. To push, it asks for the peer's filters. The node sends a request only after the reply to the previous one
// has arrived, so a peer's outbox never holds more than one reply for the node. The peer keeps no state; see
// answerBloom.
//
// A node whose store is full cannot express in a filter which messages it has refused, so it would be sent them again
// in every cycle. An exchange that needs the filter of such a node uses ranges instead.
type bloomExchanges struct {
	cfg        *antiEntropyConfig
	active     []bloomExchange // at most one for each peer, ascending by requestedAt
	lastNumber uint32          // the number of the node's last request
	abandoned  uint32          // the highest number of a request that the node has given up on
	replyTime  time.Duration   // the recent time from a request to its reply; 0 before the first reply
}

// bloomExchange is an exchange that waits for a reply.
type bloomExchange struct {
	peer        protocol.NodeID
	number      uint32 // the number of the last request in this exchange
	requestedAt time.Duration
	offered     int  // the node's Store.End when the exchange began
	peerLacked  bool // the node has sent the peer a missing message in this exchange
	isProbe     bool // the request was empty; see bloomExchanges.cycle
}

// A reply is overdue after twice the recent reply time. The limits are the same as for a reconciliation by ranges.
const (
	firstTimeout = time.Second // the timeout until the first reply has arrived
	maxTimeout   = 30 * time.Second
)

// maxOverdue bounds the list of active exchanges. While the list is longer, a node abandons its oldest exchange,
// provided that the reply is overdue.
const maxOverdue = 64

func (b *bloomExchanges) timeout() time.Duration {
	return min(cmp.Or(2*b.replyTime, firstTimeout), maxTimeout)
}

func (b *bloomExchanges) indexOf(peer protocol.NodeID) int {
	return slices.IndexFunc(b.active, func(x bloomExchange) bool { return x.peer == peer })
}

// cycle starts an exchange with a peer, unless the previous exchange with this peer still waits for a reply.
//
// If that reply is overdue, the messages of the previous exchange may still be queued on a slow link, and a new filter
// would make the peer send them again. So the node first sends a probe: an empty request, whose reply arrives after
// the queued messages.
func (b *bloomExchanges) cycle(e gossip.InnerEnv, peer protocol.NodeID) {
	for len(b.active) > maxOverdue && b.isOverdue(e, 0) {
		b.abandon(0)
	}

	i := b.indexOf(peer)
	switch {
	case i < 0:
		b.start(e, peer)
	case b.isOverdue(e, i):
		b.abandon(i)
		b.request(e, bloomExchange{peer: peer, isProbe: true}, nil, nil)
	}
}

// isOverdue reports whether the reply that b.active[i] waits for is overdue.
func (b *bloomExchanges) isOverdue(e gossip.InnerEnv, i int) bool {
	return e.Now() >= b.active[i].requestedAt+b.timeout()
}

// abandon stops waiting for the reply to b.active[i].
func (b *bloomExchanges) abandon(i int) {
	b.abandoned = max(b.abandoned, b.active[i].number)
	b.active = slices.Delete(b.active, i, i+1)
}

func (b *bloomExchanges) start(e gossip.InnerEnv, peer protocol.NodeID) {
	var own, theirs *cursor
	if b.cfg.pull {
		own = new(cursor)
	}
	if b.cfg.push {
		theirs = new(cursor)
	}
	b.request(e, bloomExchange{peer: peer, offered: e.Store().End()}, own, theirs)
}

// request sends the next request of an exchange. The two cursors select the node's own filter to send, and the
// peer's filter to ask for. Either cursor may be nil.
func (b *bloomExchanges) request(e gossip.InnerEnv, x bloomExchange, own, theirs *cursor) {
	if own != nil && e.Store().Full() {
		e.Reconcile(x.peer, b.cfg.exchange())
		return
	}

	b.lastNumber++
	x.number = b.lastNumber
	x.requestedAt = e.Now()
	b.active = append(b.active, x)

	p := &bloomPacket{Number: x.number, Ask: theirs}
	if own != nil {
		p.Filter = newPartFilter(e, &b.cfg.plan, *own)
	}
	e.Send(x.peer, protocol.Packet{Kind: Bloom, Body: p})
}

func (b *bloomExchanges) receiveReply(e gossip.InnerEnv, from protocol.NodeID, p *bloomPacket) {
	i := b.indexOf(from)
	if i < 0 || b.active[i].number != p.Number {
		// A reply to an abandoned request is late rather than a duplicate, so later replies get more time.
		if p.Number <= b.abandoned {
			b.replyTime = b.timeout()
		}
		return
	}

	x := b.active[i]
	b.active = slices.Delete(b.active, i, i+1)

	// replyTime rises at once after a slow reply, but falls by at most an eighth per reply. It never returns to 0.
	took := e.Now() - x.requestedAt
	decayed := b.replyTime - b.replyTime/8
	b.replyTime = max(took, decayed, 1)

	if x.isProbe {
		b.start(e, from)
		return
	}

	if p.Full {
		e.Reconcile(from, b.cfg.exchange())
		return
	}

	var own, theirs *cursor
	if b.cfg.pull {
		own = p.Ask
	}
	if b.cfg.push && p.Filter != nil {
		theirs = b.push(e, &x, p.Filter)
	}
	if own != nil || theirs != nil {
		b.request(e, x, own, theirs)
	}
}

// push sends the peer the messages that are not in its filter. It returns the cursor of the peer's next filter, or nil
// after the last filter.
func (b *bloomExchanges) push(e gossip.InnerEnv, x *bloomExchange, f *partFilter) *cursor {
	hasSent, next := f.serve(e, x.peer)
	if hasSent {
		x.peerLacked = true
	}
	if !b.cfg.exchange().TracksPeer {
		return next
	}

	switch {
	case x.peerLacked: // false positives may have made the peer seem complete in an earlier exchange
		e.NotePeerHas(x.peer, 0)
	case next == nil:
		e.NotePeerHas(x.peer, x.offered)
	}
	return next
}

// linkChanged ends the exchange with a peer, because the packets in flight may have been lost.
func (b *bloomExchanges) linkChanged(peer protocol.NodeID) {
	b.active = slices.DeleteFunc(b.active, func(x bloomExchange) bool { return x.peer == peer })
}

// answerBloom replies to a request of a peer.
func answerBloom(e gossip.InnerEnv, plan *bloom.Plan, from protocol.NodeID, p *bloomPacket) {
	reply := &bloomPacket{Number: p.Number, Reply: true}
	reply.Full = p.Ask != nil && e.Store().Full()
	if !reply.Full {
		if p.Filter != nil {
			_, reply.Ask = p.Filter.serve(e, from)
		}
		if p.Ask != nil {
			reply.Filter = newPartFilter(e, plan, *p.Ask)
		}
	}
	e.Send(from, protocol.Packet{Kind: Bloom, Body: reply})
}
