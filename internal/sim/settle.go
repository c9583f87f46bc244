package sim

import (
	"cmp"
	"context"
	"math"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/link"
	"gossip/internal/model/settings"
)

// settle runs the settle time before the start: it lets the membership run, and the protocol too if the protocol needs
// to settle. It then sets the clock back to 0. Only two things from the settle time reach the metrics: the idle load of
// the membership, and the false alarms that last beyond its end. The observer gets only each node's final peers.
func (s *simulation) settle(ctx context.Context) error {
	protocol := s.cfg.Protocol
	usual := time.Duration(protocol.SettlePeriods())*protocol.Period() + protocol.Settle()
	length := int64(*cmp.Or(s.cfg.Settle, &usual))

	// The settle time is asynchronous, and has no observer, log or faults. The settings are restored below.
	cfg, carrier := s.cfg, s.carrier
	s.cfg.Observer = nil
	s.cfg.MemberLog = nil
	s.cfg.Rounds = settings.Rounds{}
	s.cfg.Faults = nil
	s.carrier = (*asyncCarrier)(s)
	s.isDirect = sendsDirectly(s.cfg)
	s.epoch -= time.Duration(length) // setClockBack adds the length again

	// The first packets do not count in the metrics. If packets are sent directly, their delays do not depend on their
	// sizes either. Nothing then needs the sizes, so the tally skips these packets.
	s.tally.skipSent = s.isDirect
	if s.members.on {
		s.stepAll(ctx, gossip.Join)
	}
	if protocol.Settle() > 0 {
		s.startFounders(ctx)
	}
	idleLength := length - length/2
	if SamplesWarmUp(protocol, s.n-len(cfg.Faults.Newcomers()), cfg.Network, time.Duration(length)) {
		unsampled := UnsampledPeriods * int64(protocol.Period())
		s.sampleUntil(length - unsampled)
		idleLength = unsampled / 2
	}
	s.runNodesUntil(ctx, length-idleLength)

	// The remaining packets are the idle load.
	s.tally.membership = packetCount{}
	s.tally.skipSent = false
	s.runNodesUntil(ctx, length)
	s.batches.flush()
	s.members.idle = s.tally.membership
	s.members.idleLength = idleLength

	s.cfg, s.carrier = cfg, carrier
	s.isDirect = sendsDirectly(cfg)
	s.setClockBack(length)
	s.tally.prepare(s)
	s.members.detection.EndSettling()
	s.members.failedProbes = 0
	for i := range uint32(s.n) {
		if !s.faults.down(i) {
			s.observeView(i)
		}
	}
	return ctx.Err()
}

// UnsampledPeriods is the length of the end of a sampled warm-up, in which the nodes gossip about all members. The
// first half lets that gossip reach its steady state, and the second half measures the idle load.
const UnsampledPeriods = 24

// SamplesWarmUp reports whether a warm-up of the given length uses gossip.WarmUpSampler.
//
// The sample stands for the other members only if all have the same latencies. With regions, it would shift the
// detection times of chitchat by 3%. Under a rate limit, the smaller packets would arrive sooner. And on very poor
// links, gossip would not reach its steady state within the UnsampledPeriods.
func SamplesWarmUp(p *gossip.Protocol, founders int, network link.Settings, length time.Duration) bool {
	const maxLoss = 0.3
	isLong := length >= 2*UnsampledPeriods*p.Period()
	hasRegions := network.Table != nil || network.Between != link.Latency{}
	isPoor := network.LongestLatency() > p.Period() || network.Loss > maxLoss
	isSuitable := !hasRegions && !isPoor && !network.HasRateLimit()
	return p.CanSampleWarmUp(founders) && isLong && isSuitable
}

// sampleUntil makes the founders sample their members until the time end.
func (s *simulation) sampleUntil(end int64) {
	for i := range uint32(s.n) {
		if sampler, ok := s.nodes[i].Peers().(gossip.WarmUpSampler); ok && !s.faults.down(i) {
			sampler.SampleUntil(s.epoch + time.Duration(end))
		}
	}
}

// startFounders starts the protocol on all nodes that are not absent. A new core assumes that all its links are up, so
// it is told of those to absent nodes. The trace has no record of that, because these links were never up.
func (s *simulation) startFounders(ctx context.Context) {
	s.stepAll(ctx, gossip.Start)

	for _, id := range s.joins.present {
		if ctx.Err() != nil {
			return
		}
		for _, end := range s.faults.downLinks(uint32(id - 1)) {
			s.step(end.node, gossip.Event{Kind: gossip.LinkDown, Peer: gossip.NodeID(end.peer + 1)})
		}
	}
}

// stepAll gives an event to every node that is not absent, unless the context ends.
func (s *simulation) stepAll(ctx context.Context, kind gossip.EventKind) {
	for i := range uint32(s.n) {
		if i%contextCheckEvery == 0 && ctx.Err() != nil {
			return
		}
		if !s.faults.down(i) {
			s.step(i, gossip.Event{Kind: kind})
		}
	}
}

// runNodesUntil handles the events up to the time end. The queue must have only packets and timers.
func (s *simulation) runNodesUntil(ctx context.Context, end int64) {
	for s.queue.due(end) && ctx.Err() == nil {
		e := s.queue.pop()
		s.now = e.at
		s.handleNodeEvent(e)
	}
}

// setClockBack subtracts a number of ns from all times of the run. The clocks of the nodes do not jump, because the
// epoch advances by the same amount.
func (s *simulation) setClockBack(by int64) {
	var pending []event
	for s.queue.due(math.MaxInt64) {
		pending = append(pending, *s.queue.pop())
	}

	s.queue.reset()
	for _, e := range pending {
		e.at -= by
		s.queue.push(e)
	}

	for _, times := range []*linkTimes{&s.links.lastArrival, &s.links.busyUntil, &s.links.lastBatch} {
		times.setBack(by)
	}
	s.epoch += time.Duration(by)
	s.now = 0
}
