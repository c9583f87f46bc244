package experiment

import (
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/sim"
)

// Scenario says what to simulate, in the words of a command line. Several values make a sweep: each
// combination is a point.
type Scenario struct {
	Topology []string // KIND [PARAM]; KIND can be several
	Runs     int      // of each point; 0: see presetRuns
	Seed     human.Seed
	Values   string // what aggregation computes the mean of, see ReadValues
	Metric   string // shown in the figure of a sweep; "": the usual one

	flags          *pflag.FlagSet // everything but the topology
	quantities     []*quantity
	topologyParams []*quantity  // those that have a flag
	protocol       string       // or several, separated by commas
	params         human.Params // of the protocol
	synchronous    bool
	datagrams      bool
	until          string
	faults         []string
	writes         []string
	metrics        []sim.Metric // to show; nil: the usual ones
	everyRun       bool
	traceHash      bool
	graph          fileGraph
	merging        bool // the runs are made already, so no file is read
}

// fileGraph is what a design needs to know about the graph in the file of the topology.
type fileGraph struct {
	Nodes int   `json:"nodes"`
	Edges int   `json:"edges"`
	IDs   []int `json:"file_ids,omitempty"`
}

// NewScenario adds the flags of a scenario to a set.
func NewScenario(flags *pflag.FlagSet) *Scenario {
	s := &Scenario{flags: flags, quantities: quantities(), topologyParams: topologyQuantities()}
	flags.SortFlags = false
	addFlags(flags, s.quantities[:1]) // the number of nodes stands before the protocol in the help
	addProtocol := func(text string) (string, error) {
		if s.given("protocol") {
			text = s.protocol + "," + text // the flag is repeated
		}
		return text, nil
	}
	flags.Var(human.NewFlag(&s.protocol, gossip.Protocols()[0].Name, "names", addProtocol, strings.Clone),
		"protocol", "see gossip help protocols")
	flags.Var(&s.params, "param", "a parameter, as `NAME=LIST`; repeat for each")
	flags.Var(human.IntFlag(&s.Runs, 0, 1, MaxRuns), "runs",
		"runs of each point (default 20 or fewer)")
	flags.Var(&s.Seed, "seed", "repeats the same runs (default drawn)")
	flags.Lookup("runs").DefValue = "" // its help already says it
	flags.BoolVar(&s.synchronous, "synchronous", false, "time in rounds, as in the papers")
	addFlags(flags, s.quantities[1:])
	flags.BoolVar(&s.datagrams, "datagrams", false, "packets may overtake each other on a link")
	flags.Var(human.TextFlag(&s.Values, "ids", "ids, uniform, or the name of a file"), "values",
		"a `file`, or uniform:0..100")
	flags.StringArrayVar(&s.faults, "fault", nil, "a `fault`, see gossip help faults")
	flags.StringArrayVar(&s.writes, "write", nil, "a `write`: 'set color green on 3 at 20ms'")
	flags.Var(human.TextFlag(&s.until, "", "a time like 30s, or a number of rounds"), "until",
		"`time` or round at which runs end at last")
	addFlags(flags, s.topologyParams)
	flags.Var(human.NewFlag(&s.metrics, nil, "names", parseMetrics, func(m []sim.Metric) string {
		return strings.Join(metricNames(m), ",")
	}), "metrics", "to show, see gossip help simulate-metrics")
	flags.BoolVar(&s.everyRun, "every-run", false, "show each run, too")
	flags.BoolVar(&s.traceHash, "trace-hash", false, "show a hash of all that happens")
	return s
}

func addFlags(flags *pflag.FlagSet, quantities []*quantity) {
	for _, q := range quantities {
		if q.preset != "" {
			q.values, _ = q.domain.Parse(q.preset)
		}
		flags.VarP(q, q.flag, q.shorthand, q.usage)
	}
}

// ParseDesign makes the design of the arguments of gossip simulate.
func ParseDesign(words ...string) (*Design, error) {
	s := NewScenario(pflag.NewFlagSet("simulate", pflag.ContinueOnError))
	if err := s.flags.Parse(words); err != nil {
		return nil, err
	}
	s.Topology = s.flags.Args()
	return s.Design()
}

func (s *Scenario) given(flag string) bool { return s.flags.Changed(flag) }
