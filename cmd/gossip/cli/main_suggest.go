package cli

import (
	"bufio"
	"cmp"
	"context"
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
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// This file adds the command that the user has probably meant to the hint of an error.

// suggestionTimeout limits the delay of an error if a check blocks, as it does if a scenario file names a pipe.
const suggestionTimeout = time.Minute

// addSuggestion returns the advice of an error, with corrected command lines if there are any.
func addSuggestion(ctx context.Context, c *running.Command, err error, report exit.Report) problem.Advice {
	advice := report.Advice
	if report.Code == exit.NotRunning && !c.HasOpened.Load() {
		advice.Hint = strings.TrimSpace(runningNetworksHint(ctx, c) + "\n" + advice.Hint)
	}

	if report.Code != exit.Usage || !canRepeat(c.Args) {
		return advice
	}

	ctx, cancel := context.WithTimeout(ctx, suggestionTimeout)
	defer cancel()
	program, release := describeProgram(ctx, c)
	defer release()

	return program.Advise(c.Args, err, advice)
}

// canRepeat reports whether a command line can be checked again, and pasted from a hint. A pipe cannot be read twice,
// a large file would delay the error, and a hint cannot show control characters.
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
		Outputs:       func(line cmdline.Line) []string { return outputsOf(line, c.Network) },
		TakesTopology: syntax.TakesTopology,
	}, release
}

// outputsOf returns the files that a command line would write. network applies if the line names none.
func outputsOf(line cmdline.Line, network string) (paths []string) {
	if i := line.Index("network"); i >= 0 {
		network = line.Items[i].Value
	}
	defaultPlot := network + ".svg"

	isPlot := line.Cmd.Name() == "plot"
	if isPlot && line.Arguments() == nil {
		paths = append(paths, defaultPlot)
	}
	for _, item := range line.Items {
		if item.Name == "plot" || item.Name == "trace" || (isPlot && item.IsArgument()) {
			paths = append(paths, cmp.Or(item.Value, defaultPlot))
		}
	}
	return paths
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

// runningNetworksHint names the networks that run, for an error about one that does not. It offers no command, because
// the user has not named them.
func runningNetworksHint(ctx context.Context, c *running.Command) string {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return ""
	}
	networks, _ := stateDir.Networks(ctx) // the error that is being reported matters more

	var choices []string
	for _, n := range networks {
		if n.Alive > 0 && n.Network != c.Network {
			choices = append(choices, "-N "+n.Network)
		}
	}

	if choices == nil {
		return ""
	}
	return "for a network that is running, use " + text.Or(choices)
}
