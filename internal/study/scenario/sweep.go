package scenario

import (
	"cmp"
	"slices"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/version"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// Sweep is a checked scenario with all its points. A sweep may have only one point.
type Sweep struct {
	Scenario *Scenario
	given    givenFlags
	axes     []Axis
	Points   []Point
	Swept    []Axis // the axes that have several values

	Baseline Combination // the values of --baseline; nil without it
	Against  Against     // what --against names; the zero value without it
	Version  string      // the version of the program that makes the runs
	Inputs   []Input     // see HashInputs

	// RowMetrics are the columns of the rows of --per, if Scenario.HasRows. The first one is the most important.
	RowMetrics []measure.Metric

	File topology.FileInfo // how the graph differs from the topology file

	Notes        []string // warnings about what the results will lack
	UnusedNotes  []string // notes on the settings that have no effect
	TopologyNote string   // why another topology replaces the default; "" if none does
	NetworkNotes []string // notes on what was read for the latencies, and how gaps were filled
	PresetNotes  []string // see PresetUse.Notes
	ParamNotes   []string // notes on the parameters that were adapted, or that the real system refuses
	ModelNotes   []string // the entries of Notes that come from the protocol or the membership

	// ParamNotes consists of these two lists.
	paramAdaptations []string // the notes on parameters that were adapted
	ParamWarnings    []string // the notes on values that the real system refuses
}

// Parse makes the sweep of the arguments of gossip simulate. It is for commands that evaluate the runs themselves, so
// these measure only the observers whose metrics the arguments name.
func Parse(words ...string) (*Sweep, error) {
	s := Simulation()
	s.isInternal = true
	return s.parse(words)
}

// ParseFor makes the same sweep as the command simulate or run. graphs is a cache that several sweeps share, or nil.
func ParseFor(c settings.Command, graphs *Graphs, words ...string) (*Sweep, error) {
	s := New(pflag.NewFlagSet(c.String(), pflag.ContinueOnError), c)
	s.graphs = cmp.Or(graphs, s.graphs)
	return s.parse(words)
}

// Variant is Parse for arguments that name the same latency matrix and graph file as the sweep w. It does not read them
// again, because they may be pipes.
func (w *Sweep) Variant(words ...string) (*Sweep, error) {
	s := Simulation()
	s.network.Matrix = w.Scenario.network.Matrix
	s.graphs = w.Scenario.graphs
	s.isInternal = w.Scenario.isInternal
	return s.parse(words)
}

func (s *Scenario) parse(words []string) (*Sweep, error) {
	if err := s.FlagSet.Parse(words); err != nil {
		return nil, err
	}
	s.Topology = s.FlagSet.Args()
	return s.Sweep()
}

// Sweep checks the scenario and makes its points.
func (s *Scenario) Sweep() (*Sweep, error) {
	if err := s.complete(); err != nil {
		return nil, err
	}
	topologyNote := s.useUsualDegree()

	// Call GivenFlags first, because s.axes replaces the typed names of parameters with their full names.
	given := s.GivenFlags()
	axes, err := s.axes()
	if err != nil {
		return nil, err
	}
	if err := s.resolveOrigins(axes); err != nil {
		return nil, err
	}
	combinations, err := Combinations(axes)
	if err != nil {
		return nil, err
	}

	w := &Sweep{Scenario: s, given: given, axes: axes, TopologyNote: topologyNote, Version: version.Source()}
	for _, axis := range axes {
		if axis.Swept() {
			w.Swept = append(w.Swept, axis)
		}
	}
	if w.Baseline, err = w.findBaseline(); err != nil {
		return nil, err
	}

	inputs, err := s.readInputs()
	if err != nil {
		return nil, err
	}
	for _, values := range combinations {
		point, err := s.newPoint(values, inputs)
		if err != nil {
			return nil, err
		}
		if err := w.addPoint(point); err != nil {
			return nil, problem.AsUsage(err)
		}
	}

	if err := w.check(); err != nil {
		return nil, err
	}
	if err := w.setRequests(); err != nil {
		return nil, err
	}
	return w, w.checkLies()
}

// readInputs reads the files that all points share, except the graph and the matrix.
func (s *Scenario) readInputs() (inputs Setup, err error) {
	inputs.Graphs = s.graphs
	if s.merging {
		return inputs, nil
	}

	if inputs.Values, err = readValues(s.Text("values")); err != nil {
		return inputs, err
	}
	inputs.Data, err = s.readData()
	return inputs, err
}

// check tests whether the points meet the needs of the given settings. It collects the notes about the whole sweep,
// even if that test fails.
func (w *Sweep) check() (err error) {
	s := w.Scenario
	w.UnusedNotes, err = s.Check(w.networks()...)

	w.NetworkNotes = s.network.notes
	w.PresetNotes = s.Preset.Notes
	w.ParamWarnings = s.allAsTyped(w.ParamNotes)
	if s.Supports("protocol") {
		w.paramAdaptations = s.allAsTyped(w.adaptationNotes())
	}
	w.ParamNotes = slices.Concat(w.paramAdaptations, w.ParamWarnings)
	w.noteUnusedNumbers()
	return err
}

// allAsTyped returns the notes with the names that the user has given to the parameters.
func (s *Scenario) allAsTyped(notes []string) (typed []string) {
	for _, note := range notes {
		typed = append(typed, s.AsTyped(note))
	}
	return typed
}

func (w *Sweep) networks() (all []*settings.Network) {
	for _, p := range w.Points {
		all = append(all, &p.Setup.Network)
	}
	return all
}

// addPoint counts the edges of a point's graph, adds the notes about the point, and appends it to the sweep.
func (w *Sweep) addPoint(p Point) error {
	s := p.Setup
	if s.Topology.Kind == topology.File {
		g := w.Scenario.graph
		p.Edges = float64(g.Edges)
		w.File = topology.FileInfo{IDs: g.IDs, Names: g.Names, Remark: g.Remark, KeptIDs: g.KeptIDs}
	} else {
		var err error
		if p.Edges, err = topology.EstimateEdges(s.Topology); err != nil {
			return err
		}
	}

	w.noteModel(s, p.Edges)
	w.noteWorkload(p)
	w.noteFaults(p)
	w.noteLiars(p)
	w.noteLinkOrder(p)
	w.noteFewPeers(s, p.Edges)
	if p.Learns() {
		w.noteLearning(p)
	}

	w.Scenario.noteListedKeys(p)
	w.Points = append(w.Points, p)
	return nil
}

// Readings says how names and input files were read, and what was left out.
func (w *Sweep) Readings() []string {
	readings := slices.Clone(w.Scenario.InputNotes)
	if note := w.File.Note(); note != "" {
		readings = append(readings, note)
	}
	return append(readings, w.NetworkNotes...)
}

// Adaptations says which defaults and which values of a preset were replaced, so that they fit the given settings.
func (w *Sweep) Adaptations() (notes []string) {
	if w.TopologyNote != "" {
		notes = append(notes, w.TopologyNote)
	}
	return slices.Concat(notes, w.PresetNotes, w.paramAdaptations)
}

// AnyPoint reports whether a condition holds for some point.
func (w *Sweep) AnyPoint(holds func(Point) bool) bool {
	return slices.ContainsFunc(w.Points, holds)
}

// Sweeps reports whether a setting has several values. name is the key of the setting; see Scenario.ColumnName.
func (w *Sweep) Sweeps(name string) bool {
	return slices.ContainsFunc(w.Swept, func(a Axis) bool { return a.Name == name })
}
