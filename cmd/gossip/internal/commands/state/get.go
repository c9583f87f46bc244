package state

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// getResult is the JSON of a single key.
type getResult struct {
	Node       int  `json:"node"`
	Incomplete bool `json:"incomplete,omitempty"`
	crdt.Value
}

// NewGet returns the command get.
func NewGet(c *running.Command) *cobra.Command {
	var key string // empty for all keys
	var node nodeFlag
	cmd := &cobra.Command{
		Use:   "get [KEY]",
		Short: "Read a key of the shared state, or list all keys",
		Long: `
Print the value of a key in the shared state. A set is printed with one element per line. Without a KEY, the
command lists all keys except those that hold node tags.

The value is read from a single node, so it may not yet reflect a recent write at another node. If the key
has no value, the exit code is 1.

` + incompleteHelp + `

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: "  gossip get color --node 9\n  gossip get -o json",
		Args:    syntax.Wants("[a key]"),
		PreRunE: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				key = args[0]

				// Package crdt checks a key only as part of a write. So check a deletion, which has nothing but a key.
				deletion := crdt.Write{Op: crdt.Delete, Key: key}
				if err := deletion.Check(); err != nil {
					return problem.AsUsage(err)
				}
			}
			return node.parse(c)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runGet(cmd.Context(), c, node.id, key)
		},
	}

	node.addTo(c, cmd)
	return cmd
}

// runGet prints the value of a key at a node, or all keys if key is empty.
func runGet(ctx context.Context, c *running.Command, node int, key string) error {
	id, network, err := nodeargs.OpenForState(ctx, c, node)
	if err != nil {
		return err
	}

	reply, err := fetchValues(ctx, network, id, key)
	if err != nil {
		return err
	}
	defer reply.Close()

	switch {
	case key != "":
		err = printKey(ctx, c, network.Record(), reply, key)
	case c.WantsJSON():
		err = printKeysAsJSON(ctx, c, reply)
	default:
		err = writeKeys(ctx, c.PageFor(network.Record()), reply)
	}

	// With -o json, an error must be the only output on stderr. The error's field "incomplete" then replaces the
	// warning.
	failsInJSON := err != nil && c.WantsJSON()
	if !failsInJSON {
		netprint.NoteIncomplete(c, id, reply.Incomplete)
	}
	return err
}

// printKey prints the value in a reply to a request for one key. It fails if the reply has no value.
func printKey(ctx context.Context, c *running.Command, rec record.Network, reply *client.Reply, key string) error {
	found := false
	out := c.StreamJSON()
	err := reply.EachValue(ctx, func(v client.Value) {
		found = true
		switch {
		case c.WantsJSON():
			result := getResult{Node: reply.Node, Incomplete: reply.Incomplete, Value: withoutElements(v)}
			printValueAsJSON(out, result, v)
		case v.Scalar != nil:
			printValue(c, fmt.Sprint(v.Scalar))
		default:
			for element := range v.Elements.All() {
				printValue(c, element)
			}
		}
	})
	if err != nil {
		return err
	}

	if !found {
		return errNoKey(rec, reply, key)
	}
	if c.WantsJSON() {
		c.Printf("\n")
	}
	return nil
}

func errNoKey(rec record.Network, reply *client.Reply, key string) error {
	err := problem.Newf(problem.Failed, "node %d has no key %q", reply.Node, key)
	if reply.Incomplete {
		return exit.MarkIncomplete(err.WithHint("the key may exist at other nodes, since this one has not fetched " +
			"the shared state; choose another with --node"))
	}
	if words := nodeCommandForRead(rec, key); words != nil {
		return err.WithHint("get reads a key of the shared state").Offer("if you meant a node", words)
	}
	return err.WithHint("the key was never written, was deleted, or has not reached this node yet").
		Offer("to list all keys", "get")
}

// printValue prints a value on a line. A script gets its exact bytes; on a terminal, control characters are escaped.
func printValue(c *running.Command, value string) {
	if c.OutTerminal {
		value = text.Printable(value)
	}
	c.Printf("%s\n", value)
}

func printKeysAsJSON(ctx context.Context, c *running.Command, reply *client.Reply) error {
	out := c.StreamJSON()
	out.Open(wire.ReadReply{Node: reply.Node, Incomplete: reply.Incomplete, Values: []crdt.Value{}})
	err := reply.EachValue(ctx, func(v client.Value) { printValueAsJSON(out, withoutElements(v), v) })
	if err == nil {
		out.End()
	}
	return err
}

// printValueAsJSON prints object, the JSON form of v. The object must be withoutElements(v), or a struct that embeds it
// last. For a set, the object thus ends with an empty list, and the elements of v are streamed into that list.
func printValueAsJSON(out *running.JSONStream, object any, v client.Value) {
	if v.Scalar != nil {
		out.Value(object)
		return
	}
	out.Open(object)
	for element := range v.Elements.All() {
		out.Value(element)
	}
	out.Close()
}

// withoutElements converts a value to its JSON form. A set gets an empty list, which printValueAsJSON fills.
func withoutElements(v client.Value) crdt.Value {
	if v.Scalar == nil {
		return crdt.Value{Key: v.Key, Kind: v.Kind, Value: []string{}}
	}
	return crdt.Value{Key: v.Key, Kind: v.Kind, Value: v.Scalar}
}

// writeKeys writes the table of all keys. It reads the reply twice, first for the widths of the columns.
func writeKeys(ctx context.Context, p text.Page, reply *client.Reply) error {
	var widths text.Columns
	err := reply.EachValue(ctx, func(v client.Value) { widths.Fit(text.Printable(v.Key), v.Kind) })
	if err != nil {
		return err
	}

	if widths == nil { // Fit was never called
		p.Printf("%s has no keys\n", p.FullName(reply.Node))
		return nil
	}

	widths.Fit("KEY", "KIND", "VALUE")
	p.Printf("%s", widths.Line("KEY", "KIND", "VALUE"))
	return reply.EachValue(ctx, func(v client.Value) {
		p.Printf("%s", widths.Line(text.Printable(v.Key), v.Kind, text.Printable(excerptOf(v))))
	})
}

// excerptOf returns the beginning of a value. A set is written as [a b c].
func excerptOf(v client.Value) string {
	const limit = 50 // in characters
	if v.Scalar != nil {
		return text.Excerpt(fmt.Sprint(v.Scalar), limit)
	}

	var firstElements []string
	for element := range v.Elements.All() {
		firstElements = append(firstElements, text.Excerpt(element, limit))
		if len(firstElements) == limit { // each element takes at least one character, so these fill the excerpt
			break
		}
	}
	return text.Excerpt(fmt.Sprint(firstElements), limit)
}
