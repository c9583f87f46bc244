package study

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/live/realrun"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// compareOptions are the flags of compare, and the comparison that they describe.
type compareOptions struct {
	realrun.Comparison
	network netspec.NetworkArgs
	open    nodecmd.OpenFlag
}

// NewCompare returns the command compare.
func NewCompare(c *running.Command) *cobra.Command {
	var opts compareOptions
	cmd := &cobra.Command{
		Use:   "compare [TOPOLOGY [PARAM]]",
		Short: "Compare the simulator with real processes",
		Long: `
Compare the simulator with real nodes, to check that both give the same results. This command does not compare
protocols. For that, give simulate a list:

  gossip simulate --protocol flood,rumor

The same experiment runs once on a temporary network of real processes, and 100 times in the simulator. TOPOLOGY is
random-regular by default; gossip help topologies lists the others.

[details]
A deterministic metric, one that depends only on the graph and the protocol, must be equal on both sides. If
it is not, it is marked DIFFERENT and the exit code is 3. Every other metric is marked as inside or outside
the range that covers 95% of the simulated runs. gossip help simulate-metrics defines the metrics.

The network flags apply to both sides. Without any latency, the simulator uses
the latency measured on the real network. Real messages then take longer than simulated ones, because many nodes
share a few CPU cores.

With --fault or --subscribers, the same nodes misbehave or subscribe on both sides, and the metrics count only the
honest subscribers.

With --membership, the node degrees are compared as well. If every node knows all members, as with swim, an
eighth of the nodes are killed at the end to compare failure detection times. With --protocol learning, the test
errors after 10 cycles are compared.

` + exit.Status(exit.GoalMissed, exit.TimedOut, exit.Inconclusive),
		Example: `  gossip compare
  gossip compare circular -n 8 --protocol dedup --messages 10
  gossip compare random-regular 4 --protocol rumor --param k=3 --seed 7 -o json
  gossip compare random-regular 4 -n 100 --latency 50ms..200ms
  gossip compare -n 32 --membership swim
  gossip compare full -n 8 --protocol averaging`,
		Args: cobra.ArbitraryArgs,
		PreRunE: func(cmd *cobra.Command, args []string) error {
			return opts.parse(cmd.Context(), c, args)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runCompare(cmd.Context(), c, &opts)
		},
		ValidArgsFunction: complete.Topology,
	}

	fs := cmd.Flags()
	opts.network.AddTo(cmd, settings.Compare)
	fs.DurationVar(&opts.Timeout, "timeout", 30*time.Second,
		"maximum time to wait for each message to reach every node, and for the network to become idle\n"+
			"unless you set it, time spent waiting for the protocol's long timers does not count")
	opts.open.AddTo(fs)
	netspec.ExplainRefusals(cmd, settings.Compare)

	sections := map[settings.Section]string{settings.RunSection: "scenario * timeout open"}
	helppage.GroupFlags(cmd, netspec.FlagGroups(sections)...)
	return cmd
}

// parse reads the arguments and checks the flags.
func (o *compareOptions) parse(ctx context.Context, c *running.Command, args []string) (err error) {
	if err := o.network.Read(ctx, args, netspec.NoOtherHosts); err != nil {
		return err
	}

	o.Setup = *o.network.Setup
	o.Graph = o.network.Graph
	o.Unseeded = !o.network.HasSeed()
	hasTimeout := o.network.IsGiven("timeout")
	o.Patient = !hasTimeout

	info := o.Protocol.Info()
	switch {
	// -n enforces the limit itself, but a latency matrix or --zone-sizes can also set the number of nodes.
	case o.Nodes > scenario.MaxComparedNodes && o.Topology.Kind != topology.File:
		return problem.Usagef("the matrix or the zones have %d nodes, but compare starts at most %d",
			o.Nodes, scenario.MaxComparedNodes).WithHint("give --zone-sizes with percentages, and a smaller -n")
	case info.Learns() && hasTimeout:
		return problem.Usagef("protocol %s trains a model, so --timeout does not apply", info.Name).
			WithHint("omit it; both sides learn for 10 cycles, whose length --param interval sets")
	case o.Timeout <= 0:
		return problem.Usagef("--timeout must be positive").WithHint("the default is 30s")
	}

	o.Options.Open, err = o.open.OnLoopback(c.Getenv)
	return err
}

func runCompare(ctx context.Context, c *running.Command, opts *compareOptions) error {
	if c.WantsJSON() {
		c.PrintNotes(opts.network.Notes()...)
	}

	release := running.HoldSignals() // a second Ctrl-C must not keep Run from stopping the temporary network
	defer release()
	report, err := opts.Run(ctx)
	if err == nil {
		err = c.Print(report)
	}
	if !c.WantsJSON() {
		opts.network.PrintBriefNotes(c)
	}
	if err != nil || len(report.Metrics) == 0 { // there is no text that names the seed
		opts.network.NoteSeed(c)
	}

	if err != nil {
		return err
	}
	return report.Disagreement()
}
