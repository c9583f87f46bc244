package main

import (
	"context"
	"log/slog"

	"github.com/spf13/cobra"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/maelstrom"
	"gossip/internal/nodecmd"
	"gossip/internal/problem"
	"gossip/topology"
)

// doc/maelstrom.md has the measurements behind these defaults.
const (
	maelstromTopology = topology.Hubs
	maelstromProtocol = "dedup"
	maelstromLinger   = "80ms"
)

// givenTopology stands for the topology that Maelstrom sends.
const givenTopology = "given"

type maelstromOptions struct {
	layout   topologyArgs
	protocol nodecmd.ProtocolFlags
	counter  bool
}

func newMaelstromCommand(c *cli) *cobra.Command {
	var o maelstromOptions
	cmd := &cobra.Command{
		Use:   "maelstrom [TOPOLOGY [PARAM]]",
		Short: "Be a node of Jepsen's Maelstrom, an outside judge",
		Long: `
Be a node of Maelstrom, the workbench of Jepsen: read its lines of JSON from standard input, and write ours
to standard output. Maelstrom starts the nodes itself. They serve the workloads broadcast and g-set with
messages, and g-counter and pn-counter with the shared state.

TOPOLOGY is ` + maelstromTopology + ` unless you name another, see gossip help topologies. With "given"
the nodes take the one that Maelstrom sends; only the workload broadcast sends one.

Every protocol has linger=` + maelstromLinger + ` unless you set it. doc/maelstrom.md has the figures to
expect.

` + exitStatus(),
		Example: `  maelstrom test -w broadcast --node-count 25 --time-limit 20 --rate 100 \
    --latency 100 --bin bin/gossip -- maelstrom
  gossip maelstrom given --protocol plumtree --param linger=0`,
		Args:              wants("[TOPOLOGY]", "[the parameter of the topology]"),
		ValidArgsFunction: completeTopology,
		RunE: func(cmd *cobra.Command, args []string) error {
			return runMaelstrom(cmd.Context(), c, o, args)
		},
	}
	fs := cmd.Flags()
	o.protocol.AddFlagsWithoutMembership(fs, maelstromProtocol)
	fs.BoolVar(&o.counter, "counter", false, "answer a read with 0 and not [] before the first add")
	o.layout.addFlags(fs)
	o.layout.seed.Given = true // each node generates the graph, so none may draw a seed
	fs.Lookup("seed").Usage = "of a random graph (default 0)"
	registerCompletions(cmd, map[string]completer{"protocol": completeProtocols, "param": completeParams})
	return cmd
}

func runMaelstrom(ctx context.Context, c *cli, o maelstromOptions, args []string) (err error) {
	cfg := maelstrom.Config{Log: slog.New(slog.NewTextHandler(c.err, nil)), Counter: o.counter}
	if cfg.Protocol, err = o.parseProtocol(); err != nil {
		return err
	}
	if len(args) == 0 {
		args = []string{maelstromTopology}
	}
	if args[0] != givenTopology {
		if _, err := topology.Lookup(args[0]); err != nil {
			hint := problem.HintOf(err) + "\nMaelstrom's own is called given"
			return problem.Usagef("%v", err).WithHint(hint)
		}
		spec, err := o.layout.specWithoutSize(args)
		if err != nil {
			return err
		}
		cfg.Peers = func(id, n int) ([]int, error) { return neighborsIn(spec, id, n) }
	} else if len(args) > 1 || len(o.layout.values) > 0 {
		return problem.Usagef("topology %s takes no parameters", givenTopology).
			WithHint("Maelstrom's own --topology chooses it")
	}
	if c.errTerminal {
		c.note("waiting for Maelstrom's lines on standard input; see gossip maelstrom --help")
	}
	return maelstrom.Run(ctx, cfg, c.in, c.out)
}

func (o *maelstromOptions) parseProtocol() (*gossip.Protocol, error) {
	if info, _ := gossip.LookupProtocol(o.protocol.Name); info.Aggregates {
		return nil, problem.Usagef("protocol %s computes a mean and spreads no messages", info.Name).
			WithHint("choose another, or leave --protocol out")
	}
	if !o.protocol.Params.Has("linger") {
		o.protocol.Params = append(o.protocol.Params, gossip.Setting{Name: "linger", Value: maelstromLinger})
	}
	return o.protocol.Parse()
}

// neighborsIn returns the neighbors of a node in a graph of n nodes.
func neighborsIn(spec topology.Spec, id, n int) ([]int, error) {
	spec.N = n
	graph, err := topology.Generate(spec)
	if err != nil {
		return nil, problem.AsUsage(err)
	}
	if graph.Len() != n {
		return nil, problem.Usagef("the file has %s, and the test has %d",
			human.Amount(graph.Len(), "node"), n).WithHint("change Maelstrom's --node-count")
	}
	return graph.NeighborIDs(id), nil
}
