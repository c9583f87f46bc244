package main

import (
	"context"

	"github.com/spf13/cobra"

	"gossip/internal/client"
	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

type samplePeersResult wire.SampleReply

func newSamplePeersCommand(c *cli) *cobra.Command {
	var query wire.SampleRequest
	count := human.IntFlag(&query.Count, 1, 1, gossip.MaxNodeID)
	sample := func(node *client.Client, ctx context.Context) (wire.SampleReply, error) {
		return node.Sample(ctx, query)
	}
	cmd := &cobra.Command{
		Use:        "sample-peers NODE [COUNT] [--by uniform | head | tail]",
		Short:      "Ask a node for peers to talk to",
		SuggestFor: []string{"sample"},
		Long: `
Ask a node for COUNT different members that it considers alive: one unless you say so, and fewer if it knows
fewer. This is the peer sampling service, and works with every membership. Programs say /SAMPLE.

uniform gives no member again until it has given all. head gives the youngest, and tail the oldest. With the
membership sampling an age grows with each exchange; with others it is the periods since the node learned
of the member.

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode),
		Example: "  gossip sample-peers 4\n  gossip sample-peers 4 3 --by tail",
		Args:    wants("the number of a node", "[how many peers]"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				if err := count.Set(args[1]); err != nil {
					return problem.Usagef("COUNT %q: %v", args[1], err).WithHint("gossip sample-peers 4 3")
				}
			}
			id, network, err := c.openNode(args[0])
			if err != nil {
				return err
			}
			peers, err := observe.Ask(cmd.Context(), network, id, sample)
			if err != nil {
				return err
			}
			return c.print(samplePeersResult(peers), network.State())
		},
		ValidArgsFunction: completeFirst(c.completeNodes),
	}
	cmd.Flags().Var(human.ChoiceFlag(&query.By, gossip.SampleOrders()...), "by", "uniform, head or tail")
	registerCompletions(cmd, map[string]completer{"by": completeWords(gossip.SampleOrders()...)})
	return cmd
}

func (r samplePeersResult) WriteText(p human.Page) error {
	if len(r.Peers) == 0 {
		p.Printf("%s knows no living member\n", p.Name(r.Node))
	}
	for _, peer := range r.Peers {
		p.Printf("* %s (%s), age %d\n", p.Name(peer.ID), human.Printable(peer.Addr), peer.Age)
	}
	return nil
}
