package sim

import (
	"slices"
	"time"
)

// This file defines the metrics whose curves show traffic as it happens, instead of its sum since the start.

// totalsOfTraffic names the metrics that are totals. Their curves show the increase per unit of time.
var totalsOfTraffic = []string{
	"messages", "payload_messages", "control_messages", "batches", "payload_bytes", "control_bytes", "between_messages",
	"between_bytes", "lost", "rejected", "member_messages", "between_membership",
}

// totalsPerNode names the metrics that are totals per node. Their curves show the increase per live node and unit of
// time.
var totalsPerNode = []string{"traffic", "sent_bytes"}

// meanRates names the metrics that are rates already, but averaged over the run. Their curves have the same unit.
var meanRates = []string{"member_load", "member_bytes", "member_bandwidth"}

// IsRate reports whether the curve of the metric is a rate. Such a curve should be read with Curve.Mean.
func (m Metric) IsRate() bool { return m.IsTotal() || m.isBuiltInAmong(meanRates) }

// IsTotal reports whether the curve of the metric has the metric's unit per second, or per round.
func (m Metric) IsTotal() bool {
	return m.isBuiltInAmong(totalsOfTraffic) || m.isBuiltInAmong(totalsPerNode)
}

// isBuiltInAmong reports whether the metric has one of these names, and is not a user's metric of the same name.
func (m Metric) isBuiltInAmong(names []string) bool {
	return !m.isOfPlugin() && slices.Contains(names, m.Name)
}

// liveSenders returns the number of live nodes by which a rate is divided. It is 1 if the rate is not per node.
func (s *simulation) liveSenders(m Metric) int {
	switch {
	case m.Name == "traffic":
		_, live := s.measuredAudience()
		return live
	case m.isBuiltInAmong(totalsOfTraffic):
		return 1
	}
	return s.liveAmong()
}

// countOf returns the count since the start on which a rate is based, and the rate's unit of time. r has the metrics as
// they are now.
func (s *simulation) countOf(m Metric, r *Result) (total float64, unit time.Duration) {
	t := &s.tally
	switch m.Name {
	case "traffic":
		return t.sentCopies, s.timeUnit()
	case "sent_bytes":
		return float64(t.payload.bytes + t.control.bytes + t.membership.bytes - t.warmupMembers.bytes), s.timeUnit()
	case "member_load":
		return float64(t.membership.packets - t.warmupMembers.packets), s.cfg.Protocol.Period()
	case "member_bytes":
		return float64(t.membership.bytes - t.warmupMembers.bytes), s.cfg.Protocol.Period()
	case "member_bandwidth":
		return float64(t.membership.systemBytes - t.warmupMembers.systemBytes), time.Second
	}
	return r.valueOrNaN(m.Name), s.timeUnit()
}
