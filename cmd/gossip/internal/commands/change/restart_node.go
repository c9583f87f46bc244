package change

import (
	"cmp"
	"context"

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
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// restartNodeResult has the fields of the first restart, except that the losses are those of all restarts.
type restartNodeResult struct {
	cluster.RestartReport
	Restarts []cluster.RestartReport `json:"restarts"` // all restarts, in their order
}

func newRestartNodeResult(reports []cluster.RestartReport) restartNodeResult {
	r := restartNodeResult{RestartReport: reports[0], Restarts: reports}
	for _, later := range reports[1:] {
		r.MessagesLost = r.MessagesLost || later.MessagesLost
		r.Unconfirmed += later.Unconfirmed
	}
	return r
}

// NewRestartNode returns the command restart-node.
func NewRestartNode(c *running.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "restart-node NODE...",
		Short: "Restart nodes in new processes, one after the other",
		Long: `
Restart a node: start a new process with the same ID, address and peers, and then stop the old one. The command
returns when the node has its links and its data.

Each NODE may also be all, a list such as 3,5, or a range such as 9..12, which skips the removed nodes between its
ends. Several nodes are restarted one after the other, the dead ones first.

A live node, even a paused one, first hands its messages and shared state over to its peers. If that fails, the
command warns, and restarts no further node. The new process fetches the messages from its peers if the protocol
guarantees delivery, and from disk if the network was started with --durable. If a fault keeps it from fetching all,
the command warns.

If the new process fails to start, nothing is changed. In a network with a hash ring (see gossip help locate), the
node keeps its tokens.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy, exit.NoSuchNode),
		Example: "  gossip restart-node 12\n  gossip restart-node 1..16\n  gossip restart-node all",
		Args:    syntax.WantsNodes,
		PreRunE: func(_ *cobra.Command, args []string) error {
			_, err := parseRestarted(c, args, nil, nil)
			return err
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			return runRestartNode(cmd.Context(), c, args)
		},
		ValidArgsFunction: complete.List(complete.Nodes(c)),
	}

	return cmd
}

// parseRestarted returns the nodes that the arguments select, in their order. present and removed are the IDs that the
// network has and has had.
func parseRestarted(c *running.Command, args []string, present, removed []int) (ids []int, _ error) {
	for _, arg := range args {
		listed, err := nodeargs.ParseAll(c, []string{arg}, removed...)
		switch {
		case err == nil: // a node may have the name "all"
			ids = append(ids, listed...)
		case fault.MeansAll(arg):
			ids = append(ids, present...)
		default:
			return nil, err
		}
	}
	return ids, nil
}

func runRestartNode(ctx context.Context, c *running.Command, args []string) error {
	network, err := c.Open()
	if err != nil {
		return err
	}

	rec := network.Record()
	ids, err := parseRestarted(c, args, rec.IDs(), network.RemovedIDs())
	if err != nil {
		return err
	}

	c.Process.OnClosedPipe(nodecmd.PipeWaits) // restart all nodes even if nobody reads the output
	baseline := network.Baseline()
	var reports []cluster.RestartReport
	restartErr := network.RestartNodes(ctx, ids, func(report cluster.RestartReport) {
		reports = append(reports, report)
		announceRestart(c, report, network.Record())
	})

	var printErr error
	if len(reports) > 0 && c.WantsJSON() {
		printErr = c.PrintJSON(newRestartNodeResult(reports))
	}
	if err := cmp.Or(restartErr, printErr); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}

// announceRestart prints the line and the notes of one restart.
func announceRestart(c *running.Command, r cluster.RestartReport, rec record.Network) {
	if !c.WantsJSON() {
		p := c.PageFor(rec)
		netprint.WritePeers(p, p.FullName(r.Node)+" restarted with", r.Peers)
		_ = c.Out.Flush() // the flush at the end of the command reports an error
	}

	switch {
	case len(r.Unreachable) > 0:
		c.UnlessJSON().Note("%s dead or not responding; a link comes up when its peer is back",
			text.NodesAre(r.Unreachable))
	case len(r.Peers) == 0 && len(rec.Nodes) > 1:
		c.UnlessJSON().PrintNotes(note.Newf("no responding node has %s%d as a peer", text.NodePrefix, r.Node).
			Offer("to link it", "connect", r.Node, "NODE"))
	}
	netprint.NoteDamage(c, r.Node, r.Damage)
	if r.MessagesLost {
		netprint.NoteNotHandedOver(c, r.Node, r.Unconfirmed, "")
	}
}
