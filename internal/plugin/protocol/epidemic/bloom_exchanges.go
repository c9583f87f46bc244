package epidemic

import (
	"cmp"
	"slices"
	"time"

	"gossip/internal/core/bloom"
	"gossip/internal/core/gossip"
	"gossip/protocol"
)

// bloomExchanges are the exchanges of Bloom filters that a node has started. To pull, it sends its filters. To
// push, it asks for those of the peer. It sends the next request when it has the reply to the last one, so the
// outbox of a peer never has more than one reply for it. The peer keeps no state, see answerBloom.
//
// A full node cannot say with a filter which messages it has refused, and would get them in every cycle. Such an
// exchange uses ranges instead.
type bloomExchanges struct {
	cfg        *antiEntropyConfig
	active     []bloomExchange // at most one for each peer, ascending by requestedAt
	lastNumber uint32          // of the last request
	abandoned  uint32          // the highest number of a request that was given up
	replyTime  time.Duration   // how long replies took lately; 0 before the first
}

// bloomExchange is an exchange that waits for a reply.
type bloomExchange struct {
	peer        protocol.NodeID
	number      uint32 // of its last request
	requestedAt time.Duration
	offered     int  // Store.End at the start
	peerLacked  bool // the node has sent the peer a message
	isProbe     bool // the request was empty, see cycle
}

// A reply is overdue after twice the time that replies took lately. The limits are those of ranges.
const (
	firstTimeout = time.Second
	maxTimeout   = 30 * time.Second
)

// maxOverdue is the number of exchanges above which a node forgets the oldest one, if that is overdue.
const maxOverdue = 64

func (b *bloomExchanges) timeout() time.Duration {
	return min(cmp.Or(2*b.replyTime, firstTimeout), maxTimeout)
}

func (b *bloomExchanges) indexOf(peer protocol.NodeID) int {
	return slices.IndexFunc(b.active, func(x bloomExchange) bool { return x.peer == peer })
}

// cycle starts an exchange with a peer, unless the last one still waits for a reply. If that is overdue, its
// messages may be queued on a slow link, and another filter would bring them again. So the node first sends an
// empty request, whose reply arrives after them.
func (b *bloomExchanges) cycle(e gossip.InnerEnv, peer protocol.NodeID) {
	for len(b.active) > maxOverdue && b.abandonIfOverdue(e, 0) {
	}
	if i := b.indexOf(peer); i < 0 {
		b.start(e, peer)
	} else if b.abandonIfOverdue(e, i) {
		b.request(e, bloomExchange{peer: peer, isProbe: true}, nil, nil)
	}
}

func (b *bloomExchanges) abandonIfOverdue(e gossip.InnerEnv, i int) bool {
	if e.Now() < b.active[i].requestedAt+b.timeout() {
		return false
	}
	b.abandoned = max(b.abandoned, b.active[i].number)
	b.active = slices.Delete(b.active, i, i+1)
	return true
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

// request sends the node's filter at one cursor, and asks for the peer's at another. Either may be nil.
func (b *bloomExchanges) request(e gossip.InnerEnv, x bloomExchange, own, theirs *cursor) {
	if own != nil && e.Store().Full() {
		e.Reconcile(x.peer, b.cfg.exchange())
		return
	}
	b.lastNumber++
	x.number, x.requestedAt = b.lastNumber, e.Now()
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
		if p.Number <= b.abandoned { // it is late, and no duplicate: the next ones get more time
			b.replyTime = b.timeout()
		}
		return
	}
	x := b.active[i]
	b.active = slices.Delete(b.active, i, i+1)
	b.replyTime = max(e.Now()-x.requestedAt, b.replyTime-b.replyTime/8, 1)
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

// push serves a filter of the peer, and returns the cursor of the next one, or nil.
func (b *bloomExchanges) push(e gossip.InnerEnv, x *bloomExchange, f *partFilter) *cursor {
	hasSent, next := f.serve(e, x.peer)
	x.peerLacked = x.peerLacked || hasSent
	switch {
	case !b.cfg.exchange().TracksPeer:
	case x.peerLacked: // false positives may have made it seem complete before
		e.NotePeerHas(x.peer, 0)
	case next == nil:
		e.NotePeerHas(x.peer, x.offered)
	}
	return next
}

// linkChanged ends the exchange with a peer, because its packets may be lost.
func (b *bloomExchanges) linkChanged(peer protocol.NodeID) {
	b.active = slices.DeleteFunc(b.active, func(x bloomExchange) bool { return x.peer == peer })
}

// answerBloom replies to a request of a peer.
func answerBloom(e gossip.InnerEnv, plan *bloom.Plan, from protocol.NodeID, p *bloomPacket) {
	reply := &bloomPacket{Number: p.Number, Reply: true, Full: p.Ask != nil && e.Store().Full()}
	if p.Filter != nil && !reply.Full {
		_, reply.Ask = p.Filter.serve(e, from)
	}
	if p.Ask != nil && !reply.Full {
		reply.Filter = newPartFilter(e, plan, *p.Ask)
	}
	e.Send(from, protocol.Packet{Kind: Bloom, Body: reply})
}
