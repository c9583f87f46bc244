package measure

import (
	"slices"
)

// This file defines the metrics whose curves show traffic as it happens, instead of its sum since the start.

// TotalsOfTraffic names the metrics that are totals. Their curves show the increase per unit of time.
var TotalsOfTraffic = []string{
	"messages", "payload_messages", "control_messages", "batches", "payload_bytes", "control_bytes", "between_messages",
	"between_bytes", "lost", "rejected", "member_messages", "between_membership",
}

// totalsPerNode names the metrics that are totals per node. Their curves show the increase per live node and unit of
// time.
var totalsPerNode = []string{"traffic", "sent_bytes"}

// meanRates names the metrics that are rates already, but averaged over the run. Their curves have the same unit.
var meanRates = []string{"member_load", "member_bytes", "member_bandwidth"}

// IsRate reports whether the curve of the metric is a rate. Such a curve should be read with Curve.Mean.
func (m Metric) IsRate() bool { return m.IsTotal() || m.IsBuiltInAmong(meanRates) }

// IsTotal reports whether the curve of the metric has the metric's unit per second, or per round.
func (m Metric) IsTotal() bool {
	return m.IsBuiltInAmong(TotalsOfTraffic) || m.IsBuiltInAmong(totalsPerNode)
}

// IsBuiltInAmong reports whether the metric has one of these names, and is not a user's metric of the same name.
func (m Metric) IsBuiltInAmong(names []string) bool {
	return !m.IsOfPlugin() && slices.Contains(names, m.Name)
}
