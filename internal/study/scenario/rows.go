package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// This file continues the table of package settings with the rows that need a topology or an experiment.

// The limits of the commands.
const (
	MaxRuns          = 1_000_000 // the runs of all points together
	MaxComparedNodes = 256       // the nodes of gossip compare
	MaxJudgedNodes   = 1000      // the nodes of gossip judge
)

// SimulatedNodes is the default number of nodes of gossip simulate.
const SimulatedNodes = 1000

const nodesFlag = "num-nodes"

// withTopology is the set of commands that take TOPOLOGY [PARAM], as arguments or from a scenario file.
const withTopology = settings.AllDrivers | settings.Maelstrom | settings.Restructure | settings.DescribeTopology

// topologyRows returns the row for the number of nodes, and then the rows for the flags of all kinds of topologies.
var topologyRows = sync.OnceValue(func() []settings.Row {
	rows := []settings.Row{{
		Name:     nodesFlag,
		Short:    "n",
		Help:     "number of nodes",
		Label:    "number of nodes",
		Domain:   settings.Integers(1, topology.MaxNodes),
		Default:  "16",
		Example:  "12",
		For:      settings.AllDrivers | settings.DescribeTopology,
		Everyday: withTopology,
		In: []settings.Override{
			{For: settings.Simulate, Default: strconv.Itoa(SimulatedNodes)},
			{For: settings.Compare, Domain: new(settings.Integers(1, MaxComparedNodes))},
			{For: settings.Judge, Default: "5", Domain: new(settings.Integers(1, MaxJudgedNodes))},
		},
	}}

	for _, kind := range topology.Kinds() {
		for _, p := range kind.Params {
			hasRow := slices.ContainsFunc(rows, func(r settings.Row) bool { return r.Name == p.Flag })
			if p.Positional() || hasRow {
				continue
			}

			help := fmt.Sprintf("for topology %s: %s (default %s)", topology.UsualName(kind.Name), p.Doc, p.Default)
			row := settings.Row{
				Name:    p.Flag,
				Help:    help,
				Domain:  topologyParamDomain(p),
				Example: "0.9",
				For:     withTopology,
			}
			if p.Type == topology.Int {
				row.Example = "3"
			}
			rows = append(rows, row)
		}
	}
	return settings.InSection(settings.TopologySection, rows)
})

// isTopologyFlag reports whether a flag sets a parameter of a kind of topology. It is false for --num-nodes.
func isTopologyFlag(name string) bool {
	kindRows := topologyRows()[1:] // the first row is --num-nodes
	return slices.ContainsFunc(kindRows, func(r settings.Row) bool { return r.Name == name })
}

// graphFileRows returns the settings that decide how the file of a topology is read.
func (s *Scenario) graphFileRows() []settings.Row {
	opts := &s.graphOptions
	choice := func(to *string, words ...string) pflag.Value {
		value := flags.Choice(to, words...)
		*to = "" // Choice has made the first word the default, but here the default is to detect the value
		return value
	}
	readColumns := func(arg string) (string, error) {
		trial := topology.FileOptions{NodeColumns: arg}
		if arg == "" {
			// An empty argument is an error, but Validate would accept it as "not set". Any invalid value gets the
			// right error from Validate.
			trial.NodeColumns = ","
		}
		return arg, trial.Validate()
	}

	return settings.InSection(settings.FileSection, []settings.Row{
		{
			Name:    "graph-format",
			Help:    "`format` of the topology file: " + text.Or(topology.FileFormats()) + " (default: detected)",
			Var:     choice(&opts.Format, topology.FileFormats()...),
			Example: "edgelist",
			For:     withTopology,
		},
		{
			Name: "graph-header",
			Help: "whether the first line of the topology file is a header with titles or counts: `yes/no` " +
				"(default: detected)",
			Var:     choice(&opts.Header, "yes", "no"),
			Example: "yes",
			For:     withTopology,
		},
		{
			Name: "node-columns",
			Help: "the two `columns` of the topology file that name the ends of an edge, by title or number, " +
				"like 2,3 (default: detected)\n" +
				"for a JSON graph, give the two keys; without a topology file, the flag applies to a file that " +
				"lists latencies",
			Var:     flags.New(&opts.NodeColumns, "", "columns", readColumns, strings.Clone),
			Example: "2,1",
			For:     withTopology | settings.Advise,
			In: []settings.Override{{
				For:  settings.Advise,
				Help: "the two `columns` that have the places in a list of latencies, like 2,3 (default: detected)",
			}},
		},
		{
			Name: "edge-column",
			Help: "`column` or attribute of the topology file that has the weights or latencies, by title or " +
				"number (default: detected)\n" +
				"none ignores the weights of a graph; without a topology file, the flag applies to a file that " +
				"lists latencies",
			Var:     flags.Text(&opts.EdgeColumn, "", "a title, a number or none"),
			Example: "none",
			For:     withTopology | settings.Advise,
			In: []settings.Override{{
				For:  settings.Advise,
				Help: "`column` that has the times in a list of latencies, by title or number (default: detected)",
			}},
		},
		switchRow("largest-component", "use only the largest connected component of the topology file", withTopology),
	})
}

// runRows returns the rows for the number of runs, their seed and their length, and the row for the preset.
func (s *Scenario) runRows() []settings.Row {
	preset := settings.Row{
		Name:    "preset",
		Section: settings.ProtocolSection,
		Help: "`name` of a real system whose settings to use, like consul-lan or ethereum; see gossip presets\n" +
			"your own settings override those of the preset",
		Var:      PresetVar(&s.Preset.Preset),
		Example:  "cdn-purge",
		For:      settings.AllDrivers,
		Everyday: settings.Starting,
		In: []settings.Override{
			{For: settings.Judge, Help: "`name` of a real system whose topology and links to use; see gossip presets"},
		},
	}

	runs := settings.Row{
		Name: "runs",
		Help: "`number` of runs for each combination of settings (default: 20, or as few as 3 for large " +
			"simulations)",
		Var:     flags.Int(&s.Runs, 0, 1, MaxRuns),
		Example: "2",
		For:     settings.Sweeps,
		WhyNot: []settings.Reason{
			{For: settings.Compare, Because: "it compares one real run with a fixed number of simulated ones"},
			{For: settings.Advise, Because: "it chooses the number of runs for each check itself"},
		},
		Everyday: settings.Sweeps,
		In: []settings.Override{
			{For: settings.Run, Help: "`number` of runs for each combination of settings (default 1)"},
		},
	}

	seed := settings.Row{
		Name:     "seed",
		Help:     "seed for random topologies; the same seed gives the same graph (default: random)",
		Var:      &s.Seed,
		Example:  "7",
		For:      withTopology,
		Everyday: withTopology,
		In: []settings.Override{
			{For: settings.Simulate, Help: "random seed; the same seed repeats the same runs (default: random)"},
			{
				For:  settings.StartNetwork | settings.Compare,
				Help: "random seed for the topology, and for the nodes' choices, losses and delays (default: random)",
			},
			{
				For: settings.Run,
				Help: "random seed for the topology, the origins, the faults, and the nodes' choices, losses and " +
					"delays (default: random)",
			},
			{For: settings.Judge, Help: "random seed for the topology, the requests and the faults (default: random)"},
			{For: settings.Maelstrom, Help: "random seed for generating the topology (default 0)"},
		},
	}

	until := settings.Row{
		Name: "until",
		Help: "simulated `time` at which a run stops, like 30s, or a number of rounds with --synchronous " +
			"(default: 1h, or 100000 rounds; for learning, 100 cycles)\n" +
			"this is a limit, not a duration: a run that is done ends earlier; but with a membership other than " +
			"static, a run lasts for the whole time that you give",
		Form:    settings.Single,
		Domain:  settings.Text("a time like 30s, or a number of rounds"),
		Example: "9s",
		For:     settings.Sweeps | settings.Advise,
		WhyNot: []settings.Reason{
			{For: settings.Compare, Because: "it waits until each message has spread, at most for --timeout"},
		},
		In: []settings.Override{
			{
				For:  settings.Advise,
				Help: "`length` of the incident (default: until its faults have ended, or 5m if a fault has no end)",
			},
			{
				For: settings.Run,
				Help: "`time` at which a run stops, like 30s (default: 30s after the last message and fault, or " +
					"as long as the membership may need to detect a crash)\n" +
					"this is a limit, not a duration: a run that is done ends earlier; but with a membership other " +
					"than static, a run lasts for the whole time that you give",
			},
		},
	}

	rows := settings.InSection(settings.RunSection, []settings.Row{runs, seed, until})
	return append(rows, preset)
}

// outputRows returns the settings that choose what the results show.
func (s *Scenario) outputRows() []settings.Row {
	per := flags.Choice(&s.Per, measure.PerTime, measure.PerNode, measure.PerMessage, measure.PerRun)
	s.Per = "" // Choice has made the first word the default

	return settings.InSection(settings.OutputSection, []settings.Row{
		{
			Name: "metrics",
			Help: "comma-separated `names` of the metrics to print, or all; see gossip help simulate-metrics\n" +
				"--plot shows them too, unless --metric picks one",
			Var:      flags.New(new(string), "", "names", s.setMetrics, strings.Clone),
			Example:  "messages",
			For:      settings.Sweeps,
			Everyday: settings.Sweeps,
		},
		{
			Name: "per",
			Help: "break the results and the plot down by this `unit`: time, node, message or run (default: one " +
				"row for each combination of settings)",
			Var:     per,
			Example: "run",
			For:     settings.Sweeps,
		},
		{
			Name:    "against",
			Help:    "`name` of the swept setting or the metric on the x axis of --plot, like payload_bytes",
			Var:     flags.Text(&s.against, "", "the name of a setting or a metric"),
			Example: "messages",
			For:     settings.Sweeps,
		},
		{
			Name: "among",
			Help: "measure only these `nodes`, like 1..10, '10% hubs' or unaffected\n" +
				"see MEASURING SOME NODES in gossip help simulate",
			Form:    settings.Single,
			Domain:  settings.Text("a choice of nodes"),
			Example: "2..4",
			For:     settings.Sweeps | settings.Advise,
			Needs:   []*settings.Need{settings.Spreading},
			In: []settings.Override{{
				For: settings.Advise,
				Help: "the `nodes` that must not be declared dead during the incident, like 1..5 (default: " +
					"all)\n" +
					"unaffected means the nodes that no fault names",
			}},
		},
		{
			Name: "baseline",
			Help: "in a sweep, also print how the results differ from those with this `NAME=VALUE`, like " +
				"protocol=flood\n" +
				"see SWEEPS in gossip help simulate",
			Var:     flags.New(&s.baseline, "", "values", s.addBaseline, strings.Clone),
			Example: "protocol=flood",
			For:     settings.Sweeps,
		},
		switchRow("every-run", "also print the results of each individual run", settings.Sweeps),
		switchRow("trace-hash", "print a hash of all simulated events, to check that two simulations are identical",
			settings.Sweeps),
	})
}

// switchRow returns the row of a boolean flag.
func switchRow(name, help string, commands settings.Command) settings.Row {
	return settings.Row{
		Name:    name,
		Help:    help,
		Form:    settings.Single,
		Domain:  settings.DomainOf(settings.BoolValue),
		Neutral: "false",
		Example: "true",
		For:     commands,
	}
}
