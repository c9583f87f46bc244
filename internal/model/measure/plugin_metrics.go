package measure

import (
	"iter"
	"math"
	"slices"
	"sync"

	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
)

// pluginMetrics returns the metrics that the protocols, memberships and observers of the catalog define.
func pluginMetrics() (all []Metric) {
	add := func(owner, source string, declared []gossip.Metric) {
		for _, m := range declared {
			if isReplaced(owner, m.Name) {
				continue
			}

			summary := "the mean over the live honest nodes at the end of the run"
			if m.Ratio[0] != "" {
				summary = m.Ratio[0] + " divided by " + m.Ratio[1]
			}
			all = append(all, Metric{
				Name:   m.Name,
				Unit:   m.Unit,
				Axis:   m.Name,
				Source: source,
				Doc:    owner + ": " + m.Doc + "; " + summary,
			})
		}
	}

	for _, info := range catalog.Protocols() {
		add(info.Name, info.Source, info.Metrics)
	}
	for _, info := range catalog.Memberships() {
		add(info.Name, info.Source, info.Metrics)
	}
	for _, info := range catalog.Observers() {
		all = append(all, ObservedBy(info)...)
	}
	return all
}

// ObservedBy returns the metrics of an observer.
func ObservedBy(info gossip.ObserverInfo) (all []Metric) {
	for _, m := range info.Metrics {
		doc := m.Doc
		if m.Ratio[0] != "" {
			doc += "; " + m.Ratio[0] + " divided by " + m.Ratio[1]
		}
		all = append(all, Metric{
			Name:   m.Name,
			Unit:   m.Unit,
			Axis:   m.Name,
			Source: "observer " + info.Name,
			scope:  observed,
			Doc:    doc,
		})
	}
	return all
}

// IsObserved reports whether a user's observer declares the metric.
func (m Metric) IsObserved() bool { return m.scope == observed }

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

// Owner returns the protocol, the membership or the observer that defines the metric, such as "protocol plumtree". It
// returns "" for the metrics that the simulator defines.
func (m Metric) Owner() string {
	if m.IsObserved() {
		return "observer " + catalog.ObserverWithMetric(m.Name)
	}
	for _, info := range catalog.Protocols() {
		if m.IsAmong(info.Metrics) && !isReplaced(info.Name, m.Name) {
			return "protocol " + info.Name
		}
	}
	for _, info := range catalog.Memberships() {
		if m.IsAmong(info.Metrics) && !isReplaced(info.Name, m.Name) {
			return "membership " + info.Name
		}
	}
	return ""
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
