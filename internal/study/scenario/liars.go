package scenario

import (
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
)

// checkLieHasEffect refuses a lie that has no effect on a protocol and its membership.
func checkLieHasEffect(plan fault.Plan, protocol *gossip.Protocol) error {
	if !plan.Has(fault.Lie) {
		return nil
	}
	return catalog.CheckLie(protocol.Info(), protocol.Membership(), plan.HasValue())
}

// checkLies refuses a sweep in which some point lacks honest nodes, or in which a lie is without effect at every point.
// If the lie is without effect at only some points, it adds a note for these.
func (w *Sweep) checkLies() error {
	var refusals []error
	for _, p := range w.Points {
		if p.lacksHonestNodes() {
			return problem.Usagef("the faults make every node Byzantine, but metrics count only honest nodes").
				WithHint("select fewer nodes")
		}
		if err := checkLieHasEffect(p.Setup.Faults, p.Setup.Protocol); err != nil {
			refusals = append(refusals, err)
		}
	}

	if len(refusals) == len(w.Points) {
		return refusals[0]
	}
	for _, err := range refusals {
		w.addNote(err.Error())
	}
	return nil
}

// lacksHonestNodes reports whether the faults make every node Byzantine in a run that has liars or computes a median.
// That cannot happen in a run with messages or writes, because the faults spare their origins.
func (p Point) lacksHonestNodes() bool {
	s := p.Setup
	hasOrigins := p.Publishes() || p.Writes()
	needsHonestNodes := s.Faults.Has(fault.Lie) || s.Protocol.Info().Statistic == gossip.Median
	if hasOrigins || !needsHonestNodes {
		return false
	}

	byzantine, _ := s.Faults.Byzantine(s.Topology.N, 0) // the faults are valid
	return len(byzantine) == s.Topology.N
}

// noteLiars adds notes on the value that liars claim and on when the runs end, unless the user has chosen these.
func (w *Sweep) noteLiars(p Point) {
	s := p.Setup
	if p.Aggregates() && s.Faults.Has(fault.Lie) && !s.Faults.HasValue() {
		w.addNote("the liars report their own inputs; 'lie NODES with 1e6' gives them an extreme value")
	}

	if s.Until > 0 || w.isComparison() { // the remaining notes are about the length of the runs
		return
	}

	hasCorruptMedian := s.Protocol.Info().Statistic == gossip.Median && s.Faults.Has(fault.Corrupt)
	switch {
	case p.Aggregates() && (s.Faults.HasEndlessLie() || hasCorruptMedian):
		w.addNote(fmt.Sprintf("estimates may never settle, so runs end at most %d cycles after the last fault; "+
			"--until sets their length", runspec.LiarRounds))
	case s.Faults.Has(fault.Lie) && s.Protocol.Membership().CanLie():
		w.addNote("liars need many cycles to enter the views; set the length of the runs with --until")
	}
}
