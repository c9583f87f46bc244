package report

import (
	"maps"
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// isCutShort reports whether the time limit ended some run of a point before the metric had its final value. The mean
// then shows the limit rather than the protocol. It is false if the runs are meant to last until the limit.
func (r *Report) isCutShort(p Summary, metric string) bool {
	m := scenario.MetricNamed(metric)
	if p.Ends[trace.Expired] == 0 || hasFixedLength(p) || !p.CanHave(m) {
		return false
	}
	return slices.ContainsFunc(p.Runs, func(run experiment.Run) bool {
		return run.End == trace.Expired && !isFinalAtLimit(p, run, m)
	})
}

// hasFixedLength reports whether the runs of a point wait for no result, so that the time limit is their regular end.
func hasFixedLength(p Summary) bool {
	switch {
	case p.Learns():
		return true
	case p.Aggregates():
		return false
	case p.HasMembership() && p.Setup.Until > 0:
		return true
	}
	return !p.Publishes() && !p.Writes()
}

// isFinalAtLimit reports whether a metric is a result, although the time limit has ended the run.
func isFinalAtLimit(p Summary, run experiment.Run, m measure.Metric) bool {
	isDeadline := p.Setup.Until > 0
	isCovered := isOfAllMessages(run, "t_100")

	switch m.Final {
	case measure.WhenQuiet: // only a pending fault has kept the run going
		return isCovered && slices.Contains(slices.Collect(maps.Values(run.IdleFaults)), fault.AfterEnd)
	case measure.WhenCovered:
		return isCovered
	case measure.WhenAgreed:
		return has(run, "t_agree")
	case measure.WhenSet:
		return isOfAllMessages(run, m.Name)
	case measure.AtDeadline:
		return isDeadline
	case measure.AtDeadlineOrCovered:
		return isDeadline || isCovered
	case measure.AtDeadlineOrLies:
		return isDeadline || slices.ContainsFunc(p.Setup.Faults, fault.Fault.IsByzantine)
	}
	return m.Final == measure.AlwaysFinal
}

// isTooShortForMembership reports whether some run has observed its membership only while a message spread.
func (s *Summary) isTooShortForMembership() bool {
	const minPeriods = 30 // a suspicion can take about this long to become a death

	setup := s.Setup
	hasIdleNote := s.OnlyRunsMembership() && len(setup.Faults) == 0
	if setup.Until > 0 || setup.ObservesMembership || hasIdleNote || len(s.Runs) == 0 {
		return false
	}

	// A run waits for the consequences of an outage, and of a fault that ends. Endless loss or delay has no last one.
	timeline := s.timelineOf(s.Runs[0])
	_, doFaultsEnd := timeline.LastEnd()
	if (doFaultsEnd || timeline.HasEffect(fault.CausesOutage)) && !s.StaysImpaired() {
		return false
	}

	if length := s.Metrics["end_time"]; length != nil {
		return length.Min < s.inUnits(minPeriods*setup.Protocol.Period())
	}
	return true // a real run does not measure its length
}
