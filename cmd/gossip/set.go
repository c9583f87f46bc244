package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/client"
	"gossip/internal/crdt"
	"gossip/internal/human"
	"gossip/internal/observe"
	"gossip/internal/problem"
	"gossip/internal/wire"
)

func newSetCommand(c *cli) *cobra.Command {
	cmd := newWriteCommand(c, &cobra.Command{
		Use:   "set KEY VALUE | set -",
		Short: "Set a key of the shared state to a value",
		Long: `
Set a key of the shared state to a value of up to 64 KiB. The write spreads to all nodes by gossip. The key
is a last-writer-wins register: of two writes to the same key, the later one wins on every node. A key can
instead be a counter (see gossip add) or a set (see gossip add-element).

With - as the only argument, the command reads standard input. Each line is a key, a space and a value.`,
		Example: "  gossip set color green --node 3\n  seq 20000 | sed 's/.*/key& value&/' | gossip set -",
	})
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if slices.Equal(args, []string{"-"}) {
			return nil
		}
		return wants("a key", "a value")(cmd, args)
	}
	return cmd
}

func newDeleteCommand(c *cli) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:   "delete KEY",
		Short: "Delete a key of the shared state",
		Long: `
Delete a key of the shared state, whether it is a register, a counter or a set. The writes to the key that
this node has seen are deleted permanently. An earlier write that has not reached this node yet is also
deleted, provided that it arrives before the tombstone expires (see start-network --grace). Of a counter, only
the additions after the deletion remain.`,
		Example: "  gossip delete color",
		Args:    wants("a key"),
	})
}

func newAddCommand(c *cli) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:   "add KEY AMOUNT",
		Short: "Add to a counter in the shared state",
		Long: `
Add an integer, which may be negative, to a counter in the shared state. Concurrent additions at different
nodes are all counted.`,
		Example: "  gossip add visits 5 --node 2\n  gossip add stock -3",
		Args:    wants("a key", "an amount"),
	})
}

func newAddElementCommand(c *cli) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:     "add-element KEY ELEMENT",
		Short:   "Add an element to a set in the shared state",
		Long:    "Add an element to a set in the shared state.",
		Example: "  gossip add-element team bob",
		Args:    wants("a key", "an element"),
	})
}

func newRemoveElementCommand(c *cli) *cobra.Command {
	return newWriteCommand(c, &cobra.Command{
		Use:   "remove-element KEY ELEMENT",
		Short: "Remove an element from a set in the shared state",
		Long: `
Remove an element from a set in the shared state. This cancels only the additions that have reached this
node, so if another node adds the element concurrently, the element stays in the set. Removing the last
element deletes the key.`,
		Example: "  gossip remove-element team bob",
		Args:    wants("a key", "an element"),
	})
}

// newWriteCommand completes a command that has the name of a crdt.Op.
func newWriteCommand(c *cli, cmd *cobra.Command) *cobra.Command {
	cmd.Long += `

The command returns as soon as another node also holds the write, and warns if no peer confirms it.

` + incompleteHelp + `

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode)
	node := c.addNodeFlag(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Name() == string(crdt.Set) && len(args) == 1 {
			writes, err := readPairs(c.in)
			if err != nil {
				return err
			}
			return runWrites(cmd.Context(), c, *node, writes)
		}
		w, err := crdt.ParseWrite(append([]string{cmd.Name()}, args...))
		if err != nil {
			return problem.AsUsage(err)
		}
		return runWrites(cmd.Context(), c, *node, []crdt.Write{w})
	}
	return cmd
}

// readPairs reads all lines before the first is sent, so that a bad one changes nothing.
func readPairs(in io.Reader) (writes []crdt.Write, _ error) {
	const hint = "each line must be a key, a space, and a value of up to 64 KiB"
	lines, number := bufio.NewScanner(in), 1
	lines.Buffer(nil, 2*crdt.MaxValue)
	for ; lines.Scan(); number++ {
		if lines.Text() == "" {
			continue
		}
		key, value, hasBlank := strings.Cut(lines.Text(), " ")
		if !hasBlank { // as in color=green, which would be a key without a value
			return nil, problem.Usagef("line %d has no space after its key", number).WithHint(hint)
		}
		writes = append(writes, crdt.Write{Op: crdt.Set, Key: key, Value: value})
		if err := writes[len(writes)-1].Check(); err != nil {
			return nil, problem.Usagef("line %d: %v", number, err).WithHint(hint)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, problem.Usagef("line %d: %v", number, err).WithHint(hint)
	}
	return writes, nil
}

type writeResult wire.WriteReply

func runWrites(ctx context.Context, c *cli, node string, writes []crdt.Write) error {
	id, network, err := c.openNodeForState(ctx, node)
	if err != nil {
		return err
	}
	result := writeResult{Node: id, Holders: 2}
	writeBatch := func(to *client.Client, ctx context.Context) (wire.WriteReply, error) {
		return to.Write(ctx, writes[:wire.BatchLength(writes)])
	}
	for len(writes) > 0 {
		reply, err := observe.Ask(ctx, network, id, writeBatch)
		if err != nil && result.Writes > 0 {
			err = fmt.Errorf("after %s: %w", human.Count(result.Writes, "write"), err)
		}
		if err != nil {
			return err
		}
		result.Writes, result.Holders = result.Writes+reply.Writes, reply.Holders
		result.Incomplete = result.Incomplete || reply.Incomplete
		writes = writes[wire.BatchLength(writes):]
	}
	c.noteIncomplete(id, result.Incomplete)
	c.noteHolders(network.State(), id, result.Holders, "the write")
	return c.print(result, network.State())
}

func (r writeResult) WriteText(p human.Page) error {
	p.Printf("%s accepted by %s\n", human.Count(r.Writes, "write"), p.Name(r.Node))
	return nil
}
