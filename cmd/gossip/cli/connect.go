package cli

import (
	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

func newConnectCommand(c *cli) *cobra.Command {
	return edgeCommand(c, true, "connect", "Add a link between two nodes", `
Add a link between two nodes of the running network, making each a peer of the other. The command returns
when the link is up. The change is applied to both nodes or to neither. For protocols that distinguish
outbound from inbound peers, A has dialed B.`)
}

func newDisconnectCommand(c *cli) *cobra.Command {
	return edgeCommand(c, false, "disconnect", "Remove the link between two nodes", `
Remove the link between two nodes of the running network, so that they are no longer peers. The change is
applied to both nodes or to neither, except that a dead node is skipped with a warning. The command also
warns if removing the link splits the network.`)
}

// edgeCommand returns the command connect or disconnect.
func edgeCommand(c *cli, connect bool, name, short, long string) *cobra.Command {
	return &cobra.Command{
		Use:     name + " A B",
		Short:   short,
		Long:    long + "\n\n" + exitStatus(exitTimedOut, exitNotRunning, exitBusy, exitNoSuchNode),
		Example: "  gossip " + name + " 3 9",
		Args:    wants("a node ID", "a second node ID"),
		RunE: func(cmd *cobra.Command, args []string) error {
			a, err := c.parseNode(args[0])
			if err != nil {
				return err
			}
			b, err := c.parseNode(args[1])
			if err != nil {
				return err
			}
			if a == b {
				return problem.Usagef("node %d cannot be its own peer: specify two different nodes", a).
					WithHint(text.NodesHint)
			}
			network, err := c.open(a, b)
			if err != nil {
				return err
			}
			change, outcome, already := network.Disconnect, "disconnected", "not connected"
			if connect {
				change, outcome, already = network.Connect, "connected", "already connected"
			}
			report, err := change(cmd.Context(), a, b)
			if err != nil {
				return err
			}
			c.noteDead(report.Dead)
			c.noteSplit(report.Components, report.Split)
			if c.wantsJSON() {
				return c.printJSON(report)
			}
			if !report.Changed {
				outcome = already
			}
			p := c.page(network.Record())
			p.Printf("%s and %s are %s\n", p.FullName(a), p.FullName(b), outcome)
			return nil
		},
		ValidArgsFunction: completeFirst(c.completeNodes, c.completeNodes),
	}
}
