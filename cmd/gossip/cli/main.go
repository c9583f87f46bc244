package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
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
		os.Exit(exit.Failed)
	}
	if len(replaced) > 0 && !asksForJSON(os.Args[1:]) {
		n := note.Newf("this program replaces the built-in %s", text.And(replaced))
		n.Hint = "to compare them, change Protocol.Name"
		fmt.Fprintln(os.Stderr, n.Line())
	}

	cobra.EnableCommandSorting = false // the help lists the commands in the order of the table in root.go
	ctx, process := nodecmd.NewProcess()
	code := runCommandLine(ctx, os.Args[1:], running.ProcessStreams(process))
	process.Exit(code)
}

// runCommandLine executes the command line and returns the exit code. Canceling ctx interrupts the command.
func runCommandLine(ctx context.Context, args []string, s running.Streams) int {
	if len(args) > 0 && args[0] == "--version" {
		args = append([]string{"version"}, args[1:]...)
	}

	c := running.New(s)
	c.SlicePool = slice.NewPool()
	defer c.SlicePool.Close()

	cmd, err := prepare(c, args).ExecuteContextC(ctx)
	if err != nil && !c.Parsed && !errors.Is(err, problem.Invalid) {
		err = problem.Usagef("%v", err) // cobra's own errors about the command line
	}

	warnOfPanic(c)
	flushErr := c.Flush()
	if err == nil {
		err = flushErr
	}

	if err == nil {
		return exit.Done
	}
	if s.Process.IsDueToClosedPipe(err) { // such an error needs no message
		return exit.Failed
	}
	return reportError(ctx, c, cmd, err)
}

// reportError prints the error with which a command has ended, and returns the exit code.
func reportError(ctx context.Context, c *running.Command, cmd *cobra.Command, err error) int {
	report := exit.ReportOf(err)
	isInterrupted := ctx.Err() != nil && !exit.IsSettled(err)
	if isInterrupted {
		report.Code = exit.Interrupted
	}

	if !syntax.UsesNetwork(cmd) { // a command for the user's network would act on one that the error is not about
		isForNetwork := func(command problem.Command) bool { return !command.IsExact }
		report.Advice.Commands = slices.DeleteFunc(report.Advice.Commands, isForNetwork)
	}
	report.Advice = addSuggestion(ctx, c, err, report)
	if report.Code == exit.Usage && report.Advice.IsEmpty() {
		report.Advice.Commands = append(report.Advice.Commands, helppage.Command(cmd))
	}

	if c.WantsJSON() || (!c.Parsed && asksForJSON(c.Args)) {
		report.PrintJSON(c.Err, c.Target())
	} else {
		report.PrintText(c.Err, c.Target(), c.ErrWidth)
	}
	return report.Code
}

// warnOfPanic warns if a node has ended because a user's code has panicked. It does nothing unless the command has
// opened the network.
func warnOfPanic(c *running.Command) {
	if !c.HasOpened.Load() || !catalog.HasAdded() {
		return
	}
	network, err := c.Open()
	if err != nil {
		return
	}

	if err := network.ProtocolPanic(); err != nil && !c.WantsJSON() {
		place, _, _ := strings.Cut(problem.HintOf(err), "\n") // the hint begins with the place of the panic
		c.Warn("%v", err)
		c.Inform("  %s", text.Printable(place))
	}
}

// asksForJSON reports whether a command line has -o json. Use it instead of WantsJSON when the flags have not been
// parsed yet, or could not be parsed.
func asksForJSON(args []string) bool {
	root := newRootCommand(running.New(running.Streams{Getenv: os.Getenv}), commandGroups(args))
	line := cmdline.Parse(root, rewriteForParser(root, args))
	return slices.ContainsFunc(line.Items, func(item cmdline.Item) bool {
		return item.Name == "output" && strings.EqualFold(item.Value, string(running.OutputJSON))
	})
}
