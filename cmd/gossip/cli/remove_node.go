package cli

import (
	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

type removeNodeResult struct {
	Node         int           `json:"node"`
	Neighbors    []int         `json:"neighbors"`        // the nodes that had it as a peer
	NotInformed  []int         `json:"untold"`           // neighbors that are dead or did not reply
	Rewire       *rewireResult `json:"rewire,omitempty"` // what --rewire changed
	Components   [][]int       `json:"components"`       // the parts of the remaining network
	Stopped      bool          `json:"stopped"`          // it was the last node, so the network was stopped
	MessagesLost bool          `json:"forsaken"`         // no peer took its messages, so some are lost
}

// rewireResult is a topology.Plan as JSON.
type rewireResult struct {
	Add        [][2]int `json:"add"`
	Remove     [][2]int `json:"remove"` // always empty, but part of the JSON form
	Unrestored []int    `json:"unrestored"`
	Raised     []int    `json:"raised"`
}

func (r removeNodeResult) WriteText(p text.Page) error {
	p.Printf("%s removed\n", p.Name(r.Node))
	if r.Rewire != nil {
		for _, edge := range r.Rewire.Add {
			p.Printf("%s and %s are connected\n", p.FullName(edge[0]), p.FullName(edge[1]))
		}
	}
	if r.Stopped {
		p.Printf("Gossip network stopped\n")
	}
	return nil
}

func newRemoveNodeCommand(c *cli) *cobra.Command {
	var opts cluster.RemoveOptions
	cmd := &cobra.Command{
		Use:        "remove-node NODE [--rewire]",
		Short:      "Remove a node from the running network",
		SuggestFor: []string{"kill", "rm", "delete"},
		Long: `
Stop a node and remove it from the peer lists of the other nodes. Removing the last node stops the network.

Before it exits, the node hands its messages and shared state over to its peers. The command warns if no peer takes
them within two seconds, or if the removal splits the network.

With --rewire, the nodes that lost a peer are linked to each other where possible, so that the network stays
connected.

If the nodes have tokens on a ring, the node's keys move to other nodes, also if it has crashed; see gossip help
locate. If a node has missed the removal and still lists these tokens, run the command again.

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy, exitNoSuchNode),
		Example: "  gossip remove-node 9\n  gossip remove-node 9 --rewire",
		Args:    wants("a node ID"),
		RunE: func(cmd *cobra.Command, args []string) error {
			id, err := c.parseNode(args[0])
			if err != nil {
				return err
			}
			network, err := c.open()
			if err != nil {
				return err
			}
			before := network.Record() // it still has the color of the node
			report, err := network.RemoveNode(cmd.Context(), id, opts)
			if err != nil {
				return err
			}
			r := removeNodeResult{id, text.OrEmpty(report.Neighbors), text.OrEmpty(report.NotInformed), nil,
				text.OrEmpty(report.Components), report.Stopped, report.MessagesLost}
			plan := report.Plan
			if opts.Rewire {
				r.Rewire = &rewireResult{text.OrEmpty(plan.Add), [][2]int{}, text.OrEmpty(plan.Unrestored),
					text.OrEmpty(plan.Raised)}
			}
			err = c.print(r, before)
			if len(report.NotInformed) > 0 {
				c.noteUnlessJSON("warning: %s dead or not responding, and may still list %s%d as a peer",
					text.NodesAre(report.NotInformed), text.NodePrefix, id)
			}
			if len(plan.Unrestored) > 0 {
				c.noteUnlessJSON("note: %s lost a peer that --rewire could not replace",
					text.Nodes(plan.Unrestored))
			}
			if len(plan.Raised) > 0 {
				c.noteUnlessJSON("note: %s gained an extra peer to keep the network connected",
					text.Nodes(plan.Raised))
			}
			c.noteMessagesLost(id, report.MessagesLost)
			c.noteSplit(report.Components, report.Split)
			return err
		},
		ValidArgsFunction: completeFirst(c.completeNodes),
	}
	cmd.Flags().BoolVar(&opts.Rewire, "rewire", false, "link the removed node's peers to each other")
	return cmd
}
