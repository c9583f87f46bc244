package report

import (
	"slices"
	"strings"

	"gossip/internal/model/fault"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// This file chooses the default metrics: those that answer the question that the settings ask.

// studiesMembership reports whether the question is about the membership, even without a crash: it is all
// that runs, or a parameter of a failure detector varies. Those of a partial view shape how messages spread.
func studiesMembership(d *experiment.Design) bool {
	return !d.AnyPoint(func(p scenario.Point) bool { return !p.OnlyRunsMembership() }) ||
		d.AnyPoint(func(p scenario.Point) bool {
			return p.Setup.Protocol.Membership().FullView &&
				slices.ContainsFunc(p.Settings, func(s scenario.Setting) bool {
					return s.Owner == "membership" && d.Sweeps(s.Name)
				})
		})
}

// studiesDetection reports whether the quality and the cost of failure detection are part of the question.
func studiesDetection(d *experiment.Design) bool {
	return d.AnyPoint(scenario.Point.DetectsCrashes) || studiesMembership(d) ||
		d.Scenario.Preset.HasSet("membership")
}

// falseRate names the metric for how often live nodes are declared dead: false alarms, if all memberships of the
// sweep have them.
func falseRate(d *experiment.Design) string {
	if d.AnyPoint(func(p scenario.Point) bool { return p.HasMembership() && !p.Setup.Protocol.Membership().FullView }) {
		return "false_positive_rate"
	}
	return "false_alarm_rate"
}

// leadingMetrics names the metrics that come before those of messages, most important first.
func leadingMetrics(d *experiment.Design) (names []string) {
	names = liarMetrics()
	if studiesDetection(d) {
		names = append(names, "detect_first", "detect_dead", "detect_last",
			"false_positives", falseRate(d), "false_suspicions", "member_bandwidth")
		if len(d.Scenario.FaultTexts()) > 0 {
			names = append(names, "member_idle_bandwidth")
		}
	}
	if studiesMembership(d) {
		names = append(names, "member_load")
	}
	names = append(names, "agreement", "t_agree", "test_error_10", "test_error", "test_error_max")
	if !d.AnyPoint(func(p scenario.Point) bool { return !p.Aggregates() }) {
		names = append(names, "end_time", "variance_factor", "relative_error", "rank_error")
	}
	return names
}

// rows lists the metrics of a single point: the chosen ones, or else all, with the leading ones first.
func (r *Report) rows() []sim.Metric {
	if r.design.Scenario.Metrics != nil {
		return r.design.Scenario.Metrics
	}
	return r.measured(append(leadingMetrics(r.design), scenario.MetricNames(sim.Metrics())...))
}

// columns lists the metrics of a table of points or runs: the chosen ones, or else the main ones.
func (r *Report) columns() []sim.Metric {
	if r.design.Scenario.Metrics != nil {
		return r.design.Scenario.Metrics
	}
	names := leadingMetrics(r.design)
	if r.hasMetric("coverage") {
		names = append(names, "coverage", "changed_delivered", "changed_held", "traffic", "t_avg", "t_urgent",
			"t_ordinary", "t_last", "variance_factor", "relative_error")
	} else if r.design.AllLearn() {
		names = append(names, "messages")
	} else {
		names = append(names, "end_time", "variance_factor", "relative_error")
		if r.design.AnyPoint(func(p scenario.Point) bool { return !p.OnlyRunsMembership() }) {
			names = append(names, "messages")
		}
	}
	return r.measured(append(names, "between_messages", "between_bytes", r.design.Scenario.Metric))
}

// measured returns those of the named metrics that a run has, each once.
func (r *Report) measured(names []string) (metrics []sim.Metric) {
	for i, name := range names {
		if r.hasMetric(name) && slices.Index(names, name) == i {
			metrics = append(metrics, scenario.MetricNamed(name))
		}
	}
	return metrics
}

// plottedMetric returns the metric on the y axis of a sweep: the chosen one, or else the first that answers
// the question and has something to show.
func (r *Report) plottedMetric(f Figure) sim.Metric {
	d := r.design
	if f.metric.Name != "" {
		return f.metric
	}
	names := liarMetrics()
	allHaveMembership := !d.AnyPoint(func(p scenario.Point) bool { return !p.HasMembership() })
	if allHaveMembership && d.AnyPoint(scenario.Point.DetectsCrashes) {
		// A node that keeps links open notices a crash at once, so detect_dead is 0.
		names = append(names, "detect_dead", "detect_last", "detect_first")
	}
	if studiesMembership(d) {
		names = append(names, falseRate(d), "false_suspicions", "member_load")
	}
	for _, m := range r.measured(names) {
		if r.anyStat(m.Name, func(s *Stat) bool { return s.Max > 0 }) {
			return m
		}
	}
	return scenario.MetricNamed(r.mainMetricOfWork(f))
}

// mainMetricOfWork names the metric that sums up the learning, the aggregation, the writes or the messages of a sweep.
func (r *Report) mainMetricOfWork(f Figure) string {
	d := r.design
	_, byFault := d.Scenario.FaultAxisNamed(f.x)
	isIncomplete := func(s *Stat) bool { return s.Min < 1 }
	switch {
	case d.AnyPoint(scenario.Point.Learns):
		return "test_error"
	case d.AnyPoint(scenario.Point.Aggregates):
		return "end_time" // all protocols have it
	case r.hasMetric("agreement") && (!r.hasMetric("t_agree") || byFault && r.anyStat("agreement", isIncomplete)):
		return "agreement"
	case d.AnyPoint(scenario.Point.Writes):
		return "t_agree"
	case r.anyStat("changed_delivered", func(s *Stat) bool { return s.Max > 0 }):
		return "changed_delivered"
	case (byFault || f.x == "subscribers") && r.anyStat("coverage", isIncomplete):
		return "coverage" // t_last would fall as fewer nodes are reached
	case r.hasMetric("t_urgent"):
		return "t_urgent"
	case d.AnyPoint(scenario.Point.Publishes):
		return "t_last"
	case r.hasMetric("false_positive_rate"):
		return falseRate(d)
	}
	return "messages"
}

// anyStat reports whether a condition holds for a metric at some point.
func (r *Report) anyStat(metric string, holds func(*Stat) bool) bool {
	return slices.ContainsFunc(r.Points, func(p Summary) bool {
		return p.Metrics[metric] != nil && holds(p.Metrics[metric])
	})
}

// pointName lists the values of a point that vary: loss 0.1, k 3.
func (r *Report) pointName(p Summary) string {
	parts := r.sweptTexts(p)
	for i, axis := range r.design.Swept {
		parts[i] = axis.Name + " " + parts[i]
	}
	return strings.Join(parts, ", ")
}

// liarMetrics names the metrics that show what liars achieve.
func liarMetrics() []string {
	return scenario.MetricNames(slices.DeleteFunc(sim.Metrics(), func(m sim.Metric) bool {
		return !m.HasNeed(settings.Liars)
	}))
}

// countedNodes names the nodes that the metrics count, or returns "" if they count all.
func countedNodes(d *experiment.Design) string {
	hasTopic := d.AnyPoint(func(p scenario.Point) bool { return p.Publishes() && p.Setup.Load.Subscribers > 0 })
	switch hasByzantine := slices.ContainsFunc(d.Points[0].Setup.Faults, fault.Fault.IsByzantine); {
	case hasByzantine && hasTopic:
		return "honest subscribers"
	case hasByzantine:
		return "honest nodes"
	case hasTopic:
		return "subscribers"
	}
	return ""
}
