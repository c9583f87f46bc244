package form

import (
	"net/url"
	"time"

	"gossip/internal/experiment"
	"gossip/internal/problem"
	"gossip/internal/realrun"
	"gossip/topology"
)

// The limits of what the controls offer. Settings in a URL may exceed them.
const (
	maxEdges     = 100_000 // the page draws no more
	maxRunTime   = 5 * time.Second
	maxProcesses = 100
)

// check returns why the page cannot show the runs of some settings, or nil.
func check(settings url.Values) error {
	var synchronous []bool
	for _, side := range Sides(settings) {
		design, err := Design(side)
		if err != nil {
			return err
		}
		setup := design.Points[0].Setup
		if !setup.Protocol.Info().SpreadsMessages() ||
			setup.Load.Count == 0 && len(setup.Writes) == 0 && (!setup.Protocol.HasMembership() || UsesProcesses(side)) {
			return problem.Usagef("the web UI shows how messages spread, but this run has no messages")
		}
		if UsesProcesses(side) {
			if err := realrun.Prepare(design, false, realrun.NodeOptions{}); err != nil {
				return err
			}
		}
		synchronous = append(synchronous, setup.Rounds.Synchronous)
	}
	if synchronous[0] != synchronous[len(synchronous)-1] {
		return problem.Usagef("a run in rounds cannot be compared with a run in milliseconds")
	}
	return nil
}

// isAffordable reports whether the runs of some settings are possible, and small enough to be offered.
func isAffordable(settings url.Values) bool {
	for _, side := range Sides(settings) {
		design, err := Design(side)
		if err != nil {
			return false
		}
		setup := design.Points[0].Setup
		if UsesProcesses(side) && setup.Topology.N > maxProcesses {
			return false
		}
		if setup.Topology.Kind != topology.File && (hasTooManyEdges(setup) || design.RunTime() > maxRunTime) {
			return false
		}
	}
	return true
}

func hasTooManyEdges(setup *experiment.Setup) bool {
	if setup.Protocol.Membership().FullView {
		return false // its nodes do not use the graph
	}
	edges, err := topology.EstimateEdges(setup.Topology)
	return err != nil || edges > maxEdges
}

// setupOf returns the first run of some settings, or nil if it is invalid.
func setupOf(settings url.Values) *experiment.Setup {
	design, err := Design(leftOnly(settings))
	if err != nil {
		return nil
	}
	return design.Points[0].Setup
}
