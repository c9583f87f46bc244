package state

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/core/gossip"
	"gossip/internal/model/fault"
)

type setInputResult struct {
	Node  int     `json:"node"`
	Input float64 `json:"input"`
}

// NewSetInput returns the command set-input.
func NewSetInput(c *running.Command) *cobra.Command {
	var input float64
	var node nodeFlag
	cmd := &cobra.Command{
		Use:   "set-input NUMBER",
		Short: "Change the value that a node contributes to the mean",
		Long: `
Change a node's input value in a network that computes a mean (with a protocol such as pushsum). The estimates
of all nodes then converge to the new mean, which you can follow with gossip watch or gossip ui. A protocol
that computes a median reads the inputs only when the nodes start, and refuses this command.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: "  gossip start-network --protocol pushsum --values uniform:0..100\n" +
			"  gossip set-input 1000 --node 3",
		Args: syntax.Wants("a number"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			if input, err = nodecmd.ParseInput(args[0]); err != nil {
				return problem.Usagef("invalid input %q: %v", args[0], err)
			}
			return node.parse(c)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runSetInput(cmd.Context(), c, node.id, input)
		},
	}

	node.addTo(c, cmd)
	return cmd
}

func runSetInput(ctx context.Context, c *running.Command, node int, input float64) error {
	id, network, err := nodeargs.OpenOrFirst(ctx, c, node)
	if err != nil {
		return err
	}

	info := network.Record().ProtocolInfo()
	if !info.Aggregates() {
		return &problem.Error{
			Text: fmt.Sprintf("protocol %s does not compute a mean, so nodes have no input", info.Name),
			Hint: "a network with --protocol pushsum computes one",
		}
	}
	if info.Statistic != gossip.Mean {
		lie := fmt.Sprintf("lie %d with %s", id, fault.FormatValue(input))
		return problem.Newf(problem.Failed, "protocol %s reads the inputs only when the nodes start", info.Name).
			WithHint("set them with start-network --values").
			Offer("to make the node report this value", "fault", lie)
	}

	if err := network.SetInput(ctx, id, input); err != nil {
		return err
	}
	return c.PrintFor(network.Record(), setInputResult{Node: id, Input: input})
}

func (r setInputResult) WriteText(p text.Page) error {
	p.Printf("Input of %s set to %g\n", p.FullName(r.Node), r.Input)
	return nil
}
