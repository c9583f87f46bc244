package scenario

import (
	"slices"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
)

// This file says which rows of --per real processes can give. Package realrun measures them.

const simulateHint = "use gossip simulate, which takes the same flags"

func (w *Sweep) isReal() bool { return w.Scenario.Command == settings.Run }

// minTick returns the value of measure.Request.MinTick for a request to the runs of a point.
func (w *Sweep) minTick(p Point, q measure.Request) time.Duration {
	isPolled := w.isReal() && slices.ContainsFunc(q.RowMetrics(measure.PerTime), measure.Metric.IsPolled)
	if !isPolled || p.Learns() { // the results of learning have the test error of single cycles
		return 0
	}

	const timePerHundredNodes = 100 * time.Millisecond
	hundreds := (p.Setup.Nodes + 99) / 100
	return time.Duration(hundreds) * timePerHundredNodes
}

// checkRealRows refuses a metric for which real processes cannot give the rows of --per.
func (w *Sweep) checkRealRows(metrics []measure.Metric) error {
	if len(metrics) == 0 && w.Scenario.HasRows() { // no default column is left, so say why the usual ones are missing
		metrics = []measure.Metric{MetricNamed("coverage"), MetricNamed("messages")}
	}

	for _, m := range metrics {
		if reason := w.whyNotReal(m, w.Scenario.Per); reason != "" {
			return problem.Usagef("--per %s: gossip run cannot measure %s, because %s", w.Scenario.Per, m.Name, reason).
				WithHint(simulateHint)
		}
	}
	return nil
}

// whyNotReal returns the reason why real processes cannot give the rows of a metric at some point of the sweep. It
// returns "" if they can, and for a simulation. Without rows it also returns "", because a note explains such a gap.
func (w *Sweep) whyNotReal(m measure.Metric, per measure.Per) string {
	if !w.isReal() || per == "" {
		return ""
	}

	for _, p := range w.Points {
		if !p.CanHave(m) {
			continue
		}
		if reason := p.whyNotReal(m, per); reason != "" {
			return reason
		}
	}
	return ""
}

// whyNotReal is Sweep.whyNotReal for one point.
func (p Point) whyNotReal(m measure.Metric, per measure.Per) string {
	isCount := m.Real == measure.FromCounters
	isCoverage := m.Real == measure.FromDeliveries

	switch {
	case m.IsSimulatedOnly():
		return "real nodes do not record it"
	case per == measure.PerRun:
		return ""
	case per == measure.PerMessage && isCount:
		return "a real node counts the packets that it sends only for all messages together"
	case isCount && (per == measure.PerTime || p.Learns()) && p.hasChange(silencesNodes):
		return "a real node that is down or paused cannot report its packets"
	case per == measure.PerTime && isCoverage && p.hasChange(erasesDeliveries):
		return "a real node that crashes or restarts during the run does not record when it loses its messages"
	case per == measure.PerTime && m.Real == measure.AtEnd:
		return "it is computed from real nodes only at the end of a run"
	}
	return ""
}

// hasChange reports whether the faults of the point make a wanted change. It tries one seed, so isWanted must not
// depend on which nodes are drawn.
func (p Point) hasChange(isWanted func(fault.Change) bool) bool {
	line, _ := p.Setup.Faults.Timeline(p.Setup.Nodes, 0) // the plan has been validated
	return slices.ContainsFunc(line, isWanted)
}

func silencesNodes(c fault.Change) bool { return c.Kind.HasEffect(fault.SilencesNodes) }

// erasesDeliveries reports whether the nodes that are live at the end differ from the live nodes at an earlier time.
func erasesDeliveries(c fault.Change) bool {
	return (c.Kind.HasEffect(fault.StopsNodes) && c.At > 0) || c.Kind.HasEffect(fault.StartsNodes)
}
