package change

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// NewRestructureNetwork returns the command restructure-network.
func NewRestructureNetwork(c *running.Command) *cobra.Command {
	var given netspec.TopologyArgs
	var spec topology.Spec
	cmd := &cobra.Command{
		Use:   "restructure-network TOPOLOGY [PARAM]",
		Short: "Change the topology of the running network",
		Long: `
Change the topology of the running network. TOPOLOGY and PARAM choose the new graph; gossip help
topologies lists them.

No node is restarted and no message is lost. Either all nodes switch to their new peers, or all keep their
old ones. A dead node gets its new peers when it restarts.

Nodes keep the names that they have from a graph file. If the new graph is a file with names, each node takes the
position of the same name in it. The other nodes get the remaining positions and names, in the order of their IDs.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy),
		Example: "  gossip restructure-network circular\n  gossip restructure-network random-regular 4 --seed 7",
		Args:    netspec.WantsTopology("a topology: " + text.Or(netspec.TopologyNames())),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			spec, err = given.GraphSpec(args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runRestructure(cmd.Context(), c, &given, spec)
		},
		ValidArgsFunction: complete.Topology,
	}

	given.AddTo(cmd, settings.Restructure)
	netprint.AddListFlags(c, cmd)
	return cmd
}

func runRestructure(ctx context.Context, c *running.Command, given *netspec.TopologyArgs, spec topology.Spec) error {
	network, err := c.Open()
	if err != nil {
		return err
	}
	baseline := network.Baseline()
	report, err := network.Restructure(ctx, spec)
	if err != nil {
		return err
	}

	given.NoteSeed(c)
	c.PrintNotes(note.Of(note.Graph, network.Record().File.Note)...)
	if report.AreDeadLeftOut {
		c.Warn("%s dead and left without peers, because this topology fits only the live nodes; "+
			"the command connect adds a link", text.NodesAre(report.Dead))
	} else {
		netprint.NoteDead(c, report.Dead)
	}
	netprint.NoteSplit(c, report.Components, len(report.Components) > 1)
	if err := netprint.Nodes(c, report, network.Record(), "Restructured", "%s now has", report.Nodes); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}
