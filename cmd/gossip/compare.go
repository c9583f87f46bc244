package main

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/human"
	"gossip/internal/nodecmd"
	"gossip/internal/problem"
	"gossip/internal/study"
)

// compareOptions are the flags of compare, and the comparison that they describe.
type compareOptions struct {
	study.Comparison
	topology topologyArgs
	protocol nodecmd.ProtocolFlags
	nodes    int
}

func newCompareCommand(c *cli) *cobra.Command {
	var opts compareOptions
	cmd := &cobra.Command{
		Use:   "compare [KIND [PARAM]]",
		Short: "Compare the simulator with real processes",
		Long: `
Run the same topology, protocol and messages in real processes and in 100 simulated runs, and compare the
metrics (gossip help simulate-metrics). Without a KIND it is random 3. The real network is one of its own,
and is stopped at the end.

What the graph and the protocol determine must be equal. Else the metric is marked as DIFFERENT, and the
exit code is 3. Other metrics are inside or outside the range of 95 % of the runs.

With a --membership the degrees are compared, too. With swim an eighth of the nodes is killed at the end, to
compare how soon that is detected.

With --latency and --loss all links are that slow and lossy, on both sides. Without a --latency the simulator
takes over what was measured, and real messages take longer than simulated ones: many nodes share few
processors.

` + exitStatus(exitGoal, exitTimedOut),
		Example: `  gossip compare
  gossip compare circular -n 8 --protocol dedup --messages 10
  gossip compare random 4 --protocol rumor --param k=3 --seed 7 -o json
  gossip compare random 4 -n 100 --latency 50ms..200ms
  gossip compare -n 32 --membership swim
  gossip compare full -n 8 --protocol averaging`,
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := opts.parse(args, cmd.Flags().Changed); err != nil {
				return err
			}
			return runCompare(cmd.Context(), c, &opts)
		},
		ValidArgsFunction: completeTopology,
	}
	fs := cmd.Flags()
	fs.VarP(human.IntFlag(&opts.nodes, 16, 1, 256), "num-nodes", "n", "number of nodes")
	opts.topology.addFlags(fs)
	opts.protocol.AddFlags(fs)
	fs.Var(human.IntFlag(&opts.Messages, 5, 1, 1000), "messages",
		"number of messages, the first from node 1, the second from node 2, and so on")
	addLinkFlags(fs, &opts.Network.Latency, &opts.Network.Between, &opts.Network.Loss)
	fs.DurationVar(&opts.Timeout, "timeout", 30*time.Second,
		"how long a message may take to be everywhere, and the network to be quiet")
	registerProtocolCompletions(cmd)
	return cmd
}

// parse reads the arguments and checks the flags. given reports whether a flag was set.
func (o *compareOptions) parse(args []string, given func(flag string) bool) (err error) {
	if o.Protocol, err = o.protocol.Parse(); err != nil {
		return err
	}
	if info := o.Protocol.Info(); info.Aggregates && given("messages") {
		return problem.Usagef("protocol %s computes a mean and spreads no messages, "+
			"so --messages has no meaning", info.Name).
			WithHint("leave it out; the mean is that of the ids of the nodes")
	}
	if o.Timeout <= 0 {
		return problem.Usagef("--timeout must be more than 0").WithHint("30s is the default")
	}
	o.Spec, o.Graph, err = o.topology.layOut(args, o.nodes, given("num-nodes"), 0)
	return err
}

func runCompare(ctx context.Context, c *cli, opts *compareOptions) error {
	opts.topology.noteSeedAndIDs(c, opts.Spec, opts.Graph)
	defer holdSignals()() // until the network is stopped
	report, err := opts.Run(ctx)
	if err != nil {
		return err
	}
	if err := c.print(report); err != nil {
		return err
	}
	return report.Disagreement()
}
