package sim

import (
	"cmp"
	"context"
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/settings"
)

// settle lets the membership run before the start, and the protocol too if it needs that. It then sets the clock
// back to 0. Nothing of that time is counted or observed but the peers at its end.
func (s *simulation) settle(ctx context.Context) error {
	protocol := s.cfg.Protocol
	usual := time.Duration(protocol.SettlePeriods())*protocol.Period() + protocol.Settle()
	length := int64(*cmp.Or(s.cfg.Settle, &usual))
	cfg, carrier := s.cfg, s.carrier
	s.cfg.Observer, s.cfg.Rounds, s.cfg.Faults, s.carrier = nil, settings.Rounds{}, nil, (*asyncCarrier)(s)
	s.isDirect = sendsDirectly(s.cfg)
	s.epoch -= time.Duration(length)
	s.tally.skipSent = s.isDirect // the idle load is that of the second half
	if s.members.on {
		s.stepAll(ctx, gossip.Join)
	}
	if protocol.Settle() > 0 {
		s.stepAll(ctx, gossip.Start)
	}
	s.runNodesUntil(ctx, length/2)
	s.tally.membership, s.tally.skipSent = packetCount{}, false
	s.runNodesUntil(ctx, length)
	s.batches.flush()
	s.members.idle, s.members.idleLength = s.tally.membership, length-length/2
	s.cfg, s.carrier, s.isDirect = cfg, carrier, sendsDirectly(cfg)
	s.setClockBack(length)
	s.tally.prepare(s)
	s.members.detection.endWarmup()
	for i := range uint32(s.n) {
		s.observeView(i)
	}
	return ctx.Err()
}

// stepAll gives every node an event, unless the context ends.
func (s *simulation) stepAll(ctx context.Context, kind gossip.EventKind) {
	for i := range uint32(s.n) {
		if i%contextCheckEvery == 0 && ctx.Err() != nil {
			return
		}
		s.step(i, gossip.Event{Kind: kind})
	}
}

// runNodesUntil handles a queue that has only packets and timers.
func (s *simulation) runNodesUntil(ctx context.Context, end int64) {
	for s.queue.due(end) && ctx.Err() == nil {
		e := s.queue.pop()
		s.now = e.at
		s.handleNodeEvent(e)
	}
}

func (s *simulation) setClockBack(by int64) {
	var later []event
	for s.queue.due(math.MaxInt64) {
		later = append(later, *s.queue.pop())
	}
	s.queue.reset()
	for _, e := range later {
		e.at -= by
		s.queue.push(e)
	}
	for _, times := range []*linkTimes{&s.links.lastArrival, &s.links.busyUntil, &s.links.lastBatch} {
		times.setBack(by)
	}
	s.epoch, s.now = s.epoch+time.Duration(by), 0
}
