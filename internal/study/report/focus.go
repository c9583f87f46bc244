package report

import (
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// This file chooses the default metrics. It infers from the settings what the user is studying, and shows the metrics
// for that.

// allPoints reports whether a condition holds for every point.
func allPoints(d *experiment.Design, holds func(scenario.Point) bool) bool {
	return !d.AnyPoint(func(p scenario.Point) bool { return !holds(p) })
}

// studiesMembership reports whether the experiment is about the membership, even without a crash. It is if nothing but
// the membership runs, or if a parameter of a failure detector is swept. A swept parameter of a partial view does not
// count, because it shapes how messages spread.
func studiesMembership(d *experiment.Design) bool {
	isSweptParam := func(s scenario.Setting) bool { return s.Owner == "membership" && d.Sweeps(s.Name) }
	sweepsDetector := func(p scenario.Point) bool {
		return detectsFailures(p) && slices.ContainsFunc(p.Settings, isSweptParam)
	}
	return allPoints(d, scenario.Point.OnlyRunsMembership) || d.AnyPoint(sweepsDetector)
}

// studiesDetection reports whether the quality and the cost of failure detection are among the subjects of the
// experiment. They are if there is a crash to detect, if studiesMembership holds, or if a preset chose the membership.
func studiesDetection(d *experiment.Design) bool {
	return d.AnyPoint(scenario.Point.DetectsCrashes) || studiesMembership(d) ||
		d.Scenario.Preset.HasSet("membership")
}

// leadingMetrics names the metrics that come before the metrics of messages, most important first. The caller drops
// those that do not apply to the runs.
func (r *Report) leadingMetrics() []string {
	names := append(liarMetrics(), r.membershipMetrics()...)
	names = append(names, "agreement", "t_agree", "test_error_10", "test_error", "test_error_max")
	if allPoints(r.design, scenario.Point.Aggregates) {
		names = append(names, "end_time", "variance_factor", "relative_error", "rank_error")
		if r.hasMetric("true_value") { // the shards of earlier releases lack it
			names = append(names, "estimate", "true_value")
		}
	}
	if slices.ContainsFunc(r.Points, func(p Summary) bool { return p.hasMassError() }) {
		names = append(names, "mass_error")
	}
	return names
}

// membershipMetrics names the metrics for what a membership achieves and costs, if the experiment studies detection.
func (r *Report) membershipMetrics() []string {
	d := r.design
	if !studiesDetection(d) {
		return nil
	}

	cost := "member_bandwidth"
	if len(d.Scenario.FaultTexts()) > 0 && r.hasMetric("member_idle_bandwidth") {
		cost = "member_idle_bandwidth" // this metric does not depend on the length of the run
	}

	hasOnlyPartialViews := !d.AnyPoint(detectsFailures)
	switch {
	case hasOnlyPartialViews && studiesMembership(d):
		return []string{"detect_last", "components", "dead_links", "in_degree", "clustering", cost}
	case hasOnlyPartialViews:
		return []string{"detect_last", "components"}
	case r.studiesIncident():
		return r.fittingIncidentMetrics()
	case hasCrashesOnly(d):
		return []string{"detect_first", "detect_dead", "detect_last", "false_positives", "false_positive_rate", cost}
	case len(d.Scenario.FaultTexts()) > 0: // some membership has a partial view, or the parts are of an earlier release
		return []string{
			"detect_last", "false_alarms", "false_positives", "false_positive_rate", "false_suspicions", cost,
		}
	case studiesMembership(d):
		return []string{"false_positives", "false_positive_rate", "false_suspicions", cost}
	}
	return []string{"false_positives", cost} // a preset chose the membership, and there are no faults
}

// studiesIncident reports whether the experiment is about what faults do to a pool, beyond the detection of crashes.
func (r *Report) studiesIncident() bool {
	d := r.design
	studiesPool := studiesDetection(d) && allPoints(d, detectsFailures) && r.hasMetric("pool_deaths")
	return studiesPool && len(d.Scenario.FaultTexts()) > 0 && !hasCrashesOnly(d)
}

// fittingIncidentMetrics names the metrics of incidents that fit the faults, and the detection time of any crashes.
func (r *Report) fittingIncidentMetrics() []string {
	canRecover := func(p Summary) bool {
		if len(p.Runs) == 0 {
			return false
		}
		_, doFaultsEnd := p.timelineOf(p.Runs[0]).LastEnd()
		return doFaultsEnd
	}

	names := append([]string{"detect_last"}, measure.Incidents.Names()...)
	if !slices.ContainsFunc(r.Points, canRecover) {
		return slices.DeleteFunc(names, func(name string) bool { return name == "t_recover" })
	}
	return names
}

// hasCrashesOnly reports whether nodes crash, and no fault can make a live node look dead.
func hasCrashesOnly(d *experiment.Design) bool {
	return d.AnyPoint(scenario.Point.DetectsCrashes) && !d.AnyPoint(impairsLiveNodes)
}

// impairsLiveNodes reports whether a fault of the point can make a live node look dead. A restart can, too.
func impairsLiveNodes(p scenario.Point) bool {
	timeline, _ := p.Setup.Faults.Timeline(p.Setup.Topology.N, 0) // the plan has been checked
	hasRestart := slices.ContainsFunc(timeline, func(c fault.Change) bool { return c.Kind == fault.Up })
	return hasRestart || timeline.HasEffect(fault.SuspendsNodes|fault.BlocksLinks|fault.DegradesLinks)
}

// detectsFailures reports whether the membership is a failure detector for all members, and not a partial view.
func detectsFailures(p scenario.Point) bool { return p.Setup.Protocol.Membership().FullView }

// messageMetrics names the metrics for how far and how fast the messages spread, and at what cost. If the user has
// given no setting about messages, it omits them for a test of a failure detector, and for a system that has no
// messages. Such runs have a message only because that is the default.
func (r *Report) messageMetrics() []string {
	d := r.design
	s := d.Scenario
	isTyped := func(name string) bool { return s.IsGiven(name) && !s.Preset.HasSet(name) }
	isProtocolParam := func(set scenario.Setting) bool { return set.Owner == "protocol" && s.IsGivenParam(set.Name) }
	asksAboutMessages := slices.ContainsFunc([]string{"protocol", "messages", "size", "from"}, isTyped) ||
		slices.ContainsFunc(d.Points[0].Settings, isProtocolParam)

	if hasForeignProtocol(d) && !asksAboutMessages {
		return nil
	}

	impairsPool := r.studiesIncident() && d.AnyPoint(impairsLiveNodes)
	testsDetector := allPoints(d, detectsFailures) &&
		(d.AnyPoint(scenario.Point.DetectsCrashes) || studiesMembership(d) || impairsPool)
	if testsDetector && !asksAboutMessages {
		if r.tunesTraffic() {
			return []string{"traffic"}
		}
		return nil
	}

	names := []string{r.reachMetric(), "coverage", "changed_delivered", "changed_held", "traffic"}
	if d.AnyPoint(sendsBatches) {
		names = append(names, "batches")
	}
	names = append(names, "t_avg", "t_urgent", "t_ordinary", "t_last", "variance_factor", "relative_error")
	if isTyped("size") || isTyped("compress") {
		names = append(names, "payload_bytes")
	}
	return names
}

// hasForeignProtocol reports whether a preset has chosen the membership, but nobody has chosen the protocol. Messages
// then spread with the default protocol, which the preset's system does not have.
func hasForeignProtocol(d *experiment.Design) bool {
	s := d.Scenario
	return s.Preset.HasSet("membership") && !s.IsGiven("protocol")
}

// sendsBatches reports whether the nodes collect their packets, which only the metric batches shows the benefit of.
func sendsBatches(p scenario.Point) bool { return p.Setup.Protocol.Linger() > 0 }

// tunesTraffic reports whether a sweep without faults changes the cost of a message notably. A parameter of a failure
// detector does so if the protocol follows it, as serf follows the retransmission multiplier.
func (r *Report) tunesTraffic() bool {
	const notableRatio = 1.2
	var means []float64
	for _, p := range r.Points {
		if traffic := p.Metrics["traffic"]; traffic != nil && len(p.Setup.Faults) == 0 {
			means = append(means, traffic.Mean)
		}
	}
	return len(means) > 0 && slices.Max(means) > notableRatio*slices.Min(means)
}

// reachMetric names the default metric for how many nodes the messages reach.
func (r *Report) reachMetric() string {
	if r.reach == "" {
		r.reach = "coverage"
		isMeasured := r.hasMetric("delivery_ratio") // the shards of earlier releases lack it
		if isMeasured && r.design.AnyPoint(scenario.Point.NeedsDeliveryRatio) {
			r.reach = "delivery_ratio"
		}
	}
	return r.reach
}

// plottedMetric returns the metric on the y axis of a sweep. That is the figure's metric if it has one. Otherwise it is
// the first metric of an observer, or the first metric about liars or the membership that is above 0 in some run, or
// else the result of mainMetricOfWork.
func (r *Report) plottedMetric(f Figure) measure.Metric {
	d := r.design
	if f.metric.Name != "" {
		return f.metric
	}
	if observed := d.DefaultObserved(); len(observed) > 0 {
		return observed[0]
	}

	names := liarMetrics()
	if allPoints(d, scenario.Point.HasMembership) && d.AnyPoint(scenario.Point.DetectsCrashes) {
		// detect_dead is 0 if nodes keep their links open, because they notice a crash at once. The other two metrics
		// are for that case.
		names = append(names, "detect_dead", "detect_last", "detect_first")
	}
	isOnlyAboutIncident := r.studiesIncident() && (studiesMembership(d) || r.messageMetrics() == nil)
	if isOnlyAboutIncident {
		names = append(names, "pool_deaths", "private_deaths", "failed_probes")
	} else if studiesMembership(d) {
		names = append(names, detectorMetrics()...)
	}

	for _, name := range names {
		if r.anyStat(name, func(s *Stat) bool { return s.Max > 0 }) {
			return scenario.MetricNamed(name)
		}
	}
	if isOnlyAboutIncident {
		return scenario.MetricNamed("pool_deaths")
	}
	return scenario.MetricNamed(r.mainMetricOfWork(f))
}

// mainMetricOfWork names the main metric for the work of a sweep: learning, aggregation, writes or messages.
func (r *Report) mainMetricOfWork(f Figure) string {
	d := r.design
	_, isFaultOnX := d.Scenario.FaultAxisNamed(f.x)
	isIncomplete := func(s *Stat) bool { return s.Min < 1 }
	faultPreventsAgreement := isFaultOnX && r.anyStat("agreement", isIncomplete)

	switch {
	case d.AnyPoint(scenario.Point.Learns):
		return "test_error"
	case slices.ContainsFunc(r.Points, func(p Summary) bool { return p.isBiasedByMass() }):
		return "relative_error" // end_time would hide that the estimates are wrong
	case d.AnyPoint(scenario.Point.Aggregates):
		return "end_time" // all aggregation protocols have this metric
	case r.hasMetric("agreement") && (!r.hasMetric("t_agree") || faultPreventsAgreement):
		return "agreement"
	case d.AnyPoint(scenario.Point.Writes):
		return "t_agree"
	case r.anyStat("changed_delivered", func(s *Stat) bool { return s.Max > 0 }):
		return "changed_delivered"
	case (isFaultOnX || f.x == "subscribers") && r.anyStat("coverage", isIncomplete):
		return "coverage" // t_last would fall as fewer nodes are reached
	case r.hasMetric("t_urgent"):
		return "t_urgent"
	case d.AnyPoint(scenario.Point.Publishes):
		return "t_last"
	case r.hasMetric("false_positive_rate"):
		return "false_positive_rate"
	}
	return "messages"
}

// anyStat reports whether a condition holds for a metric at some point.
func (r *Report) anyStat(metric string, holds func(*Stat) bool) bool {
	return slices.ContainsFunc(r.Points, func(p Summary) bool {
		return p.Metrics[metric] != nil && holds(p.Metrics[metric])
	})
}

// liarMetrics names the metrics that show what liars achieve.
func liarMetrics() []string {
	isAboutOthers := func(m measure.Metric) bool { return !m.HasNeed(settings.Liars) }
	return scenario.MetricNames(slices.DeleteFunc(measure.Metrics(), isAboutOthers))
}

// countedNodes names the nodes that the metrics count, or returns "" if they count all.
func countedNodes(d *experiment.Design) string {
	hasTopic := d.AnyPoint(func(p scenario.Point) bool { return p.Publishes() && p.Setup.Load.Subscribers > 0 })
	hasByzantine := slices.ContainsFunc(d.Points[0].Setup.Faults, fault.Fault.IsByzantine)
	switch {
	case hasByzantine && hasTopic:
		return "honest subscribers"
	case hasByzantine:
		return "honest nodes"
	case hasTopic:
		return "subscribers"
	}
	return ""
}
