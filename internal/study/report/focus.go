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
			return detectsFailures(p) &&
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
	if d.AnyPoint(func(p scenario.Point) bool { return p.HasMembership() && !detectsFailures(p) }) {
		return "false_positive_rate"
	}
	return "false_alarm_rate"
}

// leadingMetrics names the metrics that come before those of messages, most important first.
func (r *Report) leadingMetrics() []string {
	names := append(liarMetrics(), r.membershipMetrics()...)
	names = append(names, "agreement", "t_agree", "test_error_10", "test_error", "test_error_max")
	if !r.design.AnyPoint(func(p scenario.Point) bool { return !p.Aggregates() }) {
		names = append(names, "end_time", "variance_factor", "relative_error", "rank_error")
	}
	return names
}

// membershipMetrics names what a membership achieves and costs, if that is part of the question.
func (r *Report) membershipMetrics() []string {
	d := r.design
	if !studiesDetection(d) {
		return nil
	}
	cost := "member_bandwidth"
	if len(d.Scenario.FaultTexts()) > 0 && r.hasMetric("member_idle_bandwidth") {
		cost = "member_idle_bandwidth" // it does not depend on the length of the run
	}
	switch {
	case !d.AnyPoint(detectsFailures) && studiesMembership(d):
		return []string{"detect_last", "components", "dead_links", "in_degree", "clustering", cost}
	case !d.AnyPoint(detectsFailures):
		return []string{"detect_last", "components"}
	case d.AnyPoint(scenario.Point.DetectsCrashes) && !d.AnyPoint(impairsLiveNodes):
		return []string{"detect_first", "detect_dead", "detect_last", "false_positives", falseRate(d), cost}
	case len(d.Scenario.FaultTexts()) > 0:
		return []string{"detect_last", "false_alarms", "false_positives", falseRate(d), "false_suspicions", cost}
	case studiesMembership(d):
		return []string{"false_positives", falseRate(d), "false_suspicions", cost}
	}
	return []string{"false_positives", cost}
}

func impairsLiveNodes(p scenario.Point) bool {
	return slices.ContainsFunc([]fault.ChangeKind{fault.Cut, fault.Lag, fault.Pause}, p.Setup.Faults.Has)
}

// detectsFailures reports whether the membership is a failure detector for all members, and not a partial view.
func detectsFailures(p scenario.Point) bool { return p.Setup.Protocol.Membership().FullView }

// messageMetrics names how far and how fast the messages spread, and what that costs. A test of a failure detector
// has a message by default, which is of no interest unless the user has said something about it.
func (r *Report) messageMetrics() []string {
	d, s := r.design, r.design.Scenario
	isTyped := func(name string) bool { return s.IsGiven(name) && !s.Preset.HasSet(name) }
	setsProtocol := func(set scenario.Setting) bool { return set.Owner == "protocol" && s.Params.Has(set.Name) }
	testsDetector := !d.AnyPoint(func(p scenario.Point) bool { return !detectsFailures(p) }) &&
		(d.AnyPoint(scenario.Point.DetectsCrashes) || studiesMembership(d))
	if testsDetector && !slices.ContainsFunc([]string{"protocol", "messages", "size", "from"}, isTyped) &&
		!slices.ContainsFunc(d.Points[0].Settings, setsProtocol) {
		return nil
	}
	names := []string{"coverage", "changed_delivered", "changed_held", "traffic", "t_avg", "t_urgent", "t_ordinary",
		"t_last", "variance_factor", "relative_error"}
	if isTyped("size") || isTyped("compress") {
		names = append(names, "payload_bytes")
	}
	return names
}

// rows lists the metrics of a single point. It has room for more than the columns of a sweep: the packets of all
// kinds, the hops, and the metrics that a user's protocol declares.
func (r *Report) rows() []sim.Metric {
	const handful = 6
	if r.design.Scenario.Metrics != nil {
		return r.design.Scenario.Metrics
	}
	names := scenario.MetricNames(r.columns())
	if slices.Contains(names, "coverage") && len(names) < handful {
		names = append(names, "mean_hop", "messages")
	}
	info := r.Points[0].Setup.Protocol.Info()
	for _, m := range sim.Metrics() {
		if info.IsAdded && m.IsAmong(info.Metrics) {
			names = append(names, m.Name)
		}
	}
	return r.measured(names)
}

// columns lists the metrics of a table of points or runs: the chosen ones, or else the main ones.
func (r *Report) columns() []sim.Metric {
	if r.design.Scenario.Metrics != nil {
		return r.design.Scenario.Metrics
	}
	names := r.leadingMetrics()
	if r.design.Scenario.ShowsAll {
		return r.measured(append(names, scenario.MetricNames(sim.Metrics())...))
	}
	if r.hasMetric("coverage") {
		names = append(names, r.messageMetrics()...)
	} else if r.design.AllLearn() {
		names = append(names, "messages")
	} else if r.design.AnyPoint(func(p scenario.Point) bool { return !p.OnlyRunsMembership() }) {
		names = append(names, "end_time", "variance_factor", "relative_error", "messages")
	}
	if !studiesDetection(r.design) && r.design.AnyPoint(detectsFailures) {
		names = append(names, "false_positives", "member_bandwidth")
	}
	if slices.Contains(names, "coverage") || !studiesDetection(r.design) {
		names = append(names, "between_messages", "between_bytes")
	}
	return r.measured(append(names, r.design.Scenario.Metric))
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
		parts[i] = r.nameOf(axis.Name) + " " + parts[i]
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
