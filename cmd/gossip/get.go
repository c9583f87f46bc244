package main

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"gossip/internal/client"
	"gossip/internal/crdt"
	"gossip/internal/human"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

type getAllResult wire.ReadReply

type getResult struct {
	Node int `json:"node"`
	crdt.Value
}

func newGetCommand(c *cli) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "get [KEY]",
		Short: "Read a key of the shared state, or list all keys",
		Long: `
Print the value of a key in the shared state. A set is printed with one element per line. Without a KEY, the
command lists all keys except those that hold node tags.

The value is read from a single node, so it may not yet reflect a recent write at another node. If the key
has no value, the exit code is 1.

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode),
		Example: "  gossip get color --node 9\n  gossip get -o json",
		Args:    wants("[a key]"),
	}
	node := c.addNodeFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		key := ""
		if len(args) > 0 {
			key = args[0]
			if err := (crdt.Write{Op: crdt.Delete, Key: key}).Check(); err != nil {
				return problem.AsUsage(err)
			}
		}
		return runGet(cmd.Context(), c, *node, key)
	}
	return cmd
}

func runGet(ctx context.Context, c *cli, node, key string) error {
	id, network, err := c.openNodeOrFirst(ctx, node)
	if err != nil {
		return err
	}
	read := func(from *client.Client, ctx context.Context) (wire.ReadReply, error) {
		return from.Read(ctx, key)
	}
	reply, err := observe.Ask(ctx, network, id, read)
	switch {
	case err != nil:
		return err
	case key == "":
		return c.print(getAllResult(reply), network.State())
	case len(reply.Values) == 0:
		return &problem.Error{Text: fmt.Sprintf("node %d has no key %q", id, key),
			Hint: "the key was never written, was deleted, or has not reached this node yet; " +
				"gossip get lists all keys"}
	case c.wantsJSON():
		return c.printJSON(getResult{id, reply.Values[0]})
	}
	lines, isSet := reply.Values[0].Value.([]any)
	if !isSet {
		lines = []any{reply.Values[0]}
	}
	for _, line := range lines {
		c.printValue(fmt.Sprint(line))
	}
	return nil
}

// printValue gives scripts the exact bytes, and protects a terminal from them.
func (c *cli) printValue(text string) {
	if c.outTerminal {
		text = human.Printable(text)
	}
	c.printf("%s\n", text)
}

func (r getAllResult) WriteText(p human.Page) error {
	if len(r.Values) == 0 {
		p.Printf("%s has no keys\n", p.Name(r.Node))
		return nil
	}
	var t human.Table
	t.Row("KEY", "KIND", "VALUE")
	for _, v := range r.Values {
		t.Row(human.Printable(v.Key), v.Kind, human.Printable(human.Excerpt(v.String(), 50)))
	}
	return t.Write(p)
}
