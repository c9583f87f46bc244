package scenario

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/netmodel"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// This file is for the commands that take one value for each setting.

// Single checks the scenario of a command that starts one network, and returns a sweep with one point. It parses the
// faults only for gossip compare. gossip judge parses its faults itself, because they name the nodes of a program.
func (s *Scenario) Single() (*Sweep, error) {
	if err := s.complete(); err != nil {
		return nil, err
	}
	setup, err := s.readInputs()
	if err != nil {
		return nil, err
	}

	w := &Sweep{Scenario: s}
	w.noteOtherDefaults()
	topologyNote, err := w.chooseProtocol(&setup)
	if err != nil {
		return nil, err
	}

	values, err := s.onlyCombination()
	if err != nil {
		return nil, err
	}
	if err := setup.fill(values, s.setTopology, s.setRows, s.setNetwork, s.checkFileWeights); err != nil {
		return nil, err
	}

	w.Points = []Point{{Values: values, Setup: &setup}}
	w.File = s.graph.info()
	if setup.Data != nil {
		w.noteFewRows(setup.Nodes)
	}
	if err := w.check(); err != nil {
		return w, err
	}
	w.Notes.AddTexts(note.Default, topologyNote)

	if w.isComparison() {
		return w, w.completeComparison()
	}
	return w, nil
}

// completeComparison gives gossip compare the defaults of gossip simulate, reads its faults, and adds the notes about
// its runs.
func (w *Sweep) completeComparison() error {
	p := &w.Points[0]
	if err := w.Scenario.setQueueDefaults(p.Setup, p.Values); err != nil {
		return err
	}
	if err := w.Scenario.setPermanentFaults(p.Setup); err != nil {
		return err
	}

	p.Edges, _ = w.Scenario.countEdges(p.Setup.Topology) // Setup.Draw reports an invalid topology
	w.noteRuns(*p)
	w.noteCompression()
	return nil
}

// chooseProtocol sets the protocol. If no topology is given, it chooses one that suits the protocol, and returns a note
// about that choice.
func (w *Sweep) chooseProtocol(setup *Setup) (topologyNote string, err error) {
	s := w.Scenario
	if !s.Supports("protocol") { // the nodes run a user's program
		if len(s.Topology) == 0 {
			s.Topology = []string{topology.Grid} // as in Maelstrom
		}
		return "", nil
	}

	s.Preset.SetParams()
	if setup.Protocol, err = s.Protocol(); err != nil {
		return "", err
	}
	if len(s.Topology) == 0 && !setup.Protocol.HasMembership() {
		s.Topology, topologyNote = UsualTopology(setup.Protocol.Info(), s.sizes()[0].Int())
	}
	return topologyNote, nil
}

// noteOtherDefaults adds a note if a scenario file omits settings whose defaults differ from those of gossip simulate.
func (w *Sweep) noteOtherDefaults() {
	s := w.Scenario
	if !s.hasFile {
		return
	}

	var names, differences []string
	if len(s.Topology) == 0 && !s.Supports("protocol") { // chooseProtocol will choose a grid
		names = append(names, topologyKey)
		differences = append(differences, "a grid instead of a random graph")
	}
	readsGraph := len(s.Topology) > 0 && s.Topology[0] == topology.File
	for _, simulateFlag := range Simulation().All {
		f := s.Flag(simulateFlag.Name)
		if f == nil || (f.Name == nodesFlag && readsGraph) {
			continue // the command lacks the flag, or the graph file decides the number of nodes
		}
		defaultsDiffer := simulateFlag.Default != "" && simulateFlag.Default != f.Default
		usesDefault := !s.IsGiven(f.Name) && f.String() == f.Default
		if defaultsDiffer && usesDefault {
			names = append(names, f.Name)
			differences = append(differences,
				fmt.Sprintf("--%s %s instead of %s", f.Name, cmp.Or(f.Default, f.Neutral), simulateFlag.Default))
		}
	}

	if names != nil {
		w.addNote(fmt.Sprintf("the scenario does not set %s, so gossip %v uses other defaults than gossip simulate: %s",
			text.Or(names), s.Command, text.And(differences)))
	}
}

// onlyCombination returns the values of the topology and the settings, for a command that has a single point. It
// refuses a list of values in the topology. The settings need no such check, because their flags refuse lists.
func (s *Scenario) onlyCombination() (Combination, error) {
	axes, err := s.topologyAxes()
	if err != nil {
		return nil, err
	}
	if slices.ContainsFunc(axes, Axis.Swept) {
		return nil, problem.Usagef("topology %s: %v", strings.Join(s.Topology, " "), s.Command.OneValueError())
	}

	for _, f := range s.All {
		if f.Form == settings.List && f.Values != nil {
			axes = append(axes, axisOf(f))
		}
	}
	combinations, err := Combinations(axes) // each axis has one value, so there is exactly one combination
	return combinations[0], err
}

// setPermanentFaults reads the faults of gossip compare. It accepts only faults that do not depend on time, because
// the simulation and the real network publish at different times.
func (s *Scenario) setPermanentFaults(setup *Setup) error {
	for _, text := range s.FaultTexts() {
		f, err := fault.ParseWithNames(text, fault.Clock{}, s.names())
		if err != nil {
			return problem.AsUsage(err)
		}
		if !f.IsByzantine() || !f.IsPermanent() {
			return problem.Usagef("fault %q: compare supports only drop, corrupt and lie, without times, "+
				"because its two sides publish at different times", text).
				WithHint("gossip run and gossip simulate take the same flags, and every fault")
		}
		setup.Faults = append(setup.Faults, f)
	}
	return cmp.Or(checkFaults(setup.Faults, setup.Nodes), checkLieHasEffect(setup.Faults, setup.Protocol))
}

// Draw returns the graph for a seed, and draws the cities and the upload rates of its nodes. The graph is the same as
// in the first simulated run with that seed.
func (s *Setup) Draw(seed uint64) (*topology.Graph, error) {
	s.Topology.Seed = seed
	graph, err := s.graph(seed)
	if err != nil {
		return graph, problem.AsUsage(err)
	}

	s.Links.Table = netmodel.PlaceInCities(s.Links.Table, graph.Len(), seed)
	s.Links.Uploads, err = s.Upload.Assign(graph.Len(), fault.DegreesIn(graph), seed)
	return graph, problem.AsUsage(err)
}

// Spec returns the topology, for a command that needs no other settings. It reads no graph file. It fills in the
// defaults of the topology's parameters only if the command has the flag --num-nodes.
func (s *Scenario) Spec() (topology.Spec, error) {
	s.Topology = NormalizeTopology(s.Topology)
	if err := s.readNetwork(); err != nil {
		return topology.Spec{}, err
	}
	values, err := s.onlyCombination()
	if err != nil {
		return topology.Spec{}, err
	}
	if !s.Supports(nodesFlag) {
		return s.specOf(values)
	}

	var setup Setup
	err = s.resolveTopology(&setup, values)
	if setup.Topology.Kind == topology.File && s.IsGiven("zone-sizes") {
		s.InputNotes = append(s.InputNotes, "--zone-sizes does not change the graph of a file")
	}
	return setup.Topology, err
}
