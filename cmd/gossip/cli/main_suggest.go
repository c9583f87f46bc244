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
	"gossip/cmd/gossip/internal/suggest"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
)

// This file adds the command that the user has probably meant to the hint of an error.

// suggestionTimeout limits the delay of an error if a check blocks, as it does if a scenario file names a pipe.
const suggestionTimeout = time.Minute

// addSuggestion returns the hint of an error, with corrected command lines if there are any.
func (c *cli) addSuggestion(ctx context.Context, err error, report errorReport) string {
	isWrong := report.Code == exitUsage
	lacksNetwork := report.Code == exitNotRunning && !c.hasOpened.Load()
	isTaken := report.Code == exitBusy && strings.Contains(report.Hint, "--ports-origin 0")
	isCorrectable := isWrong || lacksNetwork || isTaken
	if !isCorrectable || !canRepeat(c.args) {
		return report.Hint
	}

	ctx, cancel := context.WithTimeout(ctx, suggestionTimeout)
	defer cancel()
	program, release := c.program(ctx)
	defer release()

	switch {
	case lacksNetwork:
		return c.addRunningNetworks(ctx, program.Parse(c.args), report.Hint)
	case isTaken:
		return c.suggestOtherStart(ctx, program.Parse(c.args)).AddTo(report.Hint)
	}
	return program.For(c.args, err).AddTo(report.Hint)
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

// program describes the commands to package suggest. Call release when the description is no longer needed.
func (c *cli) program(ctx context.Context) (_ suggest.Program, release func()) {
	root := newRootCommand(c.silentCopy(), allCommands())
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
		Check:         func(words []string) error { return c.silentCopy().checkCommandLine(ctx, words) },
		TakesTopology: takesTopology,
	}, release
}

// silentCopy returns a cli with the same environment, which has no flags yet, reads nothing and prints nothing.
func (c *cli) silentCopy() *cli {
	return newCLI(streams{out: bufio.NewWriter(io.Discard), err: io.Discard, getenv: c.getenv})
}

// checkCommandLine returns the error with which a command line would be refused. It runs the PreRunE of the
// command, which has no effects, and not its RunE.
func (c *cli) checkCommandLine(ctx context.Context, args []string) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}

	root := c.prepare(args)
	root.InitDefaultHelpCmd()
	for _, cmd := range commandTree(root)[1:] {
		if !cmd.Runnable() {
			cmd.Args = wants()
		}
		cmd.RunE = func(*cobra.Command, []string) error { return nil }
	}
	return root.ExecuteContext(ctx)
}

// addRunningNetworks puts the command line for each running network before the hint about one that does not run. If
// the user has named a network, only those with almost that name are meant.
func (c *cli) addRunningNetworks(ctx context.Context, line cmdline.Line, hint string) string {
	const maxNetworks = 3

	var names, commands []string
	for _, n := range c.networks(ctx) {
		isMeant := n.Network != c.network && (!line.Has("network") || text.IsTypo(c.network, n.Network))
		if n.Alive > 0 && isMeant && len(names) < maxNetworks {
			names = append(names, n.Network)
			commands = append(commands, line.WithFlag("network", n.Network).String())
		}
	}

	if len(names) == 0 || line.Has("resume") || line.Has("forget") {
		return hint
	}
	return fmt.Sprintf("for the running network %s:\n%s\nfor %s:\n%s",
		text.Or(names), strings.Join(commands, "\n"), c.network, hint)
}

// suggestOtherStart repeats a start-network that has failed because its name or its ports are taken.
func (c *cli) suggestOtherStart(ctx context.Context, line cmdline.Line) (found suggest.Suggestion) {
	if line.Cmd.Name() != "start-network" {
		return found
	}
	line = line.WithFlag("ports-origin", "0")

	isRunning := func(n cluster.Summary) bool { return n.Network == c.network && n.Alive > 0 }
	if slices.ContainsFunc(c.networks(ctx), isRunning) {
		if line.Has("resume") { // another name would not resume this network
			return found
		}
		line = line.WithFlag("network", c.unusedName(ctx))
		found.Reason = "stop it with gossip stop-network -N " + c.network + ", or start a second network:"
	}

	found.Commands = []string{line.String()}
	return found
}

// unusedName returns a name for another network.
func (c *cli) unusedName(ctx context.Context) string {
	networks := c.networks(ctx)
	for number := 2; ; number++ {
		name := fmt.Sprintf("net%d", number)
		if !slices.ContainsFunc(networks, func(n cluster.Summary) bool { return n.Network == name }) {
			return name
		}
	}
}

// networks lists the networks for a hint. It returns none if they cannot be listed.
func (c *cli) networks(ctx context.Context) []cluster.Summary {
	stateDir, err := c.findStateDir()
	if err != nil {
		return nil
	}

	networks, _ := stateDir.Networks(ctx)
	return networks
}
