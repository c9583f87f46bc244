// Command gossip is a laboratory for gossip networks. It starts networks of real node processes, sends
// messages through them, shows every path that a message took, and draws, changes and stops networks.
//
// Each command has a file, or a few whose names begin with its own. A constructor declares the arguments and
// flags; a run function calls the package that does the work, and prints the result. To add a command, write
// such a file and add its name and constructor to the table in root.go.
//
// Commands share these files: cli.go finds the network, page.go prints results, exit.go maps errors to exit
// codes, annotations.go records what a command declares about its command line, completion.go completes words
// in the shell, topology_args.go and protocol_args.go read how a network is built, graph_file.go draws one,
// help.go and topics.go explain. No files use each other in a circle, so you can read from main.go down.
//
// Results go to stdout, everything else to stderr. Errors on the command line are found before any network is
// opened, and exit with 2.
package main

import (
	"context"
	"errors"
	"os"

	"github.com/spf13/cobra"

	"gossip/internal/cluster/slice"
	"gossip/internal/nodecmd"
	"gossip/internal/nomad"
	"gossip/internal/problem"
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == nomad.HelperArgument {
		os.Exit(nomad.RunHelper(os.Args[2:]))
	}
	cobra.EnableCommandSorting = false // the table in root.go has the order of the help
	ctx, process := nodecmd.NewProcess()
	process.Exit(runCommandLine(ctx, os.Args[1:], processStreams(process)))
}

// runCommandLine executes the command line and returns the exit code. The end of ctx interrupts the command.
func runCommandLine(ctx context.Context, args []string, s streams) int {
	if len(args) > 0 && args[0] == "--version" {
		args = append([]string{"version"}, args[1:]...)
	}
	c := newCLI(s)
	c.args, c.slicePool = args, slice.NewPool()
	defer c.slicePool.Close()
	root := newRootCommand(c, commandGroups(args))
	prepareCompletion(root, args)
	root.SetArgs(allowNegative(root, args))
	cmd, err := root.ExecuteContextC(ctx)
	if err != nil && !c.parsed && !errors.Is(err, problem.Invalid) {
		err = problem.Usagef("%v", err) // cobra's own errors about the command line
	}
	if flushErr := c.flush(); err == nil {
		err = flushErr
	}
	if err == nil {
		return exitDone
	}
	if s.process.IsDueToClosedPipe(err) {
		return exitFailed
	}
	report := diagnose(err)
	report.Hint = c.nameNetwork(report.Hint)
	if ctx.Err() != nil && !errors.As(err, new(settledError)) {
		report.Code = exitInterrupted
	}
	if report.Code == exitUsage && report.Hint == "" {
		report.Hint = cmd.CommandPath() + " --help"
	}
	if c.wantsJSON() || !c.parsed && asksForJSON(args) {
		report.printJSON(c.err)
	} else {
		report.printText(c.err)
	}
	return report.Code
}
