package cli

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
)

func newListPeersCommand(c *cli) *cobra.Command {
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

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode),
		Example: "  gossip list-peers 4\n  gossip list-peers 4 --depth 3",
		Args:    wants("a node ID"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			node, err = c.parseNode(args[0])
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runListPeers(cmd.Context(), c, node, depth)
		},
		ValidArgsFunction: completeByPosition(c.completeNodes),
	}

	cmd.Flags().Var(flags.Int(&depth, 1, 1, maxDepth), "depth", "number of levels of peers to list")
	return cmd
}

func runListPeers(ctx context.Context, c *cli, node, depth int) error {
	network, err := c.open(node)
	if err != nil {
		return err
	}

	peers, err := observe.Peers(ctx, network, node, depth)
	if err != nil {
		return err
	}
	return c.print(peers, network.Record())
}
