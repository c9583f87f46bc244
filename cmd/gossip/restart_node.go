package main

import (
	"github.com/spf13/cobra"

	"gossip/internal/cluster"
	"gossip/internal/human"
)

type restartNodeResult struct{ cluster.RestartReport }

func (r restartNodeResult) WriteText(p human.Page) error {
	printPeers(p, p.Name(r.Node)+" restarted with", r.Peers)
	return nil
}

func newRestartNodeCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:        "restart-node NODE",
		Short:      "Replace the process of a node by a new one",
		SuggestFor: []string{"kill"},
		Long: `
Start a new process for a node, with the same number, address and peers, and then end the old one. It gets
the messages from its peers, and from its disk if the network is durable. The command returns when its links
are up; it does not wait for peers that do not answer.

A node that runs first hands on what it has accepted, and a warning says if no peer took it within two
seconds. A node that does not answer is killed, and one that has died is started again. If the new process
does not come up, nothing is changed.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy, exitNoSuchNode),
		Example: "  gossip restart-node 12",
		Args:    wants("the number of a node"),
		RunE: func(cmd *cobra.Command, args []string) error {
			id, network, err := c.openNode(args[0])
			if err != nil {
				return err
			}
			r, err := network.RestartNode(cmd.Context(), id)
			if err != nil {
				return err
			}
			err = c.print(restartNodeResult{r}, network.State())
			switch {
			case len(r.Unreachable) > 0:
				c.noteUnlessJSON("note: %s dead or did not answer: the link comes up when it is back",
					human.NodesAre(r.Unreachable))
			case len(r.Peers) == 0 && len(network.State().Nodes) > 1:
				c.noteUnlessJSON("note: nobody who answers knows %s%d: "+
					"gossip connect %[2]d NODE joins it to others", human.NodePrefix, id)
			}
			c.noteDamage(id, r.Damage)
			c.noteMessagesLost(id, r.MessagesLost)
			return err
		},
		ValidArgsFunction: completeFirst(c.completeNodes),
	}
}
