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

// MaxEdges is the maximum number of edges that the page draws. More edges would only look like a gray disc.
const MaxEdges = 100_000

// The limits of what the controls offer. Settings in a URL may exceed them.
const (
	maxRunTime   = 5 * time.Second
	maxProcesses = 100
)

// hasProcesses is false in the static site, where a browser runs this code.
const hasProcesses = runtime.GOOS != "js"

// Check returns an error if the page cannot show the runs that the settings describe.
func Check(settings url.Values) error {
	_, err := designsOf(settings)
	return err
}

// designsOf returns the design of each run, that is, its parsed and validated settings. It fails if the page cannot
// show these runs together.
func designsOf(settings url.Values) (designs []*experiment.Design, _ error) {
	for _, side := range Sides(settings) {
		design, err := Design(side)
		if err != nil {
			return nil, err
		}

		setup := design.Points[0].Setup
		if err := checkSubject(setup, UsesProcesses(side)); err != nil {
			return nil, err
		}

		if len(designs) > 0 {
			first := designs[0].Points[0].Setup
			if first.Rounds.Synchronous != setup.Rounds.Synchronous {
				return nil, problem.Usagef("a run in rounds cannot be compared with a run in milliseconds")
			}
		}
		designs = append(designs, design)
	}
	return designs, nil
}

// checkSubject refuses a run in which the page would have nothing to show. Real processes record only messages.
func checkSubject(setup *scenario.Setup, usesProcesses bool) error {
	info := setup.Protocol.Info()
	showsMessages := info.SpreadsMessages() && hasMessages(setup)
	showsMembers := info.SpreadsMessages() && setup.Protocol.HasMembership()

	switch {
	case showsMessages:
		return nil
	case usesProcesses:
		return problem.Usagef("real processes record only how messages spread, but this run has no messages")
	case showsMembers || info.Aggregates():
		return nil
	}
	return NothingToShow(info.Learns())
}

// NothingToShow returns the error for a run without messages, estimates or a membership to show.
func NothingToShow(isLearning bool) *problem.Error {
	if isLearning {
		return problem.Usagef("the web UI cannot show how nodes learn")
	}
	return problem.Usagef("the web UI shows how messages spread, but this run has no messages")
}

// hasMessages reports whether a run publishes messages or writes values.
func hasMessages(setup *scenario.Setup) bool { return setup.Load.Count+len(setup.Writes) != 0 }

// isAffordable reports whether the runs that the settings describe are valid, and small enough to be offered.
func isAffordable(settings url.Values) bool {
	designs, err := designsOf(settings)
	if err != nil {
		return false
	}

	sides := Sides(settings)
	for i, design := range designs {
		setup := design.Points[0].Setup
		canStartProcesses := hasProcesses && setup.Topology.N <= maxProcesses
		if UsesProcesses(sides[i]) && !canStartProcesses {
			return false
		}
		if setup.Topology.Kind == topology.File { // the limits below apply only to generated graphs
			continue
		}
		if hasTooManyEdges(setup) || design.RunTime() > maxRunTime {
			return false
		}
	}
	return true
}

func hasTooManyEdges(setup *scenario.Setup) bool {
	if setup.Protocol.Membership().FullView {
		return false // with a full view, the nodes do not use the graph
	}
	edges, err := topology.EstimateEdges(setup.Topology)
	return err != nil || edges > MaxEdges
}

// setupOf returns the setup of the first run, or nil if that run is invalid.
func setupOf(settings url.Values) *scenario.Setup {
	design, err := Design(leftOnly(settings))
	if err != nil {
		return nil
	}
	return design.Points[0].Setup
}
