package epidemic

import (
	"slices"
	"time"

	"gossip/internal/core/bloom"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// bloomExchanges tracks the exchanges of Bloom filters that a node has started. To pull, the node sends its own
// filters. To push, it asks for the peer's filters. The node sends a request only after the reply to the previous one
// has arrived, so a peer's send queue never holds more than one reply for the node. The peer keeps no state; see
// answerBloom.
//
// A node whose store is full refuses new messages. They stay missing from its filters, so peers would send them again
// in every cycle. An exchange that needs the filter of such a node uses a reconciliation by ranges instead.
type bloomExchanges struct {
	cfg           *antiEntropyConfig
	active        []bloomExchange // at most one for each peer, ascending by requestedAt
	lastNumber    uint32          // the number of the node's last request
	lastAbandoned uint32          // the highest number of a request that the node has given up on
	replyTime     time.Duration   // the recent time from a request to its reply; 0 before the first reply
}

// bloomExchange is an exchange that waits for a reply.
type bloomExchange struct {
	peer        protocol.NodeID
	number      uint32 // the number of the last request in this exchange
	requestedAt time.Duration
	offered     int  // the number of messages that the node had delivered when the exchange began
	peerLacked  bool // the node has sent the peer a missing message in this exchange
	isProbe     bool // the request was empty; see bloomExchanges.cycle
}

// The limits of bloomExchanges.timeout. They are the same as for a reconciliation by ranges.
const (
	firstTimeout = time.Second // the timeout until the first reply has arrived
	maxTimeout   = 30 * time.Second
)

// maxOverdue bounds the list of active exchanges. While the list is longer than this, a node abandons its oldest
// exchange, but only if the reply is overdue.
const maxOverdue = 64

// timeout returns the time after which a reply is overdue: twice the recent reply time.
func (b *bloomExchanges) timeout() time.Duration {
	if b.replyTime == 0 {
		return firstTimeout
	}
	return min(2*b.replyTime, maxTimeout)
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
	b.lastAbandoned = max(b.lastAbandoned, b.active[i].number)
	b.active = slices.Delete(b.active, i, i+1)
}

// start begins an exchange. The zero cursor asks a node for its first filter.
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

// request sends the next request of an exchange. The cursor own selects which of its filters the node sends, in order
// to pull. The cursor theirs selects which of the peer's filters it asks for, in order to push. Either may be nil.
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
		// The node does not wait for this reply. If the reply may belong to an abandoned request, then the timeout was
		// too short. The timeout is twice replyTime, so the assignment below doubles it.
		if p.Number <= b.lastAbandoned {
			b.replyTime = b.timeout()
		}
		return
	}

	x := b.active[i]
	b.active = slices.Delete(b.active, i, i+1)

	// replyTime rises at once after a slow reply, but falls by at most an eighth per reply. It stays at least 1 ns,
	// because 0 means that no reply has arrived yet.
	took := e.Now() - x.requestedAt
	decayed := b.replyTime - b.replyTime/8
	b.replyTime = max(took, decayed, 1)

	if x.isProbe { // the link has caught up
		b.start(e, from)
		return
	}

	if p.Full { // the peer's store is full, so it has sent no filter
		e.Reconcile(from, b.cfg.exchange())
		return
	}

	var own, theirs *cursor
	if b.cfg.pull {
		own = p.Ask // the peer asks for the node's next filter; nil after the last filter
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
	if !b.cfg.tracksPeers() {
		return next
	}

	switch {
	case x.peerLacked:
		// Forget what the peer was known to have. In a previous exchange, false positives of the filter may have
		// hidden that the peer lacked a message.
		e.NotePeerHas(x.peer, 0)
	case next == nil: // all parts were tested, and the peer lacked nothing
		e.NotePeerHas(x.peer, x.offered)
	}
	return next
}

// linkChanged ends the exchange with a peer, because the packets in flight may have been lost.
func (b *bloomExchanges) linkChanged(peer protocol.NodeID) {
	b.active = slices.DeleteFunc(b.active, func(x bloomExchange) bool { return x.peer == peer })
}

// answerBloom replies to a request of a peer. If the request has a filter, the node sends the messages that the peer
// lacks, and asks for the next filter. If the request asks for a filter, the reply contains it.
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
