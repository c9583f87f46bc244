package state

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/live/load"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// NewSet returns the command set.
func NewSet(c *running.Command) *cobra.Command {
	cmd := newWriteCommand(c, &cobra.Command{
		Use:   "set KEY VALUE | set -",
		Short: "Set a key of the shared state to a value",
		Long: `
Set a key of the shared state to a value of up to 64 KiB. The shared state is a key-value store of which every node
has a copy, and writes spread by gossip.

The key is a last-writer-wins register: of two writes to the same key, the later one wins on every node. A key can
instead be a counter (see gossip add) or a set (see gossip add-element).

With - as the only argument, the command reads standard input. Each line is a key, a space or tab, and a value, which
is the rest of the line. All lines are checked first, and then written in order.`,
		Example: "  gossip set color green --node 3\n  seq 20000 | sed 's/.*/key& value&/' | gossip set -",
	})
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if slices.Equal(args, []string{"-"}) {
			return nil
		}
		return syntax.Wants("a key", "a value")(cmd, args)
	}
	return cmd
}

// NewDelete returns the command delete.
func NewDelete(c *running.Command) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:   "delete KEY",
		Short: "Delete a key of the shared state",
		Long: `
Delete a key of the shared state, whether it is a register, a counter or a set. To remove a node, use gossip
remove-node.

The writes to the key that the contacted node has seen are deleted permanently. An earlier write that reaches the
node later is deleted too, as long as the node keeps the record of the deletion (the tombstone; see start-network
--grace). A counter keeps only what is added after the deletion.`,
		Example: "  gossip delete color",
		Args:    syntax.Wants("a key"),
	})
}

// NewAdd returns the command add.
func NewAdd(c *running.Command) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:   "add KEY AMOUNT",
		Short: "Add to a counter in the shared state",
		Long: `
Add an integer, which may be negative, to a counter in the shared state. Concurrent additions at different
nodes are all counted. To add a node, use gossip add-node.`,
		Example: "  gossip add visits 5 --node 2\n  gossip add stock -3",
		Args:    syntax.Wants("a key", "an amount"),
	})
}

// NewAddElement returns the command add-element.
func NewAddElement(c *running.Command) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:     "add-element KEY ELEMENT",
		Short:   "Add an element to a set in the shared state",
		Long:    "Add an element to a set in the shared state.",
		Example: "  gossip add-element team bob",
		Args:    syntax.Wants("a key", "an element"),
	})
}

// NewRemoveElement returns the command remove-element.
func NewRemoveElement(c *running.Command) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:   "remove-element KEY ELEMENT",
		Short: "Remove an element from a set in the shared state",
		Long: `
Remove an element from a set in the shared state. This cancels only the additions that have reached this
node, so if another node adds the element concurrently, the element stays in the set. Removing the last
element deletes the key.`,
		Example: "  gossip remove-element team bob",
		Args:    syntax.Wants("a key", "an element"),
	})
}

// newWriteCommand adds the help, the flag and the action that all write commands share. The name of cmd must be a
// crdt.Op.
func newWriteCommand(c *running.Command, cmd *cobra.Command) *cobra.Command {
	cmd.Long += `

The command returns as soon as another node also holds the write, and warns if no peer confirms it.

` + incompleteHelp + `

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode)

	var node nodeFlag
	node.addTo(c, cmd)

	var write crdt.Write
	var readsInput bool
	cmd.PreRunE = func(cmd *cobra.Command, args []string) (err error) {
		readsInput = cmd.Name() == string(crdt.Set) && len(args) == 1 // a single argument is always "-"
		if !readsInput {
			if write, err = crdt.ParseWrite(append([]string{cmd.Name()}, args...)); err != nil {
				return problem.AsUsage(err)
			}
		}
		return node.parse(c)
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if readsInput {
			return runSetLines(cmd.Context(), c, node.id)
		}
		return runWrite(cmd.Context(), c, node.id, write)
	}
	return cmd
}

func runWrite(ctx context.Context, c *running.Command, node int, w crdt.Write) error {
	id, network, err := nodeargs.OpenForState(ctx, c, node)
	if err != nil {
		return err
	}

	needsNote := !c.WantsJSON() && mayMeanNode(ctx, network, id, w.Key) // the write would hide whether the key exists
	write := func(to *client.Client, ctx context.Context) (wire.WriteReply, error) {
		return to.Write(ctx, []crdt.Write{w})
	}
	reply, err := observe.Ask(ctx, network, id, write)
	if err != nil {
		return err
	}

	err = printWritten(c, network, writeResult{WriteReply: reply, single: w})
	if needsNote {
		c.Note("%q is a key of the shared state here, and not a node; for nodes, there are send-message, add-node "+
			"and remove-node", w.Key)
	}
	return err
}

// runSetLines sends each line of standard input as a write, for "set -".
func runSetLines(ctx context.Context, c *running.Command, node int) error {
	// Check all lines before the first write, so that a bad line changes nothing. A terminal or a pipe may block.
	input, err := parallel.Interruptible(ctx, func() (*load.Pairs, error) { return load.CheckPairs(c.In) })
	if err != nil {
		return err
	}
	defer input.Close()

	id, network, err := nodeargs.OpenForState(ctx, c, node)
	if err != nil {
		return err
	}

	show := c.Progress()
	reply, err := input.Send(ctx, load.Origin{Network: network, Node: id}, func(applied int) {
		show("%s of %s accepted", text.Thousands(applied), text.Count(input.Writes, "write"))
	})
	c.EraseProgress()
	if err != nil {
		return err
	}
	return printWritten(c, network, writeResult{WriteReply: reply})
}

type writeResult struct {
	wire.WriteReply
	single crdt.Write // the write from the command line; zero for writes from standard input
}

func printWritten(c *running.Command, network *cluster.Network, result writeResult) error {
	netprint.NoteIncomplete(c, result.Node, result.Incomplete)
	netprint.NoteHolders(c, network.Record(), result.Node, result.Holders, "the write")
	return c.PrintFor(network.Record(), result)
}

func (r writeResult) WriteText(p text.Page) error {
	subject := fmt.Sprintf("Write to key %q", r.single.Key)
	if r.single.Key == "" {
		subject = text.Count(r.Writes, "write")
	} else if r.single.Op == crdt.Delete {
		subject = fmt.Sprintf("Deletion of key %q", r.single.Key)
	}

	p.Printf("%s accepted by %s\n", subject, p.FullName(r.Node))
	return nil
}
