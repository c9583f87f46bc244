package experiment

import (
	"fmt"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
)

// CheckLies refuses a lie that has no effect on a protocol and its membership.
func CheckLies(plan fault.Plan, protocol *gossip.Protocol) error {
	if !plan.Has(fault.Lie) {
		return nil
	}
	return catalog.CheckLie(protocol.Info(), protocol.Membership(), plan.HasValue())
}

// checkLies refuses a lie that has no effect at any point, and notes the points at which it has none.
func (d *Design) checkLies() error {
	var refusals []error
	for _, p := range d.Points {
		if p.lacksHonestNodes() {
			return problem.Usagef("the faults make every node Byzantine, but metrics count only honest nodes").
				WithHint("select fewer nodes")
		}
		if err := CheckLies(p.Setup.Faults, p.Setup.Protocol); err != nil {
			refusals = append(refusals, err)
		}
	}
	if len(refusals) == len(d.Points) {
		return refusals[0]
	}
	for _, err := range refusals {
		d.addNote(err.Error())
	}
	return nil
}

// lacksHonestNodes reports whether the faults draw all nodes of a run with liars or a median. Without an origin,
// they spare none.
func (p designPoint) lacksHonestNodes() bool {
	s := p.Setup
	if p.publishes() || p.writes() || !s.Faults.Has(fault.Lie) && s.Protocol.Info().Statistic != gossip.Median {
		return false
	}
	byzantine, _ := s.Faults.Byzantine(s.Topology.N, 0) // the faults are valid
	return len(byzantine) == s.Topology.N
}

// noteLiars says what liars claim, and when the runs end, unless the user has chosen that.
func (d *Design) noteLiars(p designPoint) {
	s := p.Setup
	if p.aggregates() && s.Faults.Has(fault.Lie) && !s.Faults.HasValue() {
		d.addNote("the liars report their own inputs; 'lie NODES with 1e6' gives them an extreme value")
	}
	switch {
	case s.Until > 0:
	case p.aggregates() && (s.Faults.HasEndlessLie() || s.Protocol.Info().Statistic == gossip.Median &&
		s.Faults.Has(fault.Corrupt)):
		d.addNote(fmt.Sprintf("estimates may never settle, so runs end at most %d cycles after the last fault; "+
			"--until sets their length", sim.LiarRounds))
	case s.Faults.Has(fault.Lie) && s.Protocol.Membership().CanLie():
		d.addNote("liars need many cycles to enter the views; set the length of the runs with --until")
	}
}

func (p *designPoint) lacksLiarsFor(m sim.Metric) bool {
	return m.NeedsLiars() && !p.Setup.Faults.Has(fault.Lie)
}

// liarMetrics names the metrics that show what liars achieve.
func liarMetrics() []string {
	return metricNames(slices.DeleteFunc(sim.Metrics(), func(m sim.Metric) bool { return !m.NeedsLiars() }))
}
