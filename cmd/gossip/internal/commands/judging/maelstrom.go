package judging

import (
	"context"
	"log/slog"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/param"
	"gossip/internal/model/settings"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/maelstrom"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// These are the defaults of the topology and of the parameter linger. In the topology hubs, a message takes two hops,
// and still arrives if one of the two hubs fails. A linger of 80 ms, unlike 100 ms, keeps the slowest message below
// 300 ms as Maelstrom measures it. BenchmarkMaelstrom measures the alternatives.
const (
	maelstromTopology = topology.Hubs
	maelstromLinger   = "80ms"
)

// givenTopology is the value of TOPOLOGY that selects the topology that Maelstrom sends.
const givenTopology = "given"

type maelstromOptions struct {
	network netspec.TopologyArgs
	counter bool
}

// NewMaelstrom returns the command maelstrom.
func NewMaelstrom(c *running.Command) *cobra.Command {
	var o maelstromOptions
	var cfg maelstrom.Config
	cmd := &cobra.Command{
		Use:   "maelstrom [TOPOLOGY [PARAM]]",
		Short: "Run as a node under Jepsen's Maelstrom test harness",
		Long: `
Run as a node under Maelstrom, Jepsen's workbench for testing distributed systems. Maelstrom starts the nodes
itself, and exchanges JSON messages with them on standard input and standard output. The broadcast and g-set
workloads are served with gossip messages, and g-counter and pn-counter with the shared state.

The default TOPOLOGY is ` + maelstromTopology + `; see gossip help topologies. With the topology "given", the
nodes use the topology that Maelstrom sends. Only the broadcast workload sends one.

The parameter linger, the time for which a node collects packets into one batch, defaults to
` + maelstromLinger + ` for every protocol. doc/reference/judge.md has the command line for Maelstrom.

` + exit.Status(),
		Example: `  maelstrom test -w broadcast --node-count 25 --time-limit 20 --rate 100 \
    --latency 100 --bin bin/gossip -- maelstrom
  gossip maelstrom given --protocol plumtree --param linger=0`,
		Args:              netspec.WantsTopology("[TOPOLOGY]"),
		ValidArgsFunction: complete.Topology,
		PreRunE: func(_ *cobra.Command, args []string) error {
			return o.parse(c, &cfg, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runMaelstrom(cmd.Context(), c, cfg)
		},
	}

	fs := cmd.Flags()
	fs.BoolVar(&o.counter, "counter", false,
		"for the g-counter and pn-counter workloads: answer reads with 0 instead of [] before the first add")
	o.network.AddTo(cmd, settings.Maelstrom)
	// Each node generates the graph itself, so all nodes need the same seed. Marking the seed as given keeps a node
	// from drawing a random one.
	o.network.Seed.Given = true
	complete.Register(cmd, map[string]complete.Func{"protocol": complete.Protocols, "param": complete.Params})
	return cmd
}

// parse fills in the config from the arguments and flags.
func (o *maelstromOptions) parse(c *running.Command, cfg *maelstrom.Config, args []string) (err error) {
	cfg.Log = slog.New(slog.NewTextHandler(c.Err, nil))
	cfg.Counter = o.counter
	if cfg.Protocol, err = o.parseProtocol(); err != nil {
		return err
	}

	args = scenario.NormalizeTopology(args)
	if len(args) == 0 {
		args = []string{maelstromTopology}
	}
	if args[0] == givenTopology {
		return o.checkGivenTopology(args)
	}
	return o.useOwnTopology(c, cfg, args)
}

func runMaelstrom(ctx context.Context, c *running.Command, cfg maelstrom.Config) error {
	noteAdaptations(c, cfg.Protocol)
	if c.ErrTerminal {
		c.Inform("waiting for Maelstrom messages on standard input; see gossip maelstrom --help")
	}
	return maelstrom.Run(ctx, cfg, c.In, c.Out)
}

// checkGivenTopology refuses the arguments and flags that describe a graph, since Maelstrom chooses the graph.
func (o *maelstromOptions) checkGivenTopology(args []string) error {
	if len(args) > 1 || slices.ContainsFunc(o.network.Names(), o.shapesGraph) {
		return problem.Usagef("topology %s takes no parameters", givenTopology).
			WithHint("choose the topology with Maelstrom's own --topology flag")
	}
	return nil
}

// useOwnTopology makes the node take its peers from the graph that args describe, instead of from Maelstrom.
func (o *maelstromOptions) useOwnTopology(c *running.Command, cfg *maelstrom.Config, args []string) error {
	if _, err := topology.Lookup(args[0]); err != nil {
		hint := problem.HintOf(err) + "\nto use the topology that Maelstrom sends, choose given"
		return problem.Usagef("%v", err).WithHint(hint)
	}
	spec, err := o.network.GraphSpec(args)
	if err != nil {
		return err
	}

	// The graph is generated only when Peers is called, because the number of nodes is unknown until Maelstrom sends
	// it. Dialer is called later, and uses the same graph.
	var graph *topology.Graph
	cfg.Peers = func(id, n int) (_ []int, err error) {
		if graph, err = maelstromGraph(c, spec, n); err != nil {
			return nil, err
		}
		return graph.NeighborIDs(id), nil
	}
	cfg.Dialer = func(a, b int) int { return graph.Dialer(a, b) }
	return nil
}

func (o *maelstromOptions) parseProtocol() (*gossip.Protocol, error) {
	name := o.network.Text("protocol")
	info, lookupErr := catalog.LookupProtocol(name)
	if lookupErr != nil && isMembership(name) {
		return nil, problem.Usagef("%s is a membership, and not a protocol that spreads messages", name).
			WithHint("gossip maelstrom supports no membership; choose another protocol, or omit --protocol")
	}
	if !info.SpreadsMessages() {
		return nil, problem.Usagef("protocol %s %s and spreads no messages", info.Name, info.Task.Work).
			WithHint("choose another protocol, or omit --protocol")
	}

	if !o.network.Params.Has("linger") {
		o.network.Params = append(o.network.Params, param.Setting{Name: "linger", Value: maelstromLinger})
	}
	return o.network.Protocol()
}

// isMembership reports whether the catalog has a membership with this name.
func isMembership(name string) bool {
	_, err := catalog.LookupMembership(name)
	return err == nil
}

// maelstromGraph returns the graph for a test with n nodes.
func maelstromGraph(c *running.Command, spec topology.Spec, n int) (*topology.Graph, error) {
	spec.N = n
	graph, err := topology.Generate(spec)
	if err != nil {
		return nil, problem.AsUsage(err)
	}

	if graph.Len() != n { // only a graph from a file can have another size
		return nil, problem.Usagef("the topology file has %s, but the test has %d",
			text.Amount(graph.Len(), "node"), n).WithHint("change Maelstrom's --node-count")
	}
	c.PrintNotes(note.Of(note.Graph, graph.FileInfo().Note())...)
	return graph, nil
}

// shapesGraph reports whether the named setting is a parameter of a topology or an option for reading a graph file.
func (o *maelstromOptions) shapesGraph(name string) bool {
	section := o.network.Flag(name).Section
	return section == settings.TopologySection || section == settings.FileSection
}

// noteAdaptations prints a note for each parameter whose given or default value was changed. A protocol may model a
// real system; noteAdaptations also prints a note for each value that this system would refuse.
func noteAdaptations(c *running.Command, protocol *gossip.Protocol) {
	for _, a := range protocol.Adaptations() {
		c.Note("%s", a.String())
	}
	c.PrintNotes(note.Of(note.General, protocol.ParamNotes()...)...)
}
