package cli

import (
	"cmp"
	"context"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/core/gossip"
	"gossip/internal/files/nodename"
	"gossip/internal/live/realrun"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

const maxComparedNodes = 256

// compareOptions are the flags of compare, and the comparison that they describe.
type compareOptions struct {
	realrun.Comparison
	topology topologyArgs
	protocol nodecmd.ProtocolFlags
	preset   presetArgs
	links    linkArgs
	data     dataArgs
	nodes    int
	faults   []string
	open     nodecmd.OpenFlag
}

func newCompareCommand(c *cli) *cobra.Command {
	var opts compareOptions
	cmd := &cobra.Command{
		Use:   "compare [TOPOLOGY [PARAM]]",
		Short: "Compare the simulator with real processes",
		Long: `
Run the same topology, protocol and messages once with real processes and 100 times in the simulator, and
compare the metrics (see gossip help simulate-metrics). TOPOLOGY and PARAM choose the graph; the default is
random 3, unless the protocol is designed for more peers. The real network is temporary, and is stopped afterwards.

A deterministic metric, one that depends only on the graph and the protocol, must be equal on both sides. If
it is not, it is marked DIFFERENT and the exit code is 3. Every other metric is marked as inside or outside
the range that covers 95% of the simulated runs.

Latencies, --loss, --upload and --processing-delay apply to both sides. Without any latency, the simulator uses
the latency measured on the real network. Real messages then take longer than simulated ones, because many nodes
share a few CPU cores.

With --fault or --subscribers, both sides have the same Byzantine nodes and subscribers. The messages come from
the honest subscribers in turn, and the metrics count only these.

With --compress, bytes are not deterministic: the size of a frame depends on the times of its messages, which
differ between the two sides. Real times also include the time to compress.

With --membership, the node degrees are compared as well. If every node knows all members, as with swim, an
eighth of the nodes are killed at the end to compare failure detection times.

With protocol learning, both sides learn for 10 cycles, and the test errors are compared.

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
	fs.VarP(flags.Int(&opts.nodes, 16, 1, maxComparedNodes), "num-nodes", "n", "number of nodes")
	opts.topology.addTo(cmd)
	opts.preset.addTo(cmd)
	opts.protocol.AddFlags(fs)
	fs.BoolVar(&opts.Signed, "signed", false, nodecmd.SignedUsage)
	fs.BoolVar(&opts.Compress, "compress", false, nodecmd.CompressUsage)
	fs.Var(flags.Int(&opts.Messages, 5, 0, 1000), "messages",
		"number of messages to publish: the first from node 1, the second from node 2, and so on; "+
			"0 compares a membership alone")
	fs.Var(flags.BoundedSize(&opts.Size, 0, gossip.DefaultTextLimit), "size",
		"`size` of the text of each message, like 100KB (default: a few bytes)")
	addEntropyFlag(fs, &opts.Entropy)
	fs.StringArrayVar(&opts.faults, "fault", nil,
		"a drop, corrupt or lie `fault` for the whole run, such as 'drop 30%'; can be repeated")
	fs.Var((*flags.Fraction)(&opts.Subscribers), "subscribers",
		"`fraction` of the nodes that subscribe to the topic of the messages, like 50% (default: all)")
	opts.data.AddTo(fs)
	opts.links.addWithTables(fs, &opts.topology)
	fs.DurationVar(&opts.Timeout, "timeout", 30*time.Second,
		"maximum time to wait for each message to reach every node and for the network to become idle; the "+
			"default does not count long timers of the protocol")
	opts.open.AddTo(fs)
	registerProtocolCompletions(cmd)
	return cmd
}

// parse reads the arguments and checks the flags. given reports whether a flag was set.
func (o *compareOptions) parse(args []string, given func(flag string) bool) (err error) {
	if args, err = o.preset.apply(args, o.nodes, &o.topology, &o.protocol); err != nil {
		return err
	}
	if o.Protocol, err = o.protocol.Parse(); err != nil {
		return err
	}
	if err := nodecmd.CheckSigned(o.Protocol, o.Signed); err != nil {
		return err
	}
	for _, flag := range []string{"messages", "entropy"} {
		if info := o.Protocol.Info(); info.Aggregates() && given(flag) {
			return problem.Usagef("protocol %s computes a %s and spreads no messages, so --%s does not apply",
				info.Name, info.Statistic, flag).WithHint("omit it; the inputs of the nodes are their IDs")
		}
	}
	if err := o.parseData(given); err != nil {
		return err
	}
	if given("entropy") && (!o.Compress || o.Size == 0) {
		return scenario.UnusedEntropyError()
	}
	o.Spec, o.Graph, err = o.topology.layOut(args, o.nodes, given("num-nodes"), 0, o.Protocol)
	if err != nil {
		return err
	}
	if o.Graph.Len() > maxComparedNodes && o.Spec.Kind != topology.File {
		return problem.Usagef("the matrix or the zones have %d nodes, but compare starts at most %d",
			o.Graph.Len(), maxComparedNodes).WithHint("give --zone-sizes with percentages, and a smaller -n")
	}
	o.Patient = !given("timeout")
	if o.Timeout <= 0 {
		return problem.Usagef("--timeout must be positive").WithHint("the default is 30s")
	}
	if o.Protocol.Info().Aggregates() && (given("fault") || given("subscribers")) {
		return problem.Usagef("real processes do not support --fault or --subscribers with an aggregation protocol").
			WithHint("omit it, or use gossip simulate")
	}
	return o.parseFaults()
}

// parseData reads the data of a protocol that learns, and refuses the flags of messages for it.
func (o *compareOptions) parseData(given func(flag string) bool) (err error) {
	info := o.Protocol.Info()
	if o.Data, err = o.data.read(info); err != nil || !info.Learns() {
		return err
	}
	for _, flag := range []string{"messages", "size", "subscribers", "timeout"} {
		if given(flag) {
			return problem.Usagef("protocol %s trains a model, so --%s does not apply", info.Name, flag).
				WithHint("omit it; both sides learn for 10 cycles, whose length --param interval sets")
		}
	}
	o.Messages = 0
	return nil
}

// parseFaults accepts the faults that do not depend on time: the two sides publish at different times.
func (o *compareOptions) parseFaults() error {
	for _, text := range o.faults {
		f, err := fault.ParseWithNames(text, fault.Clock{}, nodename.FromFile(o.Graph.FileInfo()))
		if err != nil {
			return problem.AsUsage(err)
		}
		if !f.IsByzantine() || !f.IsPermanent() {
			return problem.Usagef("fault %q: compare supports only drop, corrupt and lie, without times", text).
				WithHint("gossip run and gossip simulate take the same flags, and every fault")
		}
		o.Faults = append(o.Faults, f)
	}
	return cmp.Or(scenario.CheckFaults(o.Faults, o.Graph.Len()), scenario.CheckLies(o.Faults, o.Protocol))
}

func runCompare(ctx context.Context, c *cli, opts *compareOptions) (err error) {
	if opts.Nodes.Open, err = opts.open.OnLoopback(c.getenv); err != nil {
		return err
	}
	opts.Network, err = opts.links.network(c, &opts.topology, opts.Spec, opts.Graph, opts.Protocol)
	if err != nil {
		return err
	}
	opts.preset.printNotes(c)
	opts.data.printNotes(c, opts.Graph.Len())
	c.noteAdaptations(opts.Protocol)
	c.noteNetwork(opts.Protocol.Notes(gossip.Workload{
		Nodes: opts.Graph.Len(), Messages: min(opts.Messages, 1), Size: opts.Size, // they are published in turn
		LosesPackets: opts.Network.Loss > 0, ChangesTexts: opts.Faults.Has(fault.Corrupt) && !opts.Signed,
	})...)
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
