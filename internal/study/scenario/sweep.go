package scenario

import (
	"cmp"
	"slices"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/netmodel"
	"gossip/topology"
)

// Sweep is a checked scenario with all its points. There may be only one.
type Sweep struct {
	Scenario *Scenario
	given    givenFlags
	Points   []Point
	Swept    []Axis // those with several values

	File  topology.FileInfo // how the graph differs from the topology file
	Notes []string          // what the result will lack

	TopologyNote string // why the topology is not the default, although none was given; "" if it is

	NetworkNotes []string // what was read for the latencies, and how gaps were filled
	PresetNotes  []string // see PresetUse.Notes
	ParamNotes   []string // which parameters were adapted to others, or are refused by the real system
	ModelNotes   []string // those of Notes that come from the protocol
}

// Parse makes the sweep of the arguments of gossip simulate. graphs is a cache that several sweeps share, or nil.
func Parse(graphs *Graphs, words ...string) (*Sweep, error) { return parseWords(graphs, nil, words) }

// Variant is Parse for arguments that name the same matrix as those of the sweep. It does not read the file
// again, because that may be a pipe.
func (w *Sweep) Variant(words ...string) (*Sweep, error) {
	return parseWords(nil, w.Scenario.network.Matrix, words)
}

func parseWords(graphs *Graphs, matrix *netmodel.Matrix, words []string) (*Sweep, error) {
	s := New(pflag.NewFlagSet("simulate", pflag.ContinueOnError))
	s.graphs, s.network.Matrix = graphs, matrix
	if err := s.flags.Parse(words); err != nil {
		return nil, err
	}
	s.Topology = s.flags.Args()
	return s.Sweep()
}

// Sweep checks the scenario and makes its points.
func (s *Scenario) Sweep() (*Sweep, error) {
	if err := s.Preset.SetFlags(s.flags); err != nil {
		return nil, err
	}
	if err := s.checkModel(); err != nil {
		return nil, err
	}
	if err := s.readNetwork(); err != nil {
		return nil, err
	}
	if err := s.presetTopology(); err != nil {
		return nil, err
	}
	topologyNote := cmp.Or(s.useUsualDegree(), s.fallBackToFull())
	given := s.GivenFlags() // before axes completes the names of parameters
	axes, err := s.axes()
	if err != nil {
		return nil, err
	}
	graphs := cmp.Or(s.graphs, new(Graphs))
	if err := s.resolveOrigins(axes, graphs); err != nil {
		return nil, err
	}
	points, err := Combinations(axes)
	if err != nil {
		return nil, err
	}
	w := &Sweep{Scenario: s, given: given, TopologyNote: topologyNote}
	for _, axis := range axes {
		if axis.Swept() {
			w.Swept = append(w.Swept, axis)
		}
	}
	var values Values
	if !s.merging {
		if values, err = ReadValues(s.Values); err != nil {
			return nil, err
		}
	}
	data, err := s.readData()
	if err != nil {
		return nil, err
	}
	for _, p := range points {
		made, err := s.newPoint(p, Setup{Values: values, Data: data, Graphs: graphs})
		if err != nil {
			return nil, err
		}
		if err := w.addPoint(made); err != nil {
			return nil, problem.AsUsage(err)
		}
	}
	if err := cmp.Or(w.checkLies(), w.checkEntropy()); err != nil {
		return nil, err
	}
	w.NetworkNotes, w.PresetNotes = s.network.notes, s.Preset.Notes
	w.ParamNotes = append(w.adaptationNotes(), w.ParamNotes...)
	w.noteUnusedNumbers()
	return w, nil
}

func (w *Sweep) addPoint(p Point) error {
	s := p.Setup
	var edges float64
	var err error
	if s.Topology.Kind == topology.File {
		g := w.Scenario.graph
		edges, w.File = float64(g.Edges), topology.FileInfo{IDs: g.IDs, Names: g.Names, Remark: g.Remark,
			KeptIDs: g.KeptIDs}
	} else if edges, err = topology.EstimateEdges(s.Topology); err != nil {
		return err
	}
	w.noteModel(s, edges)
	w.noteWorkload(p)
	w.noteLiars(p)
	w.noteFewPeers(s, edges)
	if p.Learns() {
		w.noteLearning(p)
	}
	p.Edges = edges
	w.Points = append(w.Points, p)
	return nil
}

func (w *Sweep) AnyPoint(holds func(Point) bool) bool {
	return slices.ContainsFunc(w.Points, holds)
}

func (w *Sweep) Sweeps(name string) bool {
	return slices.ContainsFunc(w.Swept, func(a Axis) bool { return a.Name == name })
}
