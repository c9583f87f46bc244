package bimodal

import (
	"fmt"
	"math"
	"slices"

	"gossip/protocol"
)

// bimodal is the protocol at one node.
type bimodal struct {
	protocol.Base
	cfg        *config
	cycleTimer protocol.Cycle
	ledger     ledger
	cache      cache

	firstRecent int               // position in the store; the messages before it have expired
	digest      []protocol.Notice // of all recent messages; nil if these have changed, or do not fit into one

	sentInCycle, retransmissions int
	warningCycles                int // cycles left in which the peers may not have heard of a missed message
}

// Start counts the messages of a journal.
func (b *bimodal) Start(e protocol.Env) {
	for i, end := e.Stored(); i < end; i++ {
		if e.Has(i) {
			b.ledger.deliver(e.Message(i))
		}
	}
	b.cycleTimer.Start(e)
}

func (b *bimodal) Delivered(e protocol.Env, from protocol.NodeID, i int) {
	if from == 0 {
		e.Flood(0, i)
	}
	b.addRecent(e, i)
}

func (b *bimodal) Repaired(e protocol.Env, i int) bool {
	b.addRecent(e, i)
	return true
}

func (b *bimodal) addRecent(e protocol.Env, i int) {
	if m := e.Message(i); b.ledger.deliver(m) {
		b.cache.arrivedLate(m.Time)
	}
	b.digest = nil
	b.cycleTimer.Hurry(e)
}

func (b *bimodal) Forgot(e protocol.Env) {
	b.ledger.forget(e)
	b.digest = nil
}

func (b *bimodal) Receive(e protocol.Env, from protocol.NodeID, p protocol.Packet) {
	switch p.Kind {
	case Recent:
		b.solicit(e, from, p.Notices)
	case Solicit:
		b.retransmit(e, from, p.Notices)
	case Expired:
		b.findMissed(e, p.Body.(tallies))
	}
}

// solicit requests what the node lacks, even if it has asked another peer: that request may be lost.
func (b *bimodal) solicit(e protocol.Env, peer protocol.NodeID, offered []protocol.Notice) {
	var lacking []protocol.Notice
	for k, n := range offered {
		if k < len(b.digest) && b.digest[k] == n {
			continue // most nodes deliver in the same order, which saves the search
		}
		if _, has := e.Find(n.Key); !has && !e.Declines(n.Key) && len(lacking) < maxIDsPerPacket {
			lacking = append(lacking, protocol.Notice{Key: n.Key})
		}
	}
	if len(lacking) > 0 {
		e.Send(peer, protocol.Packet{Kind: Solicit, Notices: lacking})
	}
}

// retransmit sends the newest messages first, so that a node that is far behind stays up to date with
// those, while it catches up on the others.
func (b *bimodal) retransmit(e protocol.Env, peer protocol.NodeID, requested []protocol.Notice) {
	b.expire(e)
	for _, n := range slices.Backward(requested) {
		if b.sentInCycle == b.cfg.maxRetransmissions {
			return
		}
		if i, has := e.Find(n.Key); has && i >= b.firstRecent {
			e.Relay(peer, i)
			b.sentInCycle++
			b.retransmissions++
		}
	}
}

func (b *bimodal) findMissed(e protocol.Env, list tallies) {
	for _, t := range list {
		if _, subscribes := slices.BinarySearch(e.Topics(), t.topic); t.topic != "" && !subscribes {
			continue
		}
		if revealed := b.ledger.compare(t); revealed > 0 {
			b.warningCycles = noticeCycles
			b.cache.missed(revealed, t.upTo)
			b.cycleTimer.Hurry(e)
		}
	}
}

func (b *bimodal) TimerFired(e protocol.Env, timer protocol.Timer) {
	if !b.cycleTimer.Due(e, timer) {
		return
	}
	b.expire(e)
	b.cache.endCycle(e.Now())
	b.sentInCycle, b.warningCycles = 0, max(b.warningCycles-1, 0)
	digest, expired := b.nextDigest(e), b.ledger.tallies(e, b.cfg.maxIDs)
	if digest != nil || len(expired) > 0 {
		for _, peer := range e.Contacts(b.cfg.fanout) {
			if digest != nil {
				e.Send(peer, protocol.Packet{Kind: Recent, Notices: digest})
			}
			if len(expired) > 0 {
				e.Send(peer, protocol.Packet{Kind: Expired, Body: expired})
			}
		}
	}
	b.cycleTimer.Next(e, digest == nil && b.warningCycles == 0)
}

// expire ends the offer of the messages whose window is over.
func (b *bimodal) expire(e protocol.Env) {
	first, end := e.Stored()
	for b.firstRecent = max(b.firstRecent, first); b.firstRecent < end; b.firstRecent++ {
		if !e.Has(b.firstRecent) {
			continue
		}
		if e.Now()-e.DeliveredAt(b.firstRecent) <= b.cfg.window {
			return
		}
		b.ledger.expire(e.Message(b.firstRecent))
		b.digest = nil
	}
}

// nextDigest returns the notices of a Recent packet, or nil if there is no recent message. If there are too many,
// the newest ones alone would never repair the beginning of a burst.
func (b *bimodal) nextDigest(e protocol.Env) []protocol.Notice {
	_, end := e.Stored()
	recent := end - b.firstRecent
	if recent == 0 || b.digest != nil {
		return b.digest
	}
	notices := make([]protocol.Notice, 0, min(recent, b.cfg.maxIDs))
	add := func(from, to int) {
		for i := from; i < to; i++ {
			if e.Has(i) {
				notices = append(notices, protocol.Notice{Key: e.Message(i).Key})
			}
		}
	}
	if recent <= b.cfg.maxIDs {
		add(b.firstRecent, end)
		b.digest = notices
		return b.digest
	}
	firstNewest, others := end-b.cfg.maxIDs/2, (b.cfg.maxIDs+1)/2
	from := b.firstRecent + e.Rand().IntN(firstNewest-b.firstRecent)
	add(b.firstRecent, b.firstRecent+from+others-firstNewest) // the random part wraps around
	add(from, min(from+others, firstNewest))
	add(firstNewest, end)
	return notices
}

// Active reports whether the node has news for its peers that GivesUpAfter does not allow for: on a sparse graph,
// it takes many cycles until all nodes know that they have missed a message.
func (b *bimodal) Active(protocol.Env) bool { return b.warningCycles > 0 }

func (b *bimodal) Measure(_ protocol.Oracle, metric string) float64 {
	switch metric {
	case missedMetric:
		return float64(b.ledger.missed())
	case flushesMetric:
		return float64(b.cache.flushes)
	case retransmissionsMetric:
		return float64(b.retransmissions)
	}
	return math.NaN()
}

// Describe implements protocol.Describer.
func (b *bimodal) Describe(e protocol.Env) protocol.State {
	_, end := e.Stored()
	switch {
	case b.firstRecent < end:
		return protocol.State{Text: fmt.Sprintf("offers its recent messages (%d) in each cycle", end-b.firstRecent)}
	case end > 0:
		return protocol.State{Text: "offers nothing: its messages have expired"}
	}
	return protocol.State{}
}
