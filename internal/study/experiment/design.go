package experiment

import (
	"cmp"
	"context"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/sim"
	"gossip/topology"
)

// Design is a checked scenario with all its points.
type Design struct {
	scenario *Scenario
	given    givenFlags
	Points   []designPoint
	swept    []Axis        // those with several values
	Runs     int           // of each point
	memory   int64         // estimated bytes of the largest run
	runTime  time.Duration // estimate for the longest run
	Workers  int           // runs at the same time, see Fit; 0: one for each processor

	// Make makes a run, or several with the same seed. Several goroutines call it at once.
	Make func(context.Context, *sim.Worker, sim.Config) (Run, error)

	figure struct { // see ChooseFigure
		x      string     // the quantity on the x axis; "" for time
		metric sim.Metric // zero: see Report.plottedMetric
	}

	File  topology.FileInfo // how the graph differs from the topology file
	Notes []string          // what the result will lack

	TopologyNote string // why the topology is not the default, although none was given; "" if it is

	NetworkNotes []string // what was read for the latencies, and how gaps were filled
	PresetNotes  []string // see PresetUse.Notes
	ParamNotes   []string // which parameters were adapted to others, or are refused by the real system
	ModelNotes   []string // those of Notes that come from the protocol
}

// Design checks the scenario and makes its points.
func (s *Scenario) Design() (*Design, error) {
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
	given := s.givenFlags() // before axes completes the names of parameters
	axes, err := s.axes()
	if err != nil {
		return nil, err
	}
	graphs := cmp.Or(s.graphs, new(Graphs))
	if err := s.resolveOrigins(axes, graphs); err != nil {
		return nil, err
	}
	points, err := Points(axes)
	if err != nil {
		return nil, err
	}
	d := &Design{scenario: s, given: given, Make: s.makeRun, TopologyNote: topologyNote}
	for _, axis := range axes {
		if axis.Swept() {
			d.swept = append(d.swept, axis)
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
		if err := d.addPoint(made); err != nil {
			return nil, problem.AsUsage(err)
		}
	}
	if err := cmp.Or(d.checkLies(), d.checkEntropy()); err != nil {
		return nil, err
	}
	d.NetworkNotes, d.PresetNotes = s.network.notes, s.Preset.Notes
	d.ParamNotes = append(d.adaptationNotes(), d.ParamNotes...)
	d.noteUnusedNumbers()
	return d, d.setRuns()
}

func (d *Design) addPoint(p designPoint) error {
	s := p.Setup
	var edges float64
	var err error
	if s.Topology.Kind == topology.File {
		g := d.scenario.graph
		edges, d.File = float64(g.Edges), topology.FileInfo{IDs: g.IDs, Names: g.Names, Remark: g.Remark,
			KeptIDs: g.KeptIDs}
	} else if edges, err = topology.EstimateEdges(s.Topology); err != nil {
		return err
	}
	d.noteModel(s, edges)
	d.noteWorkload(p)
	d.noteLiars(p)
	d.noteFewPeers(s, edges)
	d.Points = append(d.Points, p)
	memory, runTime := s.estimateMembership()
	if s.Protocol.HasMembership() {
		edges = min(edges, 3*float64(s.Topology.N)) // messages take the links of the membership
	}
	runTime += estimateTime(s.Protocol, s.Topology.N, edges, s.Load.Count, s.Load.Relays)
	runTime += time.Duration(s.topicLists(edges)*float64(timePerTopicList)) + s.estimateDigests()
	runTime += s.estimateCompression()
	if p.learns() {
		d.noteLearning(p)
		forModels, toTrain := s.estimateLearning(d.scenario.data.Size, edges)
		memory, runTime = memory+forModels, runTime+toTrain
	}
	d.memory, d.runTime = max(d.memory, memory+s.estimateMemory(s.Topology.N, edges)), max(d.runTime, runTime)
	return nil
}

// setRuns chooses the number of runs, unless it was given. The slowest point decides.
func (d *Design) setRuns() error {
	if d.Runs = d.scenario.Runs; d.Runs == 0 {
		d.Runs = presetRuns(d.runTime)
	}
	if total := float64(d.Runs) * float64(len(d.Points)); total > MaxRuns {
		return problem.Usagef("the sweep has %s runs (%s per point, %s points); the maximum is %s",
			text.Fixed(total, 0), text.Thousands(d.Runs), text.Thousands(len(d.Points)),
			text.Thousands(MaxRuns)).
			WithHint("use a smaller --runs, or sweep over fewer values")
	}
	return nil
}
