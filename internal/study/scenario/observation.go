package scenario

import (
	"slices"

	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
)

// This file decides which runs go on to observe their membership; see runspec.Config.ObservesMembership.

// setObservation makes the runs observe their membership if the results need that.
func (w *Sweep) setObservation() {
	for _, p := range w.Points {
		p.Setup.ObservesMembership = p.canBeObserved() && w.needsObservation(p)
	}
}

// canBeObserved reports whether the runs have a membership, and may end before its mistakes have shown. A run waits
// for the consequences of its faults anyway, unless these have no last one.
func (p Point) canBeObserved() bool {
	waitsForFaults := len(p.Setup.Faults) > 0 && !p.StaysImpaired()
	return p.HasMembership() && p.spreads() && !waitsForFaults
}

// needsObservation reports whether the results of a point show a metric that needs observation, and are worth its time.
// The answer must not depend on the other points.
func (w *Sweep) needsObservation(p Point) bool {
	s := w.Scenario
	isNamed := w.namesObservation()
	if w.isReal() { // real nodes report no costs, and their observation takes minutes
		isOnlySubject := p.OnlyRunsMembership() && s.Metrics == nil
		return p.Setup.Protocol.Membership().FullView && (isNamed || isOnlySubject)
	}

	switch {
	case isNamed, s.ShowsAll, p.isOnlyObserved():
		return true
	case s.Metrics != nil:
		return false
	case s.HasRows() && !p.OnlyRunsMembership():
		return p.StaysImpaired() && slices.ContainsFunc(w.RowMetrics, measure.Metric.NeedsObservation)
	}
	return p.IsObservedByDefault()
}

// isOnlyObserved reports whether the observation is the whole run; see runspec.Config.ObservesAfterEnd.
func (p Point) isOnlyObserved() bool {
	line, _ := p.Setup.Faults.Timeline(p.Setup.Topology.N, 0) // the plan has been validated
	return p.OnlyRunsMembership() && line.OnlyDegradesLinks()
}

// namesObservation reports whether a flag names a metric that needs observation.
func (w *Sweep) namesObservation() bool {
	return slices.ContainsFunc(w.namedMetrics(), measure.Metric.NeedsObservation)
}

// ShowsObservation reports whether the results can have a metric that needs observation.
func (w *Sweep) ShowsObservation() bool { return w.Scenario.Metrics == nil || w.namesObservation() }

// IsObservedByDefault reports whether simulated runs observe their membership if no flag chooses the results. They do
// if it is their only work, and if a failure detector faces links that stay impaired.
func (p Point) IsObservedByDefault() bool {
	mayMakeMistakes := p.Setup.Protocol.Membership().FullView && p.StaysImpaired()
	return p.canBeObserved() && (p.OnlyRunsMembership() || mayMakeMistakes)
}

// StaysImpaired reports whether some links of the point lose or delay packets until the end of a run.
func (p Point) StaysImpaired() bool {
	degradesLinks := func(c fault.Change) bool { return c.Kind.HasEffect(fault.DegradesLinks) }
	line, _ := p.Setup.Faults.Timeline(p.Setup.Topology.N, 0) // the plan has been validated
	return p.Setup.Links.LosesPackets() || len(line.Active(degradesLinks)) > 0
}
