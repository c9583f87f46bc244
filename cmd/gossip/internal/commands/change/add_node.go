package change

import (
	"cmp"
	"context"
	"math/rand/v2"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/core/gossip"
	"gossip/internal/model/flags"
)

// addNodeOptions are the flags of add-node.
type addNodeOptions struct {
	cluster.AddOptions
	peerList string // the value of --peers, which becomes AddOptions.Peers
	seed     flags.Seed
	port     int // the value of --port; AddOptions.Port points to it only if the flag was given
}

// NewAddNode returns the command add-node.
func NewAddNode(c *running.Command) *cobra.Command {
	var opts addNodeOptions
	cmd := &cobra.Command{
		Use:   "add-node [--peers 3,7 | --degree 3]",
		Short: "Add a node to the running network",
		Long: `
Add a node to the running network and link it to the nodes listed in --peers, or to randomly chosen nodes.
The command returns when the links are up.

If the protocol guarantees delivery, as flood does, the new node first fetches the messages that were sent before it
joined. Topics, tags, faults and --values that were set for all nodes apply to the new node too.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy, exit.NoSuchNode),
		Example: "  gossip add-node\n  gossip add-node --peers 3,7\n  gossip add-node --degree 4 --seed 7",
		Args:    syntax.Wants(),
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			return opts.parse(c, cmd.Flags())
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runAddNode(cmd.Context(), c, &opts)
		},
	}

	fs := cmd.Flags()
	fs.StringVar(&opts.peerList, "peers", "", "comma-separated `IDs` or names of the new node's peers, such as 3,7")
	fs.Var(flags.Int(&opts.Degree, 0, 1, gossip.MaxNodeID), "degree",
		"number of peers to choose at random (default: as many as the other nodes have on average)\n"+
			`in the topology "dial" with static peers, the default is the number of links that each node opens`)
	fs.Lookup("degree").DefValue = "0" // the usage text describes the default
	fs.Var(&opts.seed, "seed", "seed for the random choice of peers (default: random)")
	fs.Var(flags.Int(&opts.port, 0, 0, 65535), "port",
		"`port` that the new node listens on; 0 picks a free port (default: the next port in sequence)\n"+
			"if that port is busy and the network was started with --ports-origin 0, a free port is used")
	nodecmd.AddSubscribeFlag(fs, &opts.Topics)
	nodecmd.AddTagFlag(fs, &opts.Tags, "tag of the new node, as `NAME=VALUE`; can be repeated")

	syntax.MarkExclusive(cmd, "peers", "degree")
	complete.Register(cmd, map[string]complete.Func{"peers": complete.NodeList(c), "subscribe": complete.Topics(c)})
	return cmd
}

// parse completes the AddOptions from the flags.
func (o *addNodeOptions) parse(c *running.Command, given *pflag.FlagSet) (err error) {
	if given.Changed("port") {
		o.Port = &o.port
	}
	if given.Changed("peers") {
		if o.Peers, err = nodeargs.ParseList(c, o.peerList); err != nil {
			return problem.Wrap(err, "invalid value %q for --peers", o.peerList)
		}
	}
	return nil
}

func runAddNode(ctx context.Context, c *running.Command, opts *addNodeOptions) error {
	network, err := c.Open(opts.Peers...)
	if err != nil {
		return err
	}

	opts.Seed = opts.seed.Value
	seedIsRandom := len(opts.Peers) == 0 && !opts.seed.Given
	if seedIsRandom {
		opts.Seed = rand.Uint64N(netspec.RandomSeedLimit)
	}

	baseline := network.Baseline()
	report, err := network.AddNode(ctx, opts.AddOptions)
	if err != nil {
		return err
	}

	if seedIsRandom {
		netprint.NoteRandomSeed(c, opts.Seed)
	}
	rec := network.Record()
	noteMissingData(c, rec, report.Node.ID)
	if err := c.PrintFor(rec, netprint.NewStartedNode(&rec, report.Node, report.Peers)); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}

// noteMissingData says what a new node gets in place of the data that files gave to the other nodes.
func noteMissingData(c *running.Command, rec record.Network, id int) {
	if links := rec.Links(); links.Table != nil && !links.Table.Covers(id-1) {
		latency := cmp.Or(links.Between, links.Latency).TextOrEmpty()
		c.UnlessJSON().Note("the latency table has no times for the new node, so its links have the latency %s",
			cmp.Or(latency, "0s"))
	}

	if !rec.HasInput(id) && slices.ContainsFunc(rec.IDs(), rec.HasInput) {
		c.PrintNotes(note.Newf("the input of the new node is its ID").
			Offer("to change it", "set-input", "NUMBER", "--node", id))
	}
}
