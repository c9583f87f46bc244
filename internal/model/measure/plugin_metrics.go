package measure

import (
	"iter"
	"math"
	"slices"
	"strings"
	"sync"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// pluginMetrics returns the metrics that the protocols, memberships and observers of the catalog define.
func pluginMetrics() (all []Metric) {
	add := func(kind, plugin, source string, declared []gossip.Metric) {
		for _, m := range declared {
			if !isReplaced(plugin, m.Name) {
				all = append(all, declaredBy(kind, plugin, source, m))
			}
		}
	}

	for _, info := range catalog.Protocols() {
		add("protocol", info.Name, info.Source, info.Metrics)
	}
	for _, info := range catalog.Memberships() {
		add("membership", info.Name, info.Source, info.Metrics)
	}
	for _, info := range catalog.Observers() {
		all = append(all, ObservedBy(info)...)
	}
	return all
}

// declaredBy returns the row for a metric of a plug-in, whose kind is "protocol" or "membership".
func declaredBy(kind, plugin, source string, m gossip.Metric) Metric {
	summary := "the mean over the live honest nodes at the end of the run"
	if m.Ratio[0] != "" {
		summary = m.Ratio[0] + " divided by " + m.Ratio[1]
	}

	row := Metric{
		Name: m.Name, Family: Declared, Unit: m.Unit, Axis: m.Name, Source: source,
		Definition:        plugin + ": " + m.Doc + "; " + summary,
		WhyNodeLacks:      UnknownReason,
		rows:              ofNodes,
		followsMembership: kind == "membership",
		owner:             kind + " " + plugin,
		isOfLiars:         m.OfLiars,
	}
	if IsUsersMetric(m.Name) {
		row.Final = AtDeadline // only the user knows whether the value grows
		row.Scale = scaleOfUsersMetric(m)
	}
	return row.completed()
}

// ObservedBy returns the metrics of an observer.
func ObservedBy(info gossip.ObserverInfo) (all []Metric) {
	owner := "observer " + info.Name
	for _, m := range info.Metrics {
		row := Metric{
			Name: m.Name, Family: Observed, Unit: m.Unit, Axis: m.Name, Source: owner,
			Definition: m.Doc,
			Scale:      scaleOfUsersMetric(m),
			owner:      owner,
		}
		if m.Ratio[0] != "" {
			row.Definition += "; " + m.Ratio[0] + " divided by " + m.Ratio[1]
		}
		all = append(all, row.completed())
	}
	return all
}

// scaleOfUsersMetric infers a scale from the name and the unit, because a user's declaration has no field for it.
func scaleOfUsersMetric(m gossip.Metric) Scale {
	switch {
	case strings.HasSuffix(m.Name, "error"):
		return Decaying
	case m.Unit == "fraction":
		return Linear
	}
	return LogInSweeps
}

func isObserved(name string) bool { return catalog.ObserverWithMetric(name) != "" }

// IsUsersMetric reports whether a user has declared a metric. In that program, the name then means the user's
// metric, even if a later release has given it to a built-in one.
func IsUsersMetric(name string) bool {
	return catalog.AddedOwnerOfMetric(name) != "" || isObserved(name)
}

// isReplaced reports whether a user has taken the name of a metric of another protocol or a membership.
func isReplaced(owner, metric string) bool {
	user := catalog.AddedOwnerOfMetric(metric)
	return (user != "" && user != owner) || isObserved(metric)
}

// IsAmong reports whether declared has the metric, or the value of which it is a statistic.
func (m Metric) IsAmong(declared []gossip.Metric) bool {
	name := m.Base()
	return slices.ContainsFunc(declared, func(d gossip.Metric) bool { return d.Name == name })
}

// SetMeasurements sets each metric of a protocol or a membership to its mean over the nodes that have a value, or to
// its Ratio. It also sets what the request needs of these values. nodes yields the ID of each live node, ascending, and
// the result of its gossip.Node.Measurements.
func (r *Result) SetMeasurements(q Request, nodes iter.Seq2[int, map[string]float64]) {
	sums, counts := make(map[string]float64), make(map[string]int)
	requested := make(Rows) // the values that the request needs
	for _, m := range q.Metrics {
		requested[m.Base()] = nil
	}

	for id, values := range nodes {
		for name, value := range values {
			if isObserved(name) { // an observer has taken the name
				continue
			}

			sums[name] += value
			counts[name]++
			if column, isRequested := requested[name]; isRequested {
				requested[name] = append(column, Cell{id, value})
			}
		}
	}

	for name, sum := range sums {
		if !math.IsInf(sum, 0) {
			r.SetOther(name, sum/float64(counts[name]))
		}
	}

	for _, m := range ratioMetrics() {
		dividend, divisor := m.Ratio[0], m.Ratio[1]
		if counts[dividend] > 0 && sums[divisor] != 0 && !isObserved(m.Name) {
			r.SetByName(m.Name, sums[dividend]/sums[divisor])
		}
	}

	for name, column := range requested {
		if column != nil {
			r.setNodeValue(q, name, column.All)
		}
	}
}

// SetByName sets the metric that Values yields under a name. Unlike Set, it prefers a user's metric to a built-in one.
func (r *Result) SetByName(name string, value float64) {
	if IsUsersMetric(name) && !math.IsNaN(value) && !math.IsInf(value, 0) {
		r.SetOther(name, value)
	} else {
		r.Set(name, value)
	}
}

var (
	// ratioMetrics returns the metrics of protocols and memberships that have a Ratio.
	ratioMetrics = declaredMetrics(func(m gossip.Metric) bool { return m.Ratio[0] != "" })
	// liarMetrics returns the metrics of protocols and memberships that show what liars achieve.
	liarMetrics = declaredMetrics(func(m gossip.Metric) bool { return m.OfLiars })
)

// declaredMetrics returns a function that lists the wanted metrics of the catalog. It computes the list at its first
// call.
func declaredMetrics(isWanted func(gossip.Metric) bool) func() []gossip.Metric {
	return sync.OnceValue(func() (all []gossip.Metric) {
		for _, info := range catalog.Protocols() {
			all = append(all, info.Metrics...)
		}
		for _, info := range catalog.Memberships() {
			all = append(all, info.Metrics...)
		}
		return slices.DeleteFunc(all, func(m gossip.Metric) bool { return !isWanted(m) })
	})
}

// DropLiarMetrics removes the metrics of protocols and memberships that show what liars achieve.
func (r *Result) DropLiarMetrics() {
	for _, m := range liarMetrics() {
		delete(r.others, m.Name)
	}
}
