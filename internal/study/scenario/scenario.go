package scenario

import (
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/files/datafile"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/topology"
)

// Scenario says what to simulate, in the words of a command line. Several values make a sweep: each
// combination is a point.
type Scenario struct {
	Topology []string // TOPOLOGY [PARAM]; TOPOLOGY can be several
	Runs     int      // of each point; 0: see presetRuns
	Seed     flags.Seed
	Values   string // what aggregation computes the mean of, see ReadValues
	Metric   string // shown in the figure of a sweep; "": the usual one

	Preset PresetUse // its name is "" without --preset

	FileNotes    []string          // what users should know about how ReadFile found the input files
	writtenPaths map[string]string // see asWritten

	graphOptions topology.FileOptions

	flags          *pflag.FlagSet // everything but the topology
	quantities     []*quantity
	topologyParams []*quantity  // those that have a flag
	protocol       string       // or several, separated by commas
	Params         flags.Params // of the protocol
	Synchronous    bool
	datagrams      bool
	until          string
	Faults         []string
	FaultAxes      []faultAxis // the lists and ranges in the faults
	writes         []string
	Metrics        []sim.Metric // to show; nil: the usual ones
	EveryRun       bool
	TraceHash      bool
	graph          fileGraph
	graphs         *Graphs // nil unless other designs share them
	dataFlags      datafile.Flags
	Data           DataInfo // zero unless a protocol learns
	network        networkInputs
	origins        map[string]int // the IDs of the values of --from, if it has names
	merging        bool           // the runs are made already, so no file is read
}

// fileGraph is what a design needs to know about the graph in the file of the topology.
type fileGraph struct {
	Nodes int   `json:"nodes"`
	Edges int   `json:"edges"`
	IDs   []int `json:"file_ids,omitempty"`

	Names  []string `json:"file_names,omitempty"`
	Remark string   `json:"remark,omitempty"`

	KeptIDs    bool `json:"kept_ids,omitempty"`
	HasNumbers bool `json:"edge_numbers,omitempty"`
}

// New adds the flags of a scenario to a set.
func New(fs *pflag.FlagSet) *Scenario {
	s := &Scenario{flags: fs, quantities: quantities(), topologyParams: topologyQuantities()}
	s.writtenPaths = make(map[string]string)
	fs.SortFlags = false
	addFlags(fs, s.quantities[:1]) // the number of nodes stands before the protocol in the help
	AddPresetFlag(fs, &s.Preset.Preset)
	addProtocol := func(text string) (string, error) {
		if s.IsGiven("protocol") {
			text = s.protocol + "," + text // the flag is repeated
		}
		return text, nil
	}
	fs.Var(flags.New(&s.protocol, catalog.DefaultProtocol, "names", addProtocol, strings.Clone),
		"protocol", "`name` of the gossip protocol; see gossip help protocols")
	fs.Var(&s.Params, "param",
		"set a protocol or membership parameter as `NAME=VALUE`, like k=3 or k=1..5; can be repeated")
	fs.Var(flags.Int(&s.Runs, 0, 1, MaxRuns), "runs",
		"`number` of runs per point (default: 20, or as few as 3 for large simulations)")
	fs.Var(&s.Seed, "seed", "random seed; the same seed repeats the same runs (default: random)")
	fs.Lookup("runs").DefValue = "" // its help already says it
	fs.BoolVar(&s.Synchronous, "synchronous", false,
		"simulate synchronous rounds, as most papers do, instead of continuous time with latencies")
	addFlags(fs, s.quantities[1:])
	s.network.AddFlags(fs)
	fs.BoolVar(&s.datagrams, "datagrams", false,
		"allow packets on a link to arrive out of order, as with UDP")
	fs.Var(flags.Text(&s.Values, "ids", "ids, uniform, or the name of a file"), "values",
		"`source` of the values that aggregation protocols average: ids (the node IDs), uniform (0 to 1), "+
			"uniform:LOW..HIGH, or a file with one number per line")
	flags.MarkInputFile(fs, "values", "ids", "uniform", "uniform:")
	s.dataFlags.AddTo(fs)
	fs.StringArrayVar(&s.Faults, "fault", nil,
		"inject a `fault`, like 'crash 30% at 2s', or sweep over its numbers, like 'crash 0..50%:10%'; "+
			"can be repeated; see gossip help faults")
	fs.StringArrayVar(&s.writes, "write", nil,
		"apply a `write` to the shared state, like 'set color green on 3 at 20ms' (node 3, after 20ms); "+
			"can be repeated")
	fs.Var(flags.Text(&s.until, "", "a time like 30s, or a number of rounds"), "until",
		"maximum simulated `time` of a run, like 30s, or a number of rounds with --synchronous (default: 1h, "+
			"or 100000 rounds; for learning, 100 cycles); "+
			"if set, a run with a membership other than static continues until then")
	addFlags(fs, s.topologyParams)
	AddGraphFlags(fs, &s.graphOptions)
	fs.Var(flags.New(&s.Metrics, nil, "names", parseMetrics, func(m []sim.Metric) string {
		return strings.Join(MetricNames(m), ",")
	}), "metrics",
		"comma-separated `names` of the metrics to print in the results; see gossip help simulate-metrics")
	fs.BoolVar(&s.EveryRun, "every-run", false, "also print the results of each individual run")
	fs.BoolVar(&s.TraceHash, "trace-hash", false,
		"print a hash of all simulated events, to check that two simulations are identical")
	return s
}

func addFlags(flags *pflag.FlagSet, quantities []*quantity) {
	for _, q := range quantities {
		if q.preset != "" {
			q.values, _ = q.domain.Parse(q.preset)
		}
		if f := flags.VarPF(q, q.flag, q.shorthand, q.usage); q.domain.kind == BoolValue {
			f.NoOptDefVal = "true"
		}
	}
}

func (s *Scenario) IsGiven(flag string) bool { return s.flags.Changed(flag) }
