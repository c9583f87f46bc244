package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

// Exit codes; exitCodes says what they mean.
const (
	exitDone         = 0
	exitFailed       = 1
	exitUsage        = 2
	exitGoal         = 3
	exitTimedOut     = 4
	exitInconclusive = 5
	exitNotRunning   = 10
	exitBusy         = 11
	exitNoSuchNode   = 12
	exitInterrupted  = 130
)

type exitCode struct {
	Code    int    `json:"code"`
	Meaning string `json:"meaning"` // must not change: programs may match on it
	Text    string `json:"-"`       // the meaning as the help words it
}

// exitCodes lists every exit code, ascending.
func exitCodes() []exitCode {
	return []exitCode{
		{exitDone, "done", "success"},
		{exitFailed, "failed", "failure"},
		{exitUsage, "wrong command line: nothing was touched",
			"usage error: the command line is invalid, and nothing was changed"},
		{exitGoal, "goal not met: too few nodes were reached, or figures differ",
			"goal not met: too few nodes were reached, or the results differ"},
		{exitTimedOut, "timed out", "timeout"},
		{exitInconclusive, "inconclusive", "inconclusive: the machine was too loaded for a verdict"},
		{exitNotRunning, "network not running", "the network is not running"},
		{exitBusy, "busy: the port is taken, the network is running already or being changed",
			"busy: a port is in use, or the network is already running or locked"},
		{exitNoSuchNode, "no such node or message", "no such node or message"},
		{exitInterrupted, "interrupted", "interrupted by Ctrl-C (SIGINT), SIGTERM or SIGHUP"},
	}
}

// exitStatus returns the EXIT STATUS section of a command's help: the codes that all commands have, and more.
func exitStatus(more ...int) string { return exitStatusWith(nil, more...) }

// exitStatusWith is exitStatus for a command that has more exact words for some of its codes.
func exitStatusWith(own map[int]string, more ...int) string {
	codes := append([]int{exitDone, exitFailed, exitUsage, exitInterrupted}, more...)
	text := "EXIT STATUS"
	for _, c := range exitCodes() {
		if slices.Contains(codes, c.Code) {
			text += fmt.Sprintf("\n  %3d  %s", c.Code, cmp.Or(own[c.Code], c.Text))
		}
	}
	return text
}

// errorReport is an error as users see it. Its JSON form must not change.
type errorReport struct {
	Error string `json:"error"`
	Hint  string `json:"hint"`
	Code  int    `json:"code"`

	Incomplete bool `json:"incomplete,omitempty"` // see incompleteError
}

// incompleteError is an error that may be due to a node that has not fetched the shared state.
type incompleteError struct{ error }

func (e incompleteError) Unwrap() error { return e.error }

// settledError is the result of a command that has finished its work. It keeps its exit code after Ctrl-C, which
// is also how the user closes the web UI.
type settledError struct{ error }

func (e settledError) Unwrap() error { return e.error }

// diagnose turns an error into a report. Its kind decides the exit code.
func diagnose(err error) errorReport {
	if errors.Is(err, context.Canceled) {
		return errorReport{Error: "interrupted", Code: exitInterrupted}
	}
	kind := problem.KindOf(err)
	if errors.Is(err, problem.Invalid) || errors.As(err, new(*topology.ParamError)) {
		kind = problem.Invalid
	}
	return errorReport{Error: err.Error(), Hint: problem.HintOf(err), Code: kind.ExitCode(),
		Incomplete: errors.As(err, new(incompleteError))}
}

func (r errorReport) printText(w io.Writer) { text.WriteError(w, r.Error, r.Hint) }

// printJSON prints the error as one JSON line.
func (r errorReport) printJSON(w io.Writer) {
	line, _ := text.JSONLine(r) // cannot fail: it has only texts and a number
	_, _ = w.Write(line)        // a failure could not be reported either
}

// wants checks the number of arguments. Names in brackets are optional arguments.
func wants(names ...string) cobra.PositionalArgs {
	isOptional := func(name string) bool { return strings.HasPrefix(name, "[") }
	needed := len(slices.DeleteFunc(slices.Clone(names), isOptional))
	return func(cmd *cobra.Command, args []string) error {
		hint := fmt.Sprintf("%s --help", cmd.CommandPath())
		switch {
		case len(args) < needed:
			if needed > 1 { // the argument that was given may be the one that we ask for
				hint = "usage: " + cmd.UseLine() + "\n" + hint
			}
			return problem.Usagef("%s needs %s", cmd.Name(), names[len(args)]).WithHint(hint)
		case len(args) > len(names):
			return problem.Usagef("unexpected argument %q for %s", args[len(names)], cmd.Name()).WithHint(hint)
		}
		return nil
	}
}

// flagError rewrites an error of the flag parser for users.
func (c *cli) flagError(cmd *cobra.Command, err error) error {
	if !cmd.HasParent() && cmd.Flags().NArg() > 0 {
		return unknownCommand(cmd, cmd.Flags().Arg(0))
	}
	const dashHint = `put -- before an argument that begins with "-"`
	hint := fmt.Sprintf("%s --help", cmd.CommandPath())
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		return problem.Usagef("invalid value %q for --%s: %v", invalid.GetValue(), invalid.GetFlag().Name,
			flags.ExplainError(invalid.GetFlag(), errors.Unwrap(invalid))).
			WithHint(helpHint(cmd, invalid.GetFlag().Name))
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		hint = helpHint(cmd, flagNames(cmd.LocalFlags())...)
		digits := unknown.GetSpecifiedShortnames()
		takesArgs := takesArguments(cmd)
		if takesArgs && digits != "" && '0' <= digits[0] && digits[0] <= '9' { // a negative number
			what := "a node ID: node IDs are positive"
			if takesTopology(cmd) {
				what = "a parameter: topology parameters cannot be negative"
			}
			return problem.Usagef("-%s is neither a flag nor %s", digits, what).
				WithHint(dashHint)
		}
		if takesArgs {
			hint += "\n" + dashHint
		}
		if digits == "" {
			hint = c.meantFlag(cmd, unknown.GetSpecifiedName(), hint)
		}
	}
	return problem.Usagef("%v", err).WithHint(hint)
}

// takesArguments reports whether a command accepts arguments. None needs more than two.
func takesArguments(cmd *cobra.Command) bool {
	return cmd.ValidateArgs([]string{"1"}) == nil || cmd.ValidateArgs([]string{"1", "2"}) == nil
}

// meantFlag returns a hint to what an unknown flag may stand for.
func (c *cli) meantFlag(cmd *cobra.Command, name, otherwise string) string {
	_, rest, _ := strings.Cut(strings.Join(c.args, "=")+"=", "--"+name+"=")
	value, _, _ := strings.Cut(rest, "=") // what was typed after the flag
	if value == "" || value[0] == '-' {
		value = "VALUE"
	}
	if protocols := catalog.ProtocolsWith(name); protocols != nil && cmd.Flag("param") != nil {
		return fmt.Sprintf("%s is a parameter of protocols such as %s: use --param %s=%s",
			name, protocols[0], name, value)
	}
	if name == "topology" && takesTopology(cmd) {
		return "the topology is an argument, not a flag: write " + value + " without --topology"
	}
	for _, sub := range cmd.Commands() {
		if cmd.HasParent() && sub.Flag(name) != nil {
			return fmt.Sprintf("--%s is a flag of %s; see %s", name, sub.CommandPath(), fullHelpCommand(sub))
		}
	}
	for _, kind := range topology.Kinds() {
		isMeant := func(p topology.Param) bool { return p.Positional() && p.Name == name }
		if takesTopology(cmd) && slices.ContainsFunc(kind.Params, isMeant) {
			return fmt.Sprintf("it is an argument of the topology: write %s %s %s", cmd.CommandPath(), kind.Name, value)
		}
	}
	shown := slices.DeleteFunc(flagNames(cmd.Flags()), func(name string) bool { return cmd.Flag(name).Hidden })
	near := text.Nearest(name, shown)
	const prefix = 3 // letters, as uplink shares with upload
	if len(near) == 0 && len(name) > prefix {
		near = slices.DeleteFunc(shown, func(flag string) bool { return !strings.HasPrefix(flag, name[:prefix]) })
	}
	if len(near) > 0 {
		return "did you mean --" + strings.Join(near, " or --") + "?"
	}
	return otherwise
}

// unknownCommand returns the error for an unknown command. It suggests similar ones, and those that other
// programs call so (SuggestFor).
func unknownCommand(root *cobra.Command, word string) error {
	hint := "gossip --help lists the commands"
	near := root.SuggestionsFor(word)
	for _, cmd := range root.Commands() { // cobra does not suggest topics
		if cmd.IsAdditionalHelpTopicCommand() && len(text.Nearest(word, []string{cmd.Name()})) > 0 {
			near = append(near, "help "+cmd.Name())
		}
	}
	if word != "" && len(near) > 0 {
		hint = "did you mean " + text.Or(near) + "?"
	}
	return problem.Usagef("unknown command %q", word).WithHint(hint)
}
