package scenario

import (
	"cmp"
	"slices"

	"github.com/spf13/pflag"

	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/topology"
)

// Scenario describes a network and its workload, in the words of a command line. Several values make a sweep: each
// combination is a point.
type Scenario struct {
	*settings.Given
	Topology []string // TOPOLOGY [PARAM]; TOPOLOGY can be several
	Seed     flags.Seed
	Preset   PresetUse // its name is "" without --preset

	Runs     int          // of each point; 0 leaves the choice to the experiment
	Metrics  []sim.Metric // to show; nil means the usual ones
	ShowsAll bool         // --metrics all, which leaves Metrics nil
	Metric   string       // shown in the figure of a sweep; "" means the usual one
	Chart    string       // the kind of that figure; "" means the usual one

	InputNotes   []string          // how names and input files were understood, and what was left out
	writtenPaths map[string]string // see asWritten
	hasFile      bool
	baseline     string // the values of --baseline

	FaultAxes []faultAxis // the lists and ranges in the faults
	Data      DataInfo    // zero unless a protocol learns

	protocol     string // or several, separated by commas; the membership may choose it
	graphOptions topology.FileOptions
	graph        fileGraph
	graphs       *Graphs // other scenarios may share them
	network      networkInputs
	origins      map[string]int // the IDs of the values of --from, if it has names
	merging      bool           // the runs are made already, so no file is read
}

// New declares the settings of a command as flags.
func New(fs *pflag.FlagSet, c settings.Command) *Scenario {
	s := &Scenario{writtenPaths: make(map[string]string), graphs: new(Graphs)}
	fs.SortFlags = false // the order on the command line is that of the axes
	s.Given = settings.Bind(fs, c,
		slices.Concat(topologyRows(), s.graphFileRows(), s.network.Rows(), s.runRows(), s.outputRows())...)
	return s
}

// Simulation returns a scenario of gossip simulate in which nothing is given.
func Simulation() *Scenario {
	return New(pflag.NewFlagSet("simulate", pflag.ContinueOnError), settings.Simulate)
}

// IsSynchronous reports whether time is in rounds.
func (s *Scenario) IsSynchronous() bool { return s.IsOn("synchronous") }

// FaultTexts returns the values of --fault.
func (s *Scenario) FaultTexts() []string { return s.Flag("fault").Texts() }

// sizes returns the numbers of nodes.
func (s *Scenario) sizes() []settings.Value { return s.Flag(nodesFlag).Values }

// complete applies the preset and reads the matrix, either of which may decide the topology or its size.
func (s *Scenario) complete() error {
	if err := cmp.Or(s.CheckCommand(), s.Preset.SetFlags(s.Given)); err != nil {
		return err
	}
	s.protocol = s.Text("protocol")
	s.Topology = JoinTopologyName(s.Topology)
	if err := s.readNetwork(); err != nil {
		return err
	}
	return s.presetTopology()
}
