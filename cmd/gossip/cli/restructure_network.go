package cli

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/internal/base/note"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/topology"
)

func newRestructureNetworkCommand(c *cli) *cobra.Command {
	var given topologyArgs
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

` + exitStatus(exitTimedOut, exitNotRunning, exitBusy),
		Example: "  gossip restructure-network circular\n  gossip restructure-network random-regular 4 --seed 7",
		Args:    wantsTopology("a topology: " + text.Or(kindNames())),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			spec, err = given.spec(args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runRestructure(cmd.Context(), c, &given, spec)
		},
		ValidArgsFunction: completeTopology,
	}

	given.addTo(cmd, settings.Restructure)
	c.addListFlags(cmd)
	return cmd
}

func runRestructure(ctx context.Context, c *cli, given *topologyArgs, spec topology.Spec) error {
	network, err := c.open()
	if err != nil {
		return err
	}
	report, err := network.Restructure(ctx, spec)
	if err != nil {
		return err
	}

	given.noteSeed(c)
	c.printNotes(note.Of(note.Graph, network.Record().File.Note))
	if report.AreDeadLeftOut {
		c.warn("%s dead and left without peers, because this topology fits only the live nodes; "+
			"gossip connect adds a link", text.NodesAre(report.Dead))
	} else {
		c.noteDead(report.Dead)
	}
	c.noteSplit(report.Components, len(report.Components) > 1)
	return c.printNodes(report, network.Record(), "Restructured", "%s now has", report.Nodes)
}
