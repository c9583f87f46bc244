package bimodal

import (
	"math"
	"slices"

	"gossip/internal/core/gossip"
)

// bimodal is the protocol at one node.
type bimodal struct {
	gossip.Base
	cfg        *config
	chooser    gossip.Chooser
	cycleTimer gossip.CycleTimer
	ledger     ledger
	cache      cache

	firstRecent int             // position in the store; the messages before it have expired
	digest      *gossip.Control // of all recent messages; nil if these have changed, or do not fit into one

	sentInCycle, retransmissions int
	warningCycles                int // cycles left in which the peers may not have heard of a missed message
}

// Start counts the messages of a journal.
func (b *bimodal) Start(e *gossip.Env) {
	for _, r := range e.Store().From(0) {
		b.ledger.deliver(r.Message)
	}
	b.cycleTimer.SetFirst(e, &b.cfg.timing)
}

func (b *bimodal) Published(e *gossip.Env, i int) {
	e.SendToPeers(e.Relay(i), 0)
	b.delivered(e, i)
}

func (b *bimodal) Repaired(e *gossip.Env, i int) bool {
	b.delivered(e, i)
	return true
}

func (b *bimodal) delivered(e *gossip.Env, i int) {
	if m := e.Record(i).Message; b.ledger.deliver(m) {
		b.cache.arrivedLate(m.Time)
	}
	b.digest = nil
	b.cycleTimer.SpeedUp(e, &b.cfg.timing)
}

func (b *bimodal) Forgot(e *gossip.Env) {
	b.ledger.forget(e.Store())
	b.digest = nil
}

func (b *bimodal) Receive(e *gossip.Env, from gossip.NodeID, p *gossip.Packet) {
	switch p.Kind {
	case gossip.Relay:
		if i, isNew := e.Accept(from, p); isNew {
			b.delivered(e, i)
		}
	case Recent:
		b.solicit(e, from, p.Control.Notices)
	case Solicit:
		b.retransmit(e, from, p.Control.Notices)
	case Expired:
		b.findMissed(e, p.Control.Body.(tallies))
	}
}

// solicit requests what the node lacks, even if it has asked another peer: that request may be lost.
func (b *bimodal) solicit(e *gossip.Env, peer gossip.NodeID, offered []gossip.Notice) {
	var lacking []gossip.Notice
	for _, n := range offered {
		if _, has := e.Store().Find(n.Key); !has && !e.Declines(n.Key) && len(lacking) < maxIDsPerPacket {
			lacking = append(lacking, gossip.Notice{Key: n.Key})
		}
	}
	if len(lacking) > 0 {
		e.SendNotices(peer, Solicit, lacking)
	}
}

// retransmit sends the newest messages first, so that a node that is far behind stays up to date with
// those, while it catches up on the others.
func (b *bimodal) retransmit(e *gossip.Env, peer gossip.NodeID, requested []gossip.Notice) {
	b.expire(e)
	for _, n := range slices.Backward(requested) {
		if b.sentInCycle == b.cfg.maxRetransmissions {
			return
		}
		if i, has := e.Store().Find(n.Key); has && i >= b.firstRecent {
			e.Send(peer, e.Relay(i))
			b.sentInCycle++
			b.retransmissions++
		}
	}
}

func (b *bimodal) findMissed(e *gossip.Env, list tallies) {
	for _, t := range list {
		if _, subscribes := slices.BinarySearch(e.Topics(), t.topic); t.topic != "" && !subscribes {
			continue
		}
		if revealed := b.ledger.compare(t); revealed > 0 {
			b.warningCycles = noticeCycles
			b.cache.missed(revealed, t.upTo)
			b.cycleTimer.SpeedUp(e, &b.cfg.timing)
		}
	}
}

func (b *bimodal) TimerFired(e *gossip.Env, timer gossip.Timer) {
	if !b.cycleTimer.Due(e, &b.cfg.timing, timer) {
		return
	}
	b.expire(e)
	b.cache.endCycle(e.Now())
	b.sentInCycle, b.warningCycles = 0, max(b.warningCycles-1, 0)
	digest, expired := b.nextDigest(e), b.ledger.tallies(e, b.cfg.maxIDs)
	if digest != nil || len(expired) > 0 {
		var space [8]gossip.NodeID
		for _, peer := range b.chooser.ContactMany(e, b.cfg.fanout, space[:]) {
			if digest != nil {
				e.Send(peer, gossip.Packet{Kind: Recent, Control: digest})
			}
			if len(expired) > 0 {
				e.SendBody(peer, Expired, expired)
			}
		}
	}
	b.cycleTimer.SetNext(e, &b.cfg.timing, digest == nil && b.warningCycles == 0)
}

// expire ends the offer of the messages whose window is over.
func (b *bimodal) expire(e *gossip.Env) {
	store := e.Store()
	for b.firstRecent = max(b.firstRecent, store.Start()); b.firstRecent < store.End(); b.firstRecent++ {
		if !store.Has(b.firstRecent) {
			continue
		}
		r := e.Record(b.firstRecent)
		if e.Now()-r.Arrivals[0].At <= b.cfg.window {
			return
		}
		b.ledger.expire(r.Message)
		b.digest = nil
	}
}

// nextDigest returns the content of a Recent packet, or nil if there is no recent message. If there are too many,
// the newest ones alone would never repair the beginning of a burst.
func (b *bimodal) nextDigest(e *gossip.Env) *gossip.Control {
	end := e.Store().End()
	recent := end - b.firstRecent
	if recent == 0 || b.digest != nil {
		return b.digest
	}
	notices := make([]gossip.Notice, 0, min(recent, b.cfg.maxIDs))
	add := func(from, to int) {
		for i := from; i < to; i++ {
			if e.Store().Has(i) {
				notices = append(notices, gossip.Notice{Key: e.Record(i).Message.Key})
			}
		}
	}
	if recent <= b.cfg.maxIDs {
		add(b.firstRecent, end)
		b.digest = &gossip.Control{Notices: notices}
		return b.digest
	}
	firstNewest, others := end-b.cfg.maxIDs/2, (b.cfg.maxIDs+1)/2
	from := b.firstRecent + e.Rand().IntN(firstNewest-b.firstRecent)
	add(b.firstRecent, b.firstRecent+from+others-firstNewest) // the random part wraps around
	add(from, min(from+others, firstNewest))
	add(firstNewest, end)
	return &gossip.Control{Notices: notices}
}

// Active reports whether the node has news for its peers that GivesUpAfter does not allow for: on a sparse graph,
// it takes many cycles until all nodes know that they have missed a message.
func (b *bimodal) Active() bool { return b.warningCycles > 0 }

func (b *bimodal) Prefetch() int { return b.firstRecent }

func (b *bimodal) Measure(_ *gossip.Env, metric string) float64 {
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
