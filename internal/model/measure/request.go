package measure

import (
	"slices"
	"strings"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
)

// Per says what the rows of a result stand for. The zero value means that a run yields only its metrics.
type Per string

// The kinds of rows.
const (
	PerTime    Per = "time"    // see Result.Series
	PerNode    Per = "node"    // see Result.Rows
	PerMessage Per = "message" // see Result.Rows
	PerRun     Per = "run"     // a run records nothing for this kind, because its metrics are its row
)

// Request says what a run measures in addition to the metrics that every run of its kind has. It never changes the
// run. The zero value asks for nothing, and costs nothing.
type Request struct {
	Metrics []Metric // the run measures these metrics, and gives rows to those that can have them; see Metric.HasRows
	Per     Per

	// Observers measure those of their metrics that are in Metrics.
	Observers []Observer `json:"-"`

	// MinTick is the shortest time between two samples that the nodes can bear. Only real processes have one.
	MinTick time.Duration

	Delays   bool // the series gets the curve DelayCurve
	Listings bool // the result gets its Periods, and the series the curves of ListingCurves
}

// Has reports whether the request has the metric with this name.
func (q Request) Has(name string) bool {
	return slices.ContainsFunc(q.Metrics, func(m Metric) bool { return m.Name == name })
}

// HasValue reports whether the request needs a value of nodes: for its mean, for another statistic, or for its rows.
func (q Request) HasValue(name string) bool {
	return slices.ContainsFunc(q.Metrics, func(m Metric) bool { return m.Base() == name })
}

// RowMetrics returns the metrics that get rows of a kind. It returns nil if the request asks for another kind.
func (q Request) RowMetrics(per Per) []Metric {
	if q.Per != per {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(q.Metrics), func(m Metric) bool { return !m.HasRows(per) })
}

// HasRows reports whether the metric has a meaning for rows of a kind.
func (m Metric) HasRows(per Per) bool {
	switch per {
	case PerTime:
		return m.changesOverTime()
	case PerNode:
		return m.IsNodeValue()
	case PerMessage:
		return m.IsBuiltInAmong(messageMetrics) || slices.Contains(deliveryValues, m.Base())
	}
	return true
}

// messageMetrics names the metrics that a single message has, in addition to the statistics of deliveryValues.
var messageMetrics = []string{
	"coverage", "residue", "traffic", "t_avg", "t_last", "t_50", "t_90", "t_99", "t_100", "payload_messages",
	"duplicates", "rmr", "ldh", "mean_hop",
}

// changesOverTime reports whether the metric describes a moment of a run, or is a rate.
func (m Metric) changesOverTime() bool {
	if m.IsRate() || m.IsOfPlugin() { // plug-ins measure the current state
		return true
	}

	isDuration := m.Unit == "time" || m.Name == "rounds" || m.Name == "events"
	isOfFixedTime := m.Name == "test_error_10" || strings.HasPrefix(m.Name, "member_idle_")

	// The busiest node of one interval is not the busiest node of the next, so these values cannot be summed up.
	isSpreadOfTraffic := slices.Contains([]string{"max_load", "load", "sent_bytes", "traffic"}, m.Base())
	return !isDuration && !isOfFixedTime && !isSpreadOfTraffic
}

// IsOfPlugin reports whether a protocol, a membership or an observer defines the metric, or the value of which it is a
// statistic.
func (m Metric) IsOfPlugin() bool { return m.scope == nil || m.IsObserved() }

// NeedsRequest reports whether a run may lack the metric merely because its request does not have it.
func (m Metric) NeedsRequest() bool {
	isStatistic := m.Base() != m.Name
	isCostly := m.IsOfGraph() || m.IsObserved()
	return isStatistic || isCostly || m.IsBuiltInAmong([]string{"t", "hop", "load", "sent_bytes", "view_accuracy"})
}

// IsOfGraph reports whether the metric describes the graph that the live nodes and their peers form.
func (m Metric) IsOfGraph() bool { return m.scope == ofGraph || m.scope == ofOverlay }

// isOfMembership reports whether a membership changes the metric from one of its periods to the next.
func (m Metric) isOfMembership() bool {
	isOwn := m.HasNeed(settings.Membership) || strings.HasPrefix(m.Owner(), "membership ")
	return isOwn || m.IsOfGraph() || m.Name == "sent_bytes"
}

// Observer is a user's observer with the values of its parameters.
type Observer struct {
	gossip.ObserverInfo
	Values param.Values
}
