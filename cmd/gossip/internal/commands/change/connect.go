package change

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
)

// NewConnect returns the command connect.
func NewConnect(c *running.Command) *cobra.Command {
	return edgeCommand(c, true, "connect", "Add a link between two nodes", `
Add a link between two nodes of the running network, making each a peer of the other. The command returns
when the link is up.

The change is applied to both nodes or to neither; a dead node gets it when it restarts. For protocols that care
which side opened a link, B is an outbound peer of A.`)
}

// NewDisconnect returns the command disconnect.
func NewDisconnect(c *running.Command) *cobra.Command {
	return edgeCommand(c, false, "disconnect", "Remove the link between two nodes", `
Remove the link between two nodes of the running network, so that they are no longer peers. The change is
applied to both nodes or to neither; a dead node gets it when it restarts. The command
warns if removing the link splits the network.`)
}

// edgeCommand returns the command connect or disconnect.
func edgeCommand(c *running.Command, connect bool, name, short, long string) *cobra.Command {
	var a, b int
	cmd := &cobra.Command{
		Use:     name + " A B",
		Short:   short,
		Long:    long + "\n\n" + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy, exit.NoSuchNode),
		Example: "  gossip " + name + " 3 9",
		Args:    syntax.Wants("a node ID", "a second node ID"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			a, b, err = parseEdge(c, args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runEdgeChange(cmd.Context(), c, connect, a, b)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c), complete.Nodes(c)),
	}

	return cmd
}

// parseEdge returns the two nodes that args name.
func parseEdge(c *running.Command, args []string) (a, b int, err error) {
	if a, err = nodeargs.Parse(c, args[0]); err != nil {
		return 0, 0, err
	}
	if b, err = nodeargs.Parse(c, args[1]); err != nil {
		return 0, 0, err
	}

	if a == b {
		return 0, 0, problem.Usagef("node %d cannot be its own peer: specify two different nodes", a).
			WithCommand(text.ListNodes())
	}
	return a, b, nil
}

// runEdgeChange connects or disconnects two nodes.
func runEdgeChange(ctx context.Context, c *running.Command, connect bool, a, b int) error {
	network, err := c.Open(a, b)
	if err != nil {
		return err
	}
	change := network.Disconnect
	if connect {
		change = network.Connect
	}

	baseline := network.Baseline()
	report, err := change(ctx, a, b)
	if err != nil {
		return err
	}

	netprint.NoteDead(c, report.Dead)
	netprint.NoteSplit(c, report.Components, report.Split)
	if err := printEdge(c, network.Record(), report); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}

func printEdge(c *running.Command, rec record.Network, report cluster.EdgeReport) error {
	if c.WantsJSON() {
		return c.PrintJSON(report)
	}

	p := c.PageFor(rec)
	outcome := edgeOutcome(report.Connected, report.Changed)
	p.Printf("%s and %s are %s\n", p.FullName(report.A), p.FullName(report.B), outcome)
	return nil
}

func edgeOutcome(connect, changed bool) string {
	switch {
	case connect && changed:
		return "connected"
	case connect:
		return "already connected"
	case changed:
		return "disconnected"
	}
	return "not connected"
}
