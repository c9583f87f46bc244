package scenario

import (
	"fmt"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/topology"
)

// Point is one point of a sweep.
type Point struct {
	Values   Combination
	Settings []Setting // everything that is set, including the defaults
	Setup    *Setup    // makes the runs of the point
	Edges    float64   // the number of edges of the graph; an estimate for a random graph
}

// TopologyText returns the arguments TOPOLOGY [PARAM] of the point, with the default parameter too, as in "random 3".
func (p Point) TopologyText() string {
	var words []string
	for _, s := range p.Settings {
		isArgument := s.Owner == "topology" && !s.IsTopologyFlag()
		if s.Name == topologyKey || isArgument {
			words = append(words, s.Value.Shown())
		}
	}
	return strings.Join(words, " ")
}

// Aggregates reports whether the protocol computes a mean or a median.
func (p Point) Aggregates() bool { return p.Setup.Protocol.Info().Aggregates() }

func (p Point) spreads() bool { return p.Setup.Protocol.Info().SpreadsMessages() }

// newPoint makes the point with these values. inputs holds what all points share; the point gets a copy of it. The
// error is a usage error.
func (s *Scenario) newPoint(values Combination, inputs Setup) (Point, error) {
	setup := &inputs
	err := setup.fill(values, s.setTopology, s.setProtocol, s.setUntil, s.setRows, s.setNetwork, s.setQueueDefaults,
		s.setOrigin, s.setFaults, s.setAmong, s.setWrites, s.setObservers, s.checkFileWeights)
	if err != nil {
		return Point{}, err
	}
	return Point{Values: values, Settings: s.listSettings(values, setup), Setup: setup}, nil
}

// fill calls each step until one fails.
func (s *Setup) fill(values Combination, steps ...func(*Setup, Combination) error) error {
	for _, step := range steps {
		if err := step(s, values); err != nil {
			return err
		}
	}
	return nil
}

// setRows applies the table of settings to a point, and checks the values against each other and the number of nodes.
func (s *Scenario) setRows(setup *Setup, values Combination) error {
	s.Apply(&setup.Network, values)

	nodes := setup.Topology.N
	load := setup.Load
	listed := len(setup.Values.Listed) // the numbers in the file of --values
	switch {
	case listed > 0 && listed != nodes && setup.Protocol.Info().Aggregates():
		hint := "give one number per line and node, starting with node 1"
		nodesFromFile := setup.Topology.Kind == topology.File
		if !s.IsGiven("num-nodes") && !nodesFromFile {
			hint = fmt.Sprintf("add -n %d, or %s", listed, hint)
		}
		return problem.Usagef("%s has %s for %s",
			s.Text("values"), text.Amount(listed, "value"), text.Amount(nodes, "node")).WithHint(hint)
	case load.Warmup > 0 && load.Warmup >= load.Count:
		return problem.Usagef("--warmup %d leaves none of %s to measure",
			load.Warmup, text.Count(load.Count, "message")).
			WithHint(fmt.Sprintf("add --messages %d", load.Warmup+1))
	case load.Node > nodes:
		return problem.Usagef("--from %d: node IDs range from 1 to %d", load.Node, nodes).
			WithHint("use a node ID in that range, all, random, or hubs")
	}
	return s.setRate(setup, values["rate"])
}

// Publishes reports whether the runs have messages.
func (p Point) Publishes() bool { return p.Setup.Load.Count > 0 }

// Writes reports whether the runs write to the shared state.
func (p Point) Writes() bool { return len(p.Setup.Writes) > 0 }

// HasMembership reports whether the nodes find their peers themselves.
func (p Point) HasMembership() bool { return p.Setup.Protocol.HasMembership() }

// DetectsCrashes reports whether the point has a membership, and a crash for it to detect.
func (p Point) DetectsCrashes() bool {
	return p.HasMembership() && p.Setup.Faults.Crashes(p.Setup.Topology.N)
}

// OnlyRunsMembership reports whether the point has a membership, and no other work: no messages, no writes, and no
// protocol that aggregates or learns. So the protocol is one that spreads messages, but it gets none.
func (p Point) OnlyRunsMembership() bool {
	return p.HasMembership() && !p.Publishes() && !p.Writes() && p.spreads()
}
