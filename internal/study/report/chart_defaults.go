package report

import (
	"slices"

	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

// This file completes a figure for which the flags name no metric. Scripts read the CSV of such a figure, so a metric
// that a release has plotted by default stays in it when the default changes.

// withDefaultMetrics returns the figure with the metrics that fit the results, unless the flags have named some.
func (r *Report) withDefaultMetrics(f Figure) Figure {
	if f.metric.Name != "" {
		return f
	}

	main := r.plottedMetric(f)
	if main.Name == f.against.Name {
		main = counterpartOf(f.against)
	}

	metrics := []measure.Metric{main}
	if f.kind == sweepFigure && f.against.Name == "" {
		if second := r.secondDefault(f, main.Name); r.hasMetric(second) {
			metrics = append(metrics, scenario.MetricNamed(second))
		}
	}
	showsMain := f.kind != seriesFigure && f.kind != timelineFigure
	if f.IsCSV && showsMain {
		metrics = r.withAlarmRate(metrics)
	}
	return f.showing(metrics)
}

// secondDefault names the metric that the default plot of a sweep shows below its main metric, or returns "". The main
// metric keeps its columns in the CSV, and those of the second metric follow.
func (r *Report) secondDefault(f Figure, main string) string {
	switch main {
	case "coverage":
		if r.reachMetric() != main {
			return r.reachMetric()
		}
	case "t_last": // it falls as fewer nodes are reached
		if slices.ContainsFunc(r.Points, func(p Summary) bool { return p.missesNodes() }) {
			return "coverage"
		}
	case "relative_error":
		return "end_time"
	case "pool_deaths", "private_deaths", "failed_probes":
		return r.defaultBesideIncident(f)
	}
	return ""
}

// defaultBesideIncident names the metric that a sweep would show if there were no metrics of incidents.
func (r *Report) defaultBesideIncident(f Figure) string {
	if studiesMembership(r.design) {
		for _, name := range detectorMetrics() {
			if r.anyStat(name, func(s *Stat) bool { return s.Max > 0 }) {
				return name
			}
		}
	}

	if r.design.AnyPoint(scenario.Point.Aggregates) {
		return "end_time"
	}
	return r.mainMetricOfWork(f)
}

// detectorMetrics names the candidates for the plot of a sweep that studies a membership, most important first.
func detectorMetrics() []string {
	return []string{"false_positive_rate", "false_suspicions", "member_load"}
}

// counterpartOf returns the metric for the y axis if --against has put the default metric on the x axis.
func counterpartOf(m measure.Metric) measure.Metric {
	if m.Name == "messages" {
		return scenario.MetricNamed("end_time")
	}
	return scenario.MetricNamed("messages")
}
