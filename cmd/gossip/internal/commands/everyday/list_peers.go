package everyday

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
)

// NewListPeers returns the command list-peers.
func NewListPeers(c *running.Command) *cobra.Command {
	const maxDepth = 1_000_000 // no network has longer paths
	var node, depth int

	cmd := &cobra.Command{
		Use:   "list-peers NODE [--depth K]",
		Short: "List the peers of a node",
		Long: `
List the peers of a node: the nodes that it knows and sends messages to. A peer is marked (link down) if
the node has no connection to it, such as after a crash or in a partition.

With --depth K, the command also lists the peers of those peers, and so on, as a tree of K levels. Each node
is expanded only once; where it appears again, it is marked with an ellipsis (…).

In the topology "dial", a peer is marked outbound if NODE opened the link, and inbound if the peer did.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: "  gossip list-peers 4\n  gossip list-peers 4 --depth 3",
		Args:    syntax.Wants("a node ID"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			node, err = nodeargs.Parse(c, args[0])
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runListPeers(cmd.Context(), c, node, depth)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c)),
	}

	cmd.Flags().Var(flags.Int(&depth, 1, 1, maxDepth), "depth", "number of levels of peers to list")
	return cmd
}

func runListPeers(ctx context.Context, c *running.Command, node, depth int) error {
	network, err := c.Open(node)
	if err != nil {
		return err
	}

	peers, err := observe.Peers(ctx, network, node, depth)
	if err != nil {
		return err
	}
	return c.PrintFor(network.Record(), peers)
}
