package everyday

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
)

type removeNodeResult struct {
	Node         int           `json:"node"`             // the first of Nodes
	Nodes        []int         `json:"nodes"`            // the removed nodes, ascending
	Neighbors    []int         `json:"neighbors"`        // the remaining nodes that had a removed node as a peer
	NotInformed  []int         `json:"untold"`           // the neighbors that are dead or did not reply
	Rewire       *rewireResult `json:"rewire,omitempty"` // what --rewire changed
	Components   [][]int       `json:"components"`       // the connected components of the remaining network
	Stopped      bool          `json:"stopped"`          // no live node remained, so the network was stopped
	MessagesLost bool          `json:"forsaken"`         // a removed node could not hand over its messages to a peer

	Unconfirmed int `json:"unconfirmed,omitempty"` // the number of messages that are not known to be at a peer
	Kept        int `json:"kept,omitempty"`        // the one of Nodes that stays in the stopped durable network
}

// rewireResult is a topology.Plan as JSON.
type rewireResult struct {
	Add        [][2]int `json:"add"`        // the new links, as pairs of node IDs
	Remove     [][2]int `json:"remove"`     // always empty, but part of the JSON form
	Unrestored []int    `json:"unrestored"` // the nodes whose lost peer was not replaced
	Raised     []int    `json:"raised"`     // the nodes that got an extra peer to keep the network connected
}

func (r removeNodeResult) WriteText(p text.Page) error {
	for _, id := range r.Nodes {
		if id != r.Kept {
			p.Printf("%s removed\n", p.Name(id))
		}
	}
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

// NewRemoveNode returns the command remove-node.
func NewRemoveNode(c *running.Command) *cobra.Command {
	var ids []int
	var opts cluster.RemoveOptions
	cmd := &cobra.Command{
		Use:   "remove-node NODE... [--rewire]",
		Short: "Remove nodes from the running network",
		Long: `
Stop nodes and remove them from the peer lists of the other nodes. Removing the last node stops the network.

Each NODE may also be a list or a range, such as 3,5 or 9..12. If one of the nodes does not exist, none is removed.

Before it exits, a node hands its messages and shared state over to its peers, even if it was paused. The command
warns if no peer takes them, or if the removal splits the network.

With --rewire, the nodes that lost a peer are linked to each other where possible, so that the network stays
connected.

In a network with a hash ring (see gossip help locate), the keys of the removed node move to other nodes, even if it
had crashed. If another node has missed the removal and still has the node on its ring, run the command again.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy, exit.NoSuchNode),
		Example: "  gossip remove-node 9\n  gossip remove-node 3 5 9..12\n  gossip remove-node 9 --rewire",
		Args:    syntax.WantsNodes,
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			ids, err = nodeargs.ParseAll(c, args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runRemoveNode(cmd.Context(), c, ids, opts)
		},
		ValidArgsFunction: complete.List(complete.Nodes(c)),
	}

	cmd.Flags().BoolVar(&opts.Rewire, "rewire", false, "link the peers of each removed node to each other")
	return cmd
}

func runRemoveNode(ctx context.Context, c *running.Command, ids []int, opts cluster.RemoveOptions) error {
	network, err := c.Open()
	if err != nil {
		return err
	}

	before := network.Record() // the result needs the colors of the nodes that are about to be removed
	baseline := network.Baseline()
	report, removeErr := network.RemoveNodes(ctx, ids, opts)
	if len(report.Removed) == 0 {
		return removeErr
	}

	printErr := c.PrintFor(before, newRemoveNodeResult(report, opts))
	noteRemovedData(c, report, network, before)
	noteRemoval(c, report)
	if err := cmp.Or(removeErr, printErr); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}

func newRemoveNodeResult(report cluster.Removals, opts cluster.RemoveOptions) removeNodeResult {
	r := removeNodeResult{
		Node:         report.Removed[0],
		Nodes:        report.Removed,
		Neighbors:    text.OrEmpty(report.Neighbors),
		NotInformed:  text.OrEmpty(report.NotInformed),
		Components:   text.OrEmpty(report.Components),
		Stopped:      report.Stopped,
		MessagesLost: len(report.Losses) > 0,
		Kept:         report.Kept,
	}
	for _, loss := range report.Losses {
		r.Unconfirmed += loss.Unconfirmed
	}

	if opts.Rewire {
		plan := report.Plan
		r.Rewire = &rewireResult{
			Add:        text.OrEmpty(plan.Add),
			Remove:     [][2]int{},
			Unrestored: text.OrEmpty(plan.Unrestored),
			Raised:     text.OrEmpty(plan.Raised),
		}
	}
	return r
}

// noteRemovedData says what has become of the data that removed nodes did not hand over. before is the record that
// still has these nodes.
func noteRemovedData(c *running.Command, report cluster.Removals, network *cluster.Network, before record.Network) {
	for _, id := range slices.Sorted(maps.Keys(report.Losses)) {
		journal := ""
		if host := before.HostName(id); before.Durable && host != "" {
			journal = "its journal on host " + host
		} else if before.Durable {
			journal = network.JournalPath(id)
		}
		netprint.NoteNotHandedOver(c, id, report.Losses[id].Unconfirmed, journal)
	}

	if report.Kept != 0 {
		kept := note.Newf("node %d was the last live node, so it stays in the stopped network, with its data",
			report.Kept)
		c.UnlessJSON().PrintNotes(kept.Offer("to bring it back", "start-network", "--resume"))
	}
}

// noteRemoval reports the side effects of a removal.
func noteRemoval(c *running.Command, report cluster.Removals) {
	if len(report.NotInformed) > 0 {
		removed := "removed nodes as peers"
		if len(report.Removed) == 1 {
			removed = fmt.Sprintf("%s%d as a peer", text.NodePrefix, report.Removed[0])
		}
		c.UnlessJSON().Warn("%s dead or not responding, and may still list %s",
			text.NodesAre(report.NotInformed), removed)
	}

	if unrestored := report.Plan.Unrestored; len(unrestored) > 0 {
		c.UnlessJSON().Note("%s lost a peer that --rewire could not replace", text.Nodes(unrestored))
	}
	if raised := report.Plan.Raised; len(raised) > 0 {
		c.UnlessJSON().Note("%s gained an extra peer to keep the network connected", text.Nodes(raised))
	}

	netprint.NoteSplit(c, report.Components, report.Split)
}
