package cli

import (
	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

type restartNodeResult struct{ cluster.RestartReport }

func (r restartNodeResult) WriteText(p text.Page) error {
	printPeers(p, p.FullName(r.Node)+" restarted with", r.Peers)
	return nil
}

func newRestartNodeCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:        "restart-node NODE",
		Short:      "Restart a node in a new process",
		SuggestFor: []string{"kill"},
		Long: `
Restart a node: start a new process with the same ID, address and peers, and then stop the old one. The new
process fetches the messages from its peers if the protocol guarantees delivery, and from disk if the network
is durable. The command returns when the node's links are up; it does not wait for peers that do not respond.

A running node first hands its messages and shared state over to its peers, and the command warns if no peer takes
them within two seconds. A node that does not respond is killed, and a dead node is simply started again. If
the new process fails to start, nothing is changed. A node that has tokens on a ring keeps them.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy, exitNoSuchNode),
		Example: "  gossip restart-node 12",
		Args:    wants("a node ID"),
		RunE: func(cmd *cobra.Command, args []string) error {
			id, network, err := c.openNode(args[0])
			if err != nil {
				return err
			}
			r, err := network.RestartNode(cmd.Context(), id)
			if err != nil {
				return err
			}

			printErr := c.print(restartNodeResult{r}, network.Record())
			switch {
			case len(r.Unreachable) > 0:
				c.noteUnlessJSON("note: %s dead or not responding; a link comes up when its peer is back",
					text.NodesAre(r.Unreachable))
			case len(r.Peers) == 0 && len(network.Record().Nodes) > 1:
				c.noteUnlessJSON("note: no responding node has %s%d as a peer; "+
					"link it with gossip connect %[2]d NODE", text.NodePrefix, id)
			}
			c.noteDamage(id, r.Damage)
			if r.MessagesLost {
				c.noteMessagesLost(id)
			}
			return printErr
		},
		ValidArgsFunction: completeByPosition(c.completeNodes),
	}
}
