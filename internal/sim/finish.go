package sim

import (
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/model/spread"
)

// A part sets some metrics from the current state of a run, and changes nothing else.
type part func(*simulation, *measure.Result)

// allParts returns the parts that the end of a run measures.
func allParts() []part {
	return []part{
		(*simulation).setCounts,
		(*simulation).setLoadMetrics,
		(*simulation).setEstimateMetrics,
		(*simulation).setLearningMetrics,
		(*simulation).setMemberMetrics,
		(*simulation).setGraphMetrics,
		(*simulation).setMeasurements,
		(*simulation).setStateMetrics,
		(*simulation).setSpreadMetrics,
	}
}

// partOf returns the part that a sample must measure for a metric.
func partOf(m measure.Metric) part {
	switch {
	// These metrics have their own parts, whichever kind of run has them.
	case m.IsRate():
		return (*simulation).setCounts
	case m.Family == measure.Declared:
		return (*simulation).setMeasurements
	case m.Family == measure.Graph:
		return (*simulation).sampleGraphMetrics

	// Each kind of run has a part. Coverage alone has a faster one.
	case m.HasNeed(settings.Aggregation):
		return (*simulation).setEstimateMetrics
	case m.HasNeed(settings.Learning):
		return (*simulation).setLearningMetrics
	case m.HasNeed(settings.Membership):
		return (*simulation).setMemberMetrics
	case m.HasNeed(settings.Writes):
		return (*simulation).setStateMetrics
	case m.Family == measure.Coverage && !m.IsStatistic():
		return (*simulation).setCoverage
	case m.HasNeed(settings.Spreading):
		return (*simulation).setSpreadMetrics

	// Every run has the remaining metrics.
	case m.Family == measure.Effort:
		return (*simulation).setLoadMetrics
	}
	return (*simulation).setCounts
}

// setMetrics fills in the result at the end of the run, and changes nothing else.
func (s *simulation) setMetrics(r *measure.Result) {
	r.Seed = s.cfg.Seed
	r.Live = s.faults.live
	r.Time = s.inUnits(float64(s.now))
	r.Set("end_time", r.Time)
	for _, set := range allParts() {
		set(s, r)
	}
	s.setDelayCurve(r)
}

// setCurves ends the curves over time, and adds them to the result r. latest has the metrics as they are now.
func (s *simulation) setCurves(r, latest *measure.Result) {
	s.sampler.finish(r, latest)
	if s.learning.on {
		r.SetEarlyTestError(s.cfg.Protocol.RoundLength(), s.timeUnit())
	}
	if s.members.on && s.cfg.Protocol.Membership().FullView {
		s.members.detection.SetListings(r, time.Duration(s.now), s.timeUnit())
	}
}

// setCounts sets the metrics that count packets, bytes and events.
func (s *simulation) setCounts(r *measure.Result) {
	t := &s.tally
	r.Set("events", float64(t.events))
	r.Set("lost", float64(t.lost))
	r.Set("messages", float64(t.payload.packets+t.control.packets))
	r.Set("payload_messages", float64(t.payload.packets))
	r.Set("control_messages", float64(t.control.packets))
	r.Set("payload_bytes", float64(t.payload.bytes))
	if s.countsAllBytes() {
		r.Set("control_bytes", float64(t.control.bytes))
	}

	hasZones := s.cfg.Zones != nil
	if hasZones {
		r.Set("between_messages", float64(t.between.packets))
	}
	if hasZones && s.countsAllBytes() {
		r.Set("between_bytes", float64(t.between.bytes))
	}

	if s.members.on {
		r.Set("member_messages", float64(t.membership.packets-t.warmupMembers.packets))
	}
	if s.members.on && hasZones {
		r.Set("between_membership", float64(t.betweenMembers))
	}

	if len(t.messages) > 0 {
		r.Set("batches", float64(t.payload.packets+t.control.packets-t.joinedBatch))
	}
	if len(t.messages) > 0 && s.cfg.Signed {
		r.Set("rejected", spread.Exact(t.rejected))
	}
}

// skipsAggregationBytes reports whether the run does without the sizes of aggregation packets. Computing a size means
// formatting the numbers in the packet, which takes up to half of the time of a run.
func (s *simulation) skipsAggregationBytes() bool {
	linksNeedSizes := s.cfg.Network.HasRateLimit() || s.cfg.Compress
	hasZones := s.cfg.Zones != nil // between_bytes is then a default metric
	isShown := (hasZones || s.cfg.Request.NeedsAggregationBytes()) && s.n < measure.SkipBytesFrom
	return !linksNeedSizes && !isShown
}

// countsAllBytes reports whether the metrics have the size of every packet; see skipsAggregationBytes.
func (s *simulation) countsAllBytes() bool {
	return !s.estimates.aggregates || (!s.tally.skipBytes && s.n < measure.SkipBytesFrom)
}

// timeUnit returns the unit of the times in a result: a round or a second.
func (s *simulation) timeUnit() time.Duration {
	if s.cfg.Rounds.Synchronous {
		return time.Duration(s.rounds.length)
	}
	return time.Second
}

// inUnits converts ns to rounds or seconds.
func (s *simulation) inUnits(ns float64) float64 { return ns / float64(s.timeUnit()) }
