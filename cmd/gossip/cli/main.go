package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/nodecmd"
	"gossip/internal/cluster/nomad"
	"gossip/internal/cluster/slice"
	"gossip/internal/plugin/catalog"
	"gossip/protocol"
)

// Main runs the gossip program with additional protocols. It executes the command line of the process, and exits. The
// caller should do nothing but call Main, because every real node runs the same program again.
//
// An additional protocol replaces a built-in protocol of the same name. If the declaration of a protocol is invalid,
// Main reports the error and exits with code 1.
func Main(protocols ...protocol.Protocol) { Program{Protocols: protocols}.Main() }

// Main is like the function [Main], with all additions of the program.
func (p Program) Main() {
	if len(os.Args) > 1 && os.Args[1] == nomad.HelperArgument { // a command has started this process to talk to Nomad
		os.Exit(nomad.RunHelper(os.Args[2:]))
	}

	replaced, err := p.addToCatalog()
	if err != nil {
		hint := cmp.Or(problem.HintOf(err), "see go doc -all gossip/protocol")
		text.WriteError(os.Stderr, err.Error(), hint, text.NoWrap)
		os.Exit(exitFailed)
	}
	if len(replaced) > 0 && !asksForJSON(os.Args[1:]) {
		n := note.Newf("this program replaces the built-in %s", text.And(replaced))
		n.Hint = "to compare them, change Protocol.Name"
		fmt.Fprintln(os.Stderr, n.Line())
	}

	cobra.EnableCommandSorting = false // the help lists the commands in the order of the table in root.go
	ctx, process := nodecmd.NewProcess()
	code := runCommandLine(ctx, os.Args[1:], processStreams(process))
	process.Exit(code)
}

// runCommandLine executes the command line and returns the exit code. Canceling ctx interrupts the command.
func runCommandLine(ctx context.Context, args []string, s streams) int {
	if len(args) > 0 && args[0] == "--version" {
		args = append([]string{"version"}, args[1:]...)
	}

	c := newCLI(s)
	c.slicePool = slice.NewPool()
	defer c.slicePool.Close()

	cmd, err := c.prepare(args).ExecuteContextC(ctx)
	if err != nil && !c.parsed && !errors.Is(err, problem.Invalid) {
		err = problem.Usagef("%v", err) // cobra's own errors about the command line
	}

	c.warnOfPanic()
	flushErr := c.flush()
	if err == nil {
		err = flushErr
	}

	if err == nil {
		return exitDone
	}
	if s.process.IsDueToClosedPipe(err) { // such an error needs no message
		return exitFailed
	}
	return c.reportError(ctx, cmd, err)
}

// reportError prints the error with which a command has ended, and returns the exit code.
func (c *cli) reportError(ctx context.Context, cmd *cobra.Command, err error) int {
	report := diagnose(err)
	report.Hint = c.nameNetwork(report.Hint)
	isInterrupted := ctx.Err() != nil && !isSettled(err)
	if isInterrupted {
		report.Code = exitInterrupted
	}

	report.Hint = c.addSuggestion(ctx, err, report)
	if report.Code == exitUsage && report.Hint == "" {
		report.Hint = helpHint(cmd)
	}

	if c.wantsJSON() || (!c.parsed && asksForJSON(c.args)) {
		report.printJSON(c.err)
	} else {
		report.printText(c.err, c.errWidth)
	}
	return report.Code
}

// warnOfPanic warns if a node has ended because a user's code has panicked. It does nothing unless the command has
// opened the network.
func (c *cli) warnOfPanic() {
	if !c.hasOpened.Load() || !catalog.HasAdded() {
		return
	}
	network, err := c.open()
	if err != nil {
		return
	}

	if err := network.ProtocolPanic(); err != nil && !c.wantsJSON() {
		place, _, _ := strings.Cut(problem.HintOf(err), "\n") // the hint begins with the place of the panic
		c.warn("%v", err)
		c.inform("  %s", text.Printable(place))
	}
}
