package cli

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/suggest"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

// This file adds the command that the user has probably meant to the hint of an error.

// suggestionTimeout limits the delay of an error if a check blocks, as it does if a scenario file names a pipe.
const suggestionTimeout = time.Minute

// addSuggestion returns the hint of an error, with corrected command lines if there are any.
func addSuggestion(ctx context.Context, c *running.Command, err error, report exit.Report) string {
	isWrong := report.Code == exit.Usage
	lacksNetwork := report.Code == exit.NotRunning && !c.HasOpened.Load()
	isTaken := report.Code == exit.Busy && strings.Contains(report.Hint, "--ports-origin 0")
	isCorrectable := isWrong || lacksNetwork || isTaken
	if !isCorrectable || !canRepeat(c.Args) {
		return report.Hint
	}

	ctx, cancel := context.WithTimeout(ctx, suggestionTimeout)
	defer cancel()
	program, release := describeProgram(ctx, c)
	defer release()

	switch {
	case lacksNetwork:
		return addRunningNetworks(ctx, c, program.Parse(c.Args), report.Hint)
	case isTaken:
		return suggestOtherStart(ctx, c, program.Parse(c.Args)).AddTo(report.Hint)
	}
	return program.For(c.Args, err).AddTo(report.Hint)
}

// canRepeat reports whether a command line can be checked again, and pasted from a hint. A pipe cannot be read twice,
// a large file would delay the error, and a hint shows control characters escaped.
func canRepeat(args []string) bool {
	const maxLength, maxFileSize = 2000, 10 << 20
	line := strings.Join(args, " ")

	isReadOnce := func(arg string) bool {
		path := arg[strings.Index(arg, "=")+1:]
		info, err := os.Stat(path)
		if err != nil || info.IsDir() {
			return false
		}
		return !info.Mode().IsRegular() || info.Size() > maxFileSize
	}
	return len(line) <= maxLength && line == text.Printable(line) && !slices.ContainsFunc(args, isReadOnce)
}

// describeProgram describes the commands to package suggest. Call release when the description is no longer needed.
func describeProgram(ctx context.Context, c *running.Command) (_ suggest.Program, release func()) {
	root := newRootCommand(silentCopy(c), allCommands())
	root.InitDefaultHelpCmd()

	// Suggestions use the completions of flags. A canceled context keeps those from asking any node.
	canceled, cancel := context.WithCancel(ctx)
	cancel()
	for _, cmd := range commandTree(root) {
		cmd.SetContext(canceled)
	}

	// Cobra keeps every flag that has a completion in a global map, and with it all that the flag refers to.
	release = func() {
		for _, cmd := range commandTree(root) {
			cmd.Flags().VisitAll(func(f *pflag.Flag) { f.Value = nil })
		}
	}

	return suggest.Program{
		Parse:         func(words []string) cmdline.Line { return cmdline.Parse(root, rewriteForParser(root, words)) },
		Check:         func(words []string) error { return checkCommandLine(ctx, silentCopy(c), words) },
		TakesTopology: syntax.TakesTopology,
	}, release
}

// silentCopy returns a command with the same input and environment, which has no flags yet and prints nothing.
func silentCopy(c *running.Command) *running.Command {
	silent := running.Streams{In: c.In, Out: bufio.NewWriter(io.Discard), Err: io.Discard, Getenv: c.Getenv}
	return running.New(silent)
}

// checkCommandLine returns the error with which a command line would be refused. It runs the PreRunE of the
// command, which has no effects, and not its RunE.
func checkCommandLine(ctx context.Context, c *running.Command, args []string) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}

	root := prepare(c, args)
	root.InitDefaultHelpCmd()
	for _, cmd := range commandTree(root)[1:] {
		if !cmd.Runnable() {
			cmd.Args = syntax.Wants()
		}
		cmd.RunE = func(*cobra.Command, []string) error { return nil }
	}
	return root.ExecuteContext(ctx)
}

// addRunningNetworks puts the command line for each running network before the hint about one that does not run. If
// the user has named a network, only those with almost that name are meant.
func addRunningNetworks(ctx context.Context, c *running.Command, line cmdline.Line, hint string) string {
	const maxNetworks = 3

	var names, commands []string
	for _, n := range listNetworks(ctx, c) {
		isMeant := n.Network != c.Network && (!line.Has("network") || text.IsTypo(c.Network, n.Network))
		if n.Alive > 0 && isMeant && len(names) < maxNetworks {
			names = append(names, n.Network)
			commands = append(commands, line.WithFlag("network", n.Network).String())
		}
	}

	if len(names) == 0 || line.Has("resume") || line.Has("forget") {
		return hint
	}
	return fmt.Sprintf("for the running network %s:\n%s\nfor %s:\n%s",
		text.Or(names), strings.Join(commands, "\n"), c.Network, hint)
}

// suggestOtherStart repeats a start-network that has failed because its name or its ports are taken.
func suggestOtherStart(ctx context.Context, c *running.Command, line cmdline.Line) (found suggest.Suggestion) {
	if line.Cmd.Name() != "start-network" {
		return found
	}
	line = line.WithFlag("ports-origin", "0")

	isRunning := func(n cluster.Summary) bool { return n.Network == c.Network && n.Alive > 0 }
	if slices.ContainsFunc(listNetworks(ctx, c), isRunning) {
		if line.Has("resume") { // another name would not resume this network
			return found
		}
		line = line.WithFlag("network", unusedName(ctx, c))
		found.Reason = "stop it with gossip stop-network -N " + c.Network + ", or start a second network:"
	}

	found.Commands = []string{line.String()}
	return found
}

// unusedName returns a name for another network.
func unusedName(ctx context.Context, c *running.Command) string {
	networks := listNetworks(ctx, c)
	for number := 2; ; number++ {
		name := fmt.Sprintf("net%d", number)
		if !slices.ContainsFunc(networks, func(n cluster.Summary) bool { return n.Network == name }) {
			return name
		}
	}
}

// listNetworks lists the networks for a hint. It returns none if they cannot be listed.
func listNetworks(ctx context.Context, c *running.Command) []cluster.Summary {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return nil
	}

	networks, _ := stateDir.Networks(ctx)
	return networks
}
