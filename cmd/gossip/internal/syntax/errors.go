package syntax

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/helppage"
	"gossip/cmd/gossip/internal/suggest"
	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/fault"
	"gossip/internal/model/flags"
	"gossip/internal/plugin/catalog"
)

// This file has the errors about the form of a command line.

// Wants returns a check of the number of arguments. Each name describes one argument for the error message, such as
// "a node ID". A name in brackets marks an optional argument.
func Wants(names ...string) cobra.PositionalArgs {
	isOptional := func(name string) bool { return strings.HasPrefix(name, "[") }
	needed := slices.DeleteFunc(slices.Clone(names), isOptional)

	return func(cmd *cobra.Command, args []string) error {
		advice := problem.Advice{Commands: []problem.Command{helppage.Command(cmd)}}
		switch {
		case len(args) < len(needed): // any of them may be the missing one, so the error names all
			if len(needed) > 1 {
				advice.Hint = "usage: " + cmd.UseLine()
			}
			return problem.Usagef("%s needs %s", cmd.Name(), text.And(needed)).WithAdvice(advice)
		case len(args) > len(names):
			return problem.Usagef("unexpected argument %q for %s", args[len(names)], cmd.Name()).WithAdvice(advice)
		}
		return nil
	}
}

// FlagError rewrites an error of the flag parser for users.
func FlagError(cmd *cobra.Command, err error) error {
	// The root command parses the flags only if no subcommand matched. If it also got an argument, that argument is a
	// mistyped command, as in gossip lst-nodes --metrics. Report the mistyped command instead of the flag.
	if !cmd.HasParent() && cmd.Flags().NArg() > 0 {
		return UnknownCommand(cmd, cmd.Flags().Arg(0))
	}

	if invalid, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		flag := invalid.GetFlag()
		reason := flags.ExplainError(flag, errors.Unwrap(invalid))
		return problem.Usagef("invalid value %q for --%s: %v", invalid.GetValue(), flag.Name, reason).
			WithCommand(helppage.Command(cmd, flag.Name))
	}
	if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		return unknownFlagError(cmd, unknown)
	}
	return problem.Usagef("%v", err)
}

// freeTextArgument matches the usage line of a command whose arguments may begin with a dash.
var freeTextArgument = lazyre.New(`\b(TEXT|MESSAGE|KEY|TOPIC|ARGUMENT)\b`)

// unknownFlagError returns the error for a flag that a command does not have.
func unknownFlagError(cmd *cobra.Command, unknown *pflag.NotExistError) error {
	help := helppage.Command(cmd, helppage.FlagNames(cmd.LocalFlags())...)
	err := problem.Usagef("%v", unknown).WithCommand(help)

	hasTwoDashes := unknown.GetSpecifiedShortnames() == ""
	switch {
	case hasTwoDashes:
		err.Hint = explainUnknownFlag(cmd, unknown.GetSpecifiedName())
	case freeTextArgument().MatchString(cmd.Use):
		err.Hint = `put -- before an argument that begins with "-"`
	}
	return err
}

// explainUnknownFlag says what an unknown long flag may stand for, or returns "". It is the hint for a command line
// that cannot be corrected as a whole.
func explainUnknownFlag(cmd *cobra.Command, name string) string {
	if cmd.HasParent() { // look for a flag of a nested command, such as judge test
		for _, sub := range cmd.Commands() {
			if sub.Flag(name) != nil {
				return fmt.Sprintf("--%s is a flag of %s; see %s", name, sub.CommandPath(), helppage.FullCommand(sub))
			}
		}
	}

	protocols := catalog.ProtocolsWith(name)
	similar := suggest.Flags(cmd, name)
	switch {
	case protocols != nil && cmd.Flag("param") != nil:
		return fmt.Sprintf("%s is a --param of %s; see gossip help %s", name, text.And(protocols), protocols[0])
	case len(similar) > 0:
		return "did you mean --" + strings.Join(similar, " or --") + "?"
	case protocols != nil && UsesNetwork(cmd):
		return fmt.Sprintf("%s is set for a whole network, as in start-network --protocol %s --param %[1]s=VALUE",
			name, protocols[0])
	}
	return ""
}

// UnknownCommand returns the error for an unknown command, with the commands and help topics that it may stand for.
func UnknownCommand(root *cobra.Command, word string) error {
	err := problem.Usagef("unknown command %q", word)
	near := suggest.Commands(root, word)
	isFault := slices.ContainsFunc(fault.Kinds(), func(k fault.Kind) bool { return k.Name == word })
	switch {
	case isFault:
		return err.WithHint(word + " is a kind of fault; see gossip help faults")
	case len(near) == 0:
		return err.WithCommand(problem.ExactCommand("to list the commands", "--help"))
	}

	err.Hint = "did you mean " + text.Or(near) + "?"
	if meant, _, _ := root.Find(near[:1]); len(near) == 1 && meant.HasParent() && meant.Runnable() {
		return err.WithCommand(problem.ExactCommand("to see what it takes", meant.Name(), "--help"))
	}
	return err
}

// WantsNodes checks the arguments NODE... of a command.
func WantsNodes(cmd *cobra.Command, args []string) error {
	return Wants("a node ID")(cmd, args[:min(len(args), 1)]) // any number of further nodes may follow
}
