package inspect

import (
	"context"
	"errors"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/live/observe"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/study/render"
)

// NewTrace returns the command trace.
func NewTrace(c *running.Command) *cobra.Command {
	var message string // empty for the newest message
	var duplicates bool
	cmd := &cobra.Command{
		Use:   "trace [MESSAGE] [-o tree | json | dot]",
		Short: "Show how a message spread through the network",
		Long: `
Show how a message spread: a tree of which node received it from which peer and when, followed by a summary.
MESSAGE is the message's ID, or its text if no other message has the same text. The default is the newest message.

The summary includes these metrics:

  Coverage           fraction of the live nodes that have the message
  Time to 50%        time until 50% of the live nodes had it; likewise for 90%,
                     99% and 100%
  Last delivery hop  highest hop count of any delivery (first arrival)
  Copies received    all copies that arrived from peers, including duplicates
  Duplicates         copies received by a node that already had the message
  Redundancy (RMR)   relative message redundancy: copies received per delivery
                     from a peer, minus 1; 0 for a perfect tree

The metrics are defined as in gossip simulate, and computed from what the live nodes report. For a message
with a topic, coverage and times count only the nodes that subscribe to it now.

A node shown in parentheses forwarded the message, but has since exited, lost the message or stopped
responding.

If the network spans several hosts, times are corrected for the clock offsets between them, and "Clock
uncertainty" shows the remaining error.

-o dot prints the tree for Graphviz. With -o json, "accepted_ns" is the Unix time at which the origin
accepted the message, "time" and "time_ns" are the milliseconds and nanoseconds since then, and "from" is 0
at the origin.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip trace
  gossip trace "Hello World"
  gossip trace "Hello World_1795401784123456001" -o json | jq .coverage
  gossip trace "Hello World" -o dot | dot -Tsvg > trace.svg`,
		Args: syntax.Wants("[a message ID or text]"),
		PreRunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			message = args[0]
			return checkTracedMessage(message)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runTrace(cmd.Context(), c, message, duplicates)
		},
	}

	cmd.Flags().BoolVar(&duplicates, "duplicates", false, "also list the duplicates that each node received")
	// This --output replaces the --output that all commands share.
	format := flags.Choice(&c.Output, running.OutputTree, running.OutputText, running.OutputJSON, running.OutputDOT)
	cmd.Flags().VarP(format, "output", "o", "output format: tree, json or dot")
	complete.Register(cmd, map[string]complete.Func{"output": complete.Words("tree", "json", "dot")})
	return cmd
}

func checkTracedMessage(message string) error {
	switch {
	case message == "":
		return problem.Usagef("the message ID or text cannot be empty").Offer("to trace the newest message", "trace")
	case !utf8.ValidString(message):
		return problem.Usagef("the message ID or text is not valid UTF-8")
	}
	return nil
}

// runTrace prints how a message spread. message is its ID or its text, or "" for the newest message.
func runTrace(ctx context.Context, c *running.Command, message string, duplicates bool) error {
	network, err := c.Open()
	if err != nil {
		return err
	}
	traced, err := observe.Trace(ctx, network, message)
	if message == "" && errors.Is(err, problem.NoSuchNode) {
		return noMessageError(network)
	}
	if err != nil {
		return err
	}

	nodes, err := network.Nodes(ctx)
	if err != nil {
		return err
	}
	traced.MarkLateStarts(network.Record(), nodes)

	switch c.Output {
	case running.OutputJSON:
		return c.PrintJSON(traced)
	case running.OutputDOT:
		rec := network.Record()
		color := func(node int) string { return render.Color(running.ColorGroup(rec, node)).String() }
		err = traced.WriteDOT(c.Out, color)
	default:
		page := c.PageFor(network.Record())
		err = traced.WriteText(page)
		if err == nil && duplicates {
			err = traced.WriteDuplicates(page)
		}
	}

	c.PrintNotes(traced.Notes()...)
	return err
}

// noMessageError is the error for a network in which no responding node has a message.
func noMessageError(network *cluster.Network) error {
	err := &problem.Error{Kind: problem.NoSuchNode, Text: "there is no message to trace"}
	rec := network.Record()
	if protocol := rec.ProtocolInfo(); !protocol.SpreadsMessages() {
		return err.WithHint("protocol " + protocol.Name + " spreads no messages")
	}

	for _, id := range rec.IDs() {
		if network.Alive(id) && !rec.InFault(fault.Pause, id) {
			return err.Offer("send one first", "send-message", id, "hello")
		}
	}
	return err
}
