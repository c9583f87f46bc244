package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/topology"
)

// Exit codes; exitCodes says what they mean.
const (
	exitDone        = 0
	exitFailed      = 1
	exitUsage       = 2
	exitGoal        = 3
	exitTimedOut    = 4
	exitNotRunning  = 10
	exitBusy        = 11
	exitNoSuchNode  = 12
	exitInterrupted = 130
)

type exitCode struct {
	Code    int    `json:"code"`
	Meaning string `json:"meaning"`
}

// exitCodes lists every exit code, ascending.
func exitCodes() []exitCode {
	return []exitCode{
		{exitDone, "done"},
		{exitFailed, "failed"},
		{exitUsage, "wrong command line: nothing was touched"},
		{exitGoal, "goal not met: too few nodes were reached, or figures differ"},
		{exitTimedOut, "timed out"},
		{exitNotRunning, "network not running"},
		{exitBusy, "busy: the port is taken, the network is running already or being changed"},
		{exitNoSuchNode, "no such node or message"},
		{exitInterrupted, "interrupted"},
	}
}

// exitStatus returns the EXIT STATUS section of a command's help: the codes that all commands have, and more.
func exitStatus(more ...int) string {
	codes := append([]int{exitDone, exitFailed, exitUsage, exitInterrupted}, more...)
	var list []string
	for _, c := range exitCodes() {
		if slices.Contains(codes, c.Code) {
			meaning, _, _ := strings.Cut(c.Meaning, ":")
			list = append(list, strings.ReplaceAll(fmt.Sprint(c.Code, " ", meaning), " ", human.NoBreak))
		}
	}
	lines := human.Wrap(strings.Join(list, ", "), human.Width-2)
	return "EXIT STATUS\n" + human.Indent(strings.Join(lines, "\n"))
}

// errorReport is an error as users see it. Its JSON form must not change.
type errorReport struct {
	Error string `json:"error"`
	Hint  string `json:"hint"`
	Code  int    `json:"code"`
}

// diagnose turns an error into a report. Its kind decides the exit code.
func diagnose(err error) errorReport {
	if errors.Is(err, context.Canceled) {
		return errorReport{Error: "interrupted", Code: exitInterrupted}
	}
	kind := problem.KindOf(err)
	if errors.Is(err, problem.Invalid) || errors.As(err, new(*topology.ParamError)) {
		kind = problem.Invalid
	}
	return errorReport{Error: err.Error(), Hint: problem.HintOf(err), Code: kind.ExitCode()}
}

func (r errorReport) printText(w io.Writer) { human.WriteError(w, r.Error, r.Hint) }

// printJSON prints the error as one JSON line.
func (r errorReport) printJSON(w io.Writer) {
	line, _ := human.JSONLine(r) // cannot fail: it has only texts and a number
	_, _ = w.Write(line)         // a failure could not be reported either
}

// wants checks the number of arguments. Names in brackets are optional arguments.
func wants(names ...string) cobra.PositionalArgs {
	isOptional := func(name string) bool { return strings.HasPrefix(name, "[") }
	needed := len(slices.DeleteFunc(slices.Clone(names), isOptional))
	return func(cmd *cobra.Command, args []string) error {
		hint := fmt.Sprintf("%s --help", cmd.CommandPath())
		switch {
		case len(args) < needed:
			return problem.Usagef("%s needs %s", cmd.Name(), names[len(args)]).WithHint(hint)
		case len(args) > len(names):
			return problem.Usagef("%s has no use for the argument %q", cmd.Name(), args[len(names)]).
				WithHint(hint)
		}
		return nil
	}
}

// flagError rewrites an error of the flag parser for users.
func (c *cli) flagError(cmd *cobra.Command, err error) error {
	if !cmd.HasParent() && cmd.Flags().NArg() > 0 {
		return unknownCommand(cmd, cmd.Flags().Arg(0))
	}
	hint := fmt.Sprintf("%s --help", cmd.CommandPath())
	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		return problem.Usagef("%q is not a value for --%s: %v", invalid.GetValue(), invalid.GetFlag().Name,
			human.ExplainFlagError(invalid.GetFlag(), errors.Unwrap(invalid))).
			WithHint(hint)
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		digits := unknown.GetSpecifiedShortnames()
		if digits != "" && '0' <= digits[0] && digits[0] <= '9' { // a negative number
			what := "a node: the numbers of nodes are positive"
			if cmd.Flags().Lookup("rewire-probability") != nil { // the command takes a topology
				what = "a parameter: those of topologies are not negative"
			}
			return problem.Usagef("-%s is neither a flag nor %s", digits, what).
				WithHint(`a text that begins with "-" goes after --`)
		}
		hint += "\n" + `what begins with "-" and is no flag goes after --`
		if digits == "" {
			hint = c.meantFlag(cmd.Flags(), unknown.GetSpecifiedName(), hint)
		}
	}
	return problem.Usagef("%v", err).WithHint(hint)
}

// meantFlag returns a hint to what an unknown flag may stand for.
func (c *cli) meantFlag(flags *pflag.FlagSet, name, otherwise string) string {
	_, rest, _ := strings.Cut(strings.Join(c.args, "=")+"=", "--"+name+"=")
	value, _, _ := strings.Cut(rest, "=") // what was typed behind the flag
	if value == "" || value[0] == '-' {
		value = "VALUE"
	}
	for _, info := range gossip.Protocols() {
		isParam := slices.ContainsFunc(info.Params, func(p gossip.Param) bool { return p.Name == name })
		if isParam && flags.Lookup("param") != nil {
			return fmt.Sprintf("%s is a parameter of protocols like %s: --param %s=%s",
				name, info.Name, name, value)
		}
	}
	if name == "topology" && flags.Lookup("rewire-probability") != nil {
		return "a topology needs no flag: write just " + value
	}
	var names []string
	flags.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	if near := human.Nearest(name, names); len(near) > 0 {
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
		if cmd.IsAdditionalHelpTopicCommand() && len(human.Nearest(word, []string{cmd.Name()})) > 0 {
			near = append(near, "help "+cmd.Name())
		}
	}
	if word != "" && len(near) > 0 {
		hint = "did you mean " + human.Or(near) + "?"
	}
	return problem.Usagef("there is no command %q", word).WithHint(hint)
}
