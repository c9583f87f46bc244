package measure

import (
	"slices"

	"gossip/internal/plugin/catalog"
)

// builtInCount is the number of built-in metrics.
const builtInCount = len(metricsOfMessages) + len(metricsOfEstimates) + len(metricsOfMembers) + len(metricsOfNetwork)

// builtIn has the rows of all built-in metrics, in the order of their columns in CSV.
var builtIn = func() []Metric {
	rows := slices.Concat(metricsOfMessages[:], metricsOfEstimates[:], metricsOfMembers[:], metricsOfNetwork[:])
	for i, row := range rows {
		rows[i] = row.completed()
	}
	return rows
}()

// Metrics returns all metrics, except the statistics that follow from the values of nodes.
func Metrics() []Metric {
	own := slices.DeleteFunc(slices.Clone(builtIn), func(m Metric) bool { return IsUsersMetric(m.Name) })
	return append(own, pluginMetrics()...)
}

// OverlayMetrics returns the metrics that a run has without a request if its membership builds an overlay.
func OverlayMetrics() (all []Metric) {
	for _, m := range builtIn {
		if m.Measured == WithOverlay {
			all = append(all, m)
		}
	}
	return all
}

// LookupMetric returns the metric with exactly this name, which may be a statistic such as estimate_min.
func LookupMetric(name string) (Metric, bool) {
	if m, found := listedMetric(name); found {
		return m, true
	}
	return statisticMetric(name)
}

// listedMetric returns the element of Metrics with this name.
func listedMetric(name string) (Metric, bool) {
	if i, isOwn := positions[name]; isOwn && !IsUsersMetric(name) {
		return builtIn[i], true
	}

	ofPlugins := pluginMetrics()
	if i := slices.IndexFunc(ofPlugins, func(m Metric) bool { return m.Name == name }); i >= 0 {
		return ofPlugins[i], true
	}
	return Metric{}, false
}

// isListedMetric reports whether Metrics has a metric with this name. It is much faster than listedMetric.
func isListedMetric(name string) bool {
	_, isOwn := positions[name]
	return isOwn || catalog.HasMetric(name) || isObserved(name)
}

// positions has the position of each element of builtIn, by its name.
var positions = func() map[string]int {
	byName := make(map[string]int, builtInCount)
	for i, m := range builtIn {
		byName[m.Name] = i
	}
	return byName
}()

// The values of Metric.Source.
const (
	demers     = "Demers et al. 1987, section 1.4"
	leitao     = "Leitão et al. 2007 (Plumtree), section 4"
	common     = "common"
	jelasity   = "Jelasity et al. 2005, section 3"
	kempe      = "Kempe et al. 2003"
	ormandi    = "Ormándi et al. 2013"
	views      = "Jelasity et al. 2007, section 4"
	swimPapers = "Das et al. 2002; Dadgar et al. 2018"
)
