package complete

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/model/settings"
)

// A Func returns the words that the shell offers at one position of the command line. It runs while the user
// types, so it reports no errors: after a failure it offers nothing.
type Func = func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective)

// Words offers fixed words.
func Words(words ...string) Func {
	return cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp)
}

// ByPosition combines one completer for each argument, in order. It offers nothing for further arguments.
func ByPosition(each ...Func) Func {
	return func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) >= len(each) {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return each[len(args)](cmd, args, word)
	}
}

// Files offers files with one of the endings, or all files if none is given.
func Files(endings ...string) Func {
	if len(endings) == 0 {
		return cobra.FixedCompletions(nil, cobra.ShellCompDirectiveDefault)
	}
	return cobra.FixedCompletions(endings, cobra.ShellCompDirectiveFilterFileExt)
}

// Register sets the completers of flags, by the names of the flags. If a flag takes a list, its completer
// needs to offer only one item.
func Register(cmd *cobra.Command, flags map[string]Func) {
	for name, complete := range flags {
		if takesList(cmd.Flags().Lookup(name)) {
			complete = List(complete)
		}
		if err := cmd.RegisterFlagCompletionFunc(name, complete); err != nil {
			panic("gossip: " + err.Error()) // the command has no such flag
		}
	}
}

// Prepare does nothing unless the command line is a request from a completion script. Cobra parses the flags
// of such a request twice, so a flag that collects a list would get each value twice, and refuse the duplicate.
// Prepare makes these flags ignore a repeated value. It also tells cobra which flags exclude each other.
func Prepare(root *cobra.Command, args []string) {
	isRequest := len(args) > 0 && (args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd)
	if !isRequest {
		return
	}

	syntax.DeclareExclusiveToCobra(root)
	for _, cmd := range root.Commands() {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if setting, ok := f.Value.(*settings.Flag); ok && setting.IsList() {
				f.Value = &distinctValue{Value: f.Value}
			}
		})
	}
}
