package experiment

import (
	"slices"
	"strings"

	"gossip/internal/sim"
)

// This file chooses the default metrics: those that answer the question that the settings ask.

func (p designPoint) publishes() bool { return p.Setup.Load.Count > 0 }

func (p designPoint) writes() bool { return len(p.Setup.Writes) > 0 }

func (p designPoint) hasMembership() bool { return p.Setup.Protocol.HasMembership() }

// detectsCrashes reports whether the point has a membership, and a crash for it to detect.
func (p designPoint) detectsCrashes() bool {
	return p.hasMembership() && p.Setup.Faults.Crashes(p.Setup.Topology.N)
}

// expects reports whether runs of the point should have a metric. Without a crash, none is detected.
func (p designPoint) expects(m sim.Metric) bool {
	return p.canHave(m) && (!m.NeedsCrash() || p.detectsCrashes())
}

// onlyRunsMembership reports whether the point has a membership, and no other work.
func (p designPoint) onlyRunsMembership() bool {
	return p.hasMembership() && !p.publishes() && !p.writes() && p.spreads()
}

// studiesMembership reports whether the question is about the membership, even without a crash: it is all
// that runs, or a parameter of a failure detector varies. Those of a partial view shape how messages spread.
func (d *Design) studiesMembership() bool {
	return !d.anyPoint(func(p designPoint) bool { return !p.onlyRunsMembership() }) ||
		d.anyPoint(func(p designPoint) bool {
			return p.Setup.Protocol.Membership().FullView && slices.ContainsFunc(p.settings, func(s Setting) bool {
				return s.Owner == "membership" && d.sweeps(s.Name)
			})
		})
}

// studiesDetection reports whether the quality and the cost of failure detection are part of the question.
func (d *Design) studiesDetection() bool {
	return d.anyPoint(designPoint.detectsCrashes) || d.studiesMembership() ||
		d.scenario.Preset.hasSet("membership")
}

func (d *Design) anyPoint(holds func(designPoint) bool) bool {
	return slices.ContainsFunc(d.Points, holds)
}

func (d *Design) sweeps(name string) bool {
	return slices.ContainsFunc(d.swept, func(a Axis) bool { return a.Name == name })
}

// falseRate names the metric for how often live nodes are declared dead: false alarms, if all memberships of the
// sweep have them.
func (d *Design) falseRate() string {
	if d.anyPoint(func(p designPoint) bool { return p.hasMembership() && !p.Setup.Protocol.Membership().FullView }) {
		return "false_positive_rate"
	}
	return "false_alarm_rate"
}

// leadingMetrics names the metrics that come before those of messages, most important first.
func (d *Design) leadingMetrics() (names []string) {
	names = liarMetrics()
	if d.studiesDetection() {
		names = append(names, "detect_first", "detect_dead", "detect_last",
			"false_positives", d.falseRate(), "false_suspicions", "member_bandwidth")
		if len(d.scenario.faults) > 0 {
			names = append(names, "member_idle_bandwidth")
		}
	}
	if d.studiesMembership() {
		names = append(names, "member_load")
	}
	names = append(names, "agreement", "t_agree", "test_error_10", "test_error", "test_error_max")
	if !d.anyPoint(func(p designPoint) bool { return !p.aggregates() }) {
		names = append(names, "end_time", "variance_factor", "relative_error", "rank_error")
	}
	return names
}

// ChosenMetrics returns those of --metrics, or nil.
func (d *Design) ChosenMetrics() []sim.Metric { return d.scenario.metrics }

// rows lists the metrics of a single point: the chosen ones, or else all, with the leading ones first.
func (r *Report) rows() []sim.Metric {
	if r.design.scenario.metrics != nil {
		return r.design.scenario.metrics
	}
	return r.measured(append(r.design.leadingMetrics(), metricNames(sim.Metrics())...))
}

// columns lists the metrics of a table of points or runs: the chosen ones, or else the main ones.
func (r *Report) columns() []sim.Metric {
	if r.design.scenario.metrics != nil {
		return r.design.scenario.metrics
	}
	names := r.design.leadingMetrics()
	if r.hasMetric("coverage") {
		names = append(names, "coverage", "changed_delivered", "changed_held", "traffic", "t_avg", "t_urgent",
			"t_ordinary", "t_last", "variance_factor", "relative_error")
	} else if r.design.allLearn() {
		names = append(names, "messages")
	} else {
		names = append(names, "end_time", "variance_factor", "relative_error")
		if r.design.anyPoint(func(p designPoint) bool { return !p.onlyRunsMembership() }) {
			names = append(names, "messages")
		}
	}
	return r.measured(append(names, "between_messages", "between_bytes", r.design.scenario.Metric))
}

// measured returns those of the named metrics that a run has, each once.
func (r *Report) measured(names []string) (metrics []sim.Metric) {
	for i, name := range names {
		if r.hasMetric(name) && slices.Index(names, name) == i {
			metrics = append(metrics, metricNamed(name))
		}
	}
	return metrics
}

// plottedMetric returns the metric on the y axis of a sweep: the chosen one, or else the first that answers
// the question and has something to show.
func (r *Report) plottedMetric() sim.Metric {
	d := r.design
	if d.figure.metric.Name != "" {
		return d.figure.metric
	}
	names := liarMetrics()
	allHaveMembership := !d.anyPoint(func(p designPoint) bool { return !p.hasMembership() })
	if allHaveMembership && d.anyPoint(designPoint.detectsCrashes) {
		// A node that keeps links open notices a crash at once, so detect_dead is 0.
		names = append(names, "detect_dead", "detect_last", "detect_first")
	}
	if d.studiesMembership() {
		names = append(names, d.falseRate(), "false_suspicions", "member_load")
	}
	for _, m := range r.measured(names) {
		if r.anyStat(m.Name, func(s *Stat) bool { return s.Max > 0 }) {
			return m
		}
	}
	return metricNamed(r.mainMetricOfWork())
}

// mainMetricOfWork names the metric that sums up the learning, the aggregation, the writes or the messages of a sweep.
func (r *Report) mainMetricOfWork() string {
	d := r.design
	_, byFault := d.scenario.faultAxisNamed(d.figure.x)
	isIncomplete := func(s *Stat) bool { return s.Min < 1 }
	switch {
	case d.anyPoint(designPoint.learns):
		return "test_error"
	case d.anyPoint(designPoint.aggregates):
		return "end_time" // all protocols have it
	case r.hasMetric("agreement") && (!r.hasMetric("t_agree") || byFault && r.anyStat("agreement", isIncomplete)):
		return "agreement"
	case d.anyPoint(designPoint.writes):
		return "t_agree"
	case r.anyStat("changed_delivered", func(s *Stat) bool { return s.Max > 0 }):
		return "changed_delivered"
	case (byFault || d.figure.x == "subscribers") && r.anyStat("coverage", isIncomplete):
		return "coverage" // t_last would fall as fewer nodes are reached
	case r.hasMetric("t_urgent"):
		return "t_urgent"
	case d.anyPoint(designPoint.publishes):
		return "t_last"
	case r.hasMetric("false_positive_rate"):
		return d.falseRate()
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
	for i, axis := range r.design.swept {
		parts[i] = axis.Name + " " + parts[i]
	}
	return strings.Join(parts, ", ")
}
