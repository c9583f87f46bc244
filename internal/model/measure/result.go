package measure

import (
	"maps"
	"math"
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/trace"
)

// Result is the result of one run. Times are in rounds in the synchronous model, otherwise in seconds.
type Result struct {
	Seed uint64
	End  trace.End
	Time float64 // when the run ended, including the observation of its membership
	Live int     // live nodes at the end
	Hops []int   // Hops[h] is the number of deliveries at hop h, over all messages

	Partial       []string // the milestones whose means leave out messages that have not reached them
	HasLatecomers bool     // see spread.Tally.HasLatecomers
	Repairs       int      // the number of deliveries that a reconciliation has made, over all messages
	Repaired      Repaired

	Series Series // the curves that the request asks for; a run that learns always has the curve of test_error
	Rows   Rows   // the values of single nodes or messages, if the request asks for them

	Flaps []Flap // ascending by node; only for a membership with a full view

	// Deaths has the false deaths of the whole run, and StillDead those that last at its end. Both need a full view.
	Deaths, StillDead Deaths
	// Periods is sorted by member and time. It is nil unless Request.Listings asks for it.
	Periods []Period
	// PoolDeaths has the deaths that Deaths.Pool counts, ascending by time. It also needs Request.Listings.
	PoolDeaths []PoolDeath

	// IdleFaults says why faults have touched nothing, by fault.Change.Number; nil if all have touched something.
	IdleFaults map[int]fault.Idleness

	// The built-in metrics are stored at their positions in builtIn.
	values   [builtInCount]float64
	measured [builtInCount]bool // whether the run has the metric

	others map[string]float64 // the metrics of the protocol and the membership, and the statistics of nodes' values
}

// Repaired says how much the messages of a run owe to reconciliation. Each field is the fraction of the nodes at
// which a reconciliation has delivered a message, for the message with the largest such fraction.
type Repaired struct {
	Held  float64 `json:"held"`  // only the deliveries behind the family Coverage count
	First float64 `json:"first"` // only the deliveries behind the family Reach count
}

// Value returns the value of a metric, and whether the run has it. For example, a run without full coverage has no
// t_100.
func (r *Result) Value(name string) (float64, bool) {
	if i, isOwn := positions[name]; isOwn && !IsUsersMetric(name) {
		return r.values[i], r.measured[i]
	}
	value, measured := r.others[name]
	return value, measured
}

// BuiltInValue is like Value for a built-in metric, even if a user's metric has taken its name.
func (r *Result) BuiltInValue(name string) (float64, bool) {
	i := positions[name]
	return r.values[i], r.measured[i]
}

// ValueOrNaN returns the value of a metric, or NaN if the run lacks it.
func (r *Result) ValueOrNaN(name string) float64 {
	if value, measured := r.Value(name); measured {
		return value
	}
	return math.NaN()
}

// Values iterates over the metrics that the run has.
func (r *Result) Values(yield func(Metric, float64) bool) {
	for i := range builtIn {
		if r.measured[i] && !IsUsersMetric(builtIn[i].Name) && !yield(builtIn[i], r.values[i]) {
			return
		}
	}

	if r.others == nil {
		return
	}
	for _, m := range pluginMetrics() {
		if value, measured := r.others[m.Name]; measured && !yield(m, value) {
			return
		}
	}

	for _, name := range slices.Sorted(maps.Keys(r.others)) {
		m, found := statisticMetric(name)
		isStatistic := found && !isListedMetric(name)
		if isStatistic && !yield(m, r.others[name]) {
			return
		}
	}
}

// Set sets a metric. It ignores infinite values and NaN, which JSON cannot express.
func (r *Result) Set(name string, value float64) {
	if math.IsNaN(value) || math.IsInf(value, 0) {
		return
	}

	if i, isOwn := positions[name]; isOwn {
		r.values[i] = value
		r.measured[i] = true
		return
	}

	if _, found := LookupMetric(name); !found {
		panic("measure: there is no metric " + name)
	}
	r.SetOther(name, value)
}

// SetOther sets a metric that is not built in. Unlike Set, it accepts any name, because the metrics of a
// user's protocol may be missing from pluginMetrics.
func (r *Result) SetOther(name string, value float64) {
	if r.others == nil {
		r.others = make(map[string]float64)
	}
	r.others[name] = value
}

// CopyMetrics sets some metrics to the values that they have in another result.
func (r *Result) CopyMetrics(wanted []Metric, from *Result) {
	for _, m := range wanted {
		r.Set(m.Name, from.ValueOrNaN(m.Name))
	}
}

// TakeObservation replaces the metrics that need observation, and their details, with those of the same run at a later
// time.
func (r *Result) TakeObservation(later *Result) {
	for i := range builtIn {
		if builtIn[i].NeedsObservation() {
			r.values[i] = later.values[i]
			r.measured[i] = later.measured[i]
		}
	}

	r.Time = later.Time
	r.Flaps = later.Flaps
	r.Deaths = later.Deaths
	r.StillDead = later.StillDead
	r.IdleFaults = later.IdleFaults
}

// Others returns the values of all metrics that are not built in, by name. The caller must not change the map.
func (r *Result) Others() map[string]float64 { return r.others }

// DropUnrequested removes the metrics that a run has only OnRequest, unless the request has them. So a cheap
// computation need not look at the request, and still adds no column to the default output.
func (r *Result) DropUnrequested(q Request) {
	for i := range builtIn {
		if builtIn[i].Measured == OnRequest && !q.Has(builtIn[i].Name) {
			r.measured[i] = false
		}
	}
}
