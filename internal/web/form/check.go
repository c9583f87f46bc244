package form

import (
	"net/url"
	"runtime"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// MaxEdges is the most edges that the page draws. More would only be a gray disc.
const MaxEdges = 100_000

// The limits of what the controls offer. Settings in a URL may exceed them.
const (
	maxRunTime   = 5 * time.Second
	maxProcesses = 100
)

// hasProcesses is false in the static site, where a browser runs this code.
const hasProcesses = runtime.GOOS != "js"

// Check returns why the page cannot show the runs of some settings, or nil.
func Check(settings url.Values) error {
	_, err := designsOf(settings)
	return err
}

// designsOf returns the design of each run, if the page can show them together.
func designsOf(settings url.Values) (designs []*experiment.Design, _ error) {
	for _, side := range Sides(settings) {
		design, err := Design(side)
		if err != nil {
			return nil, err
		}
		setup := design.Points[0].Setup
		showsMembers := setup.Protocol.HasMembership() && !UsesProcesses(side)
		if !setup.Protocol.Info().SpreadsMessages() || setup.Load.Count+len(setup.Writes) == 0 && !showsMembers {
			return nil, problem.Usagef("the web UI shows how messages spread, but this run has no messages")
		}
		if len(designs) > 0 && designs[0].Points[0].Setup.Rounds.Synchronous != setup.Rounds.Synchronous {
			return nil, problem.Usagef("a run in rounds cannot be compared with a run in milliseconds")
		}
		designs = append(designs, design)
	}
	return designs, nil
}

// isAffordable reports whether the runs of some settings are possible, and small enough to be offered.
func isAffordable(settings url.Values) bool {
	designs, err := designsOf(settings)
	for i, design := range designs {
		setup := design.Points[0].Setup
		if UsesProcesses(Sides(settings)[i]) && (setup.Topology.N > maxProcesses || !hasProcesses) {
			return false
		}
		if setup.Topology.Kind != topology.File && (hasTooManyEdges(setup) || design.RunTime() > maxRunTime) {
			return false
		}
	}
	return err == nil
}

func hasTooManyEdges(setup *scenario.Setup) bool {
	if setup.Protocol.Membership().FullView {
		return false // its nodes do not use the graph
	}
	edges, err := topology.EstimateEdges(setup.Topology)
	return err != nil || edges > MaxEdges
}

// setupOf returns the first run of some settings, or nil if it is invalid.
func setupOf(settings url.Values) *scenario.Setup {
	design, err := Design(leftOnly(settings))
	if err != nil {
		return nil
	}
	return design.Points[0].Setup
}
