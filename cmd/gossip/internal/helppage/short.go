package helppage

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// This file writes the answer to --help.

// describedGroups is the number of command groups that gossip --help shows with a description of each command. These
// are the first groups of the table in cli/root.go. For the other groups, the help lists only the names of the
// commands.
const describedGroups = 2

// WriteOverview describes the commands that most users need, and names the others.
func WriteOverview(out io.Writer, root *cobra.Command) {
	fmt.Fprintf(out, "%s\n\n", root.Long)
	for _, group := range root.Groups()[:describedGroups] {
		writeCommands(out, group.Title, root, inGroup(group))
	}

	writeNames := func(title string, selected func(*cobra.Command) bool) {
		var names []string
		for _, cmd := range root.Commands() {
			if !cmd.Hidden && selected(cmd) {
				names = append(names, cmd.Name())
			}
		}
		fmt.Fprint(out, Entry(title, strings.Join(names, ", ")))
	}

	fmt.Fprintln(out, "More:")
	for _, group := range root.Groups()[describedGroups:] {
		writeNames(group.Title, inGroup(group))
	}
	writeNames("Help Topics:", (*cobra.Command).IsAdditionalHelpTopicCommand)

	fmt.Fprint(out, `
"gossip COMMAND --help" shows examples and the everyday flags.
"gossip help NAME" shows everything about a command or a topic.
"gossip help" describes all commands, and global flags such as -o json.
`)
}

// WriteShort writes what a command does, its examples and its everyday flags.
func WriteShort(out io.Writer, cmd *cobra.Command, intro string) {
	fmt.Fprintf(out, "%s\n\nUsage:\n  %s\n\nExamples:\n%s\n", intro, cmd.UseLine(), cmd.Example)

	everyday, others := splitFlags(cmd)
	writeFlags(out, "Flags:", cmd.LocalFlags(), everyday, flags.ShortUsage)
	more := "global flags"
	if len(others) > 0 {
		more = text.Count(len(others), "more flag")
	}
	fmt.Fprintf(out, "\nRun %q for details, exit codes and %s.\n", FullCommand(cmd), more)
}

// FullCommand returns the command line that shows all help of a command, such as "gossip help judge test".
func FullCommand(cmd *cobra.Command) string {
	return strings.Replace(cmd.CommandPath(), " ", " help ", 1)
}

// splitFlags returns the names of the everyday flags, which --help lists, and of the other visible flags. If a command
// marks no flag as everyday, all its flags count as everyday flags.
func splitFlags(cmd *cobra.Command) (everyday, others []string) {
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		switch {
		case f.Hidden: // in neither list
		case settings.IsEveryday(f):
			everyday = append(everyday, f.Name)
		default:
			others = append(others, f.Name)
		}
	})

	if everyday == nil {
		return others, nil
	}
	return everyday, others
}

// Command returns the help command to suggest to the user. The help must explain the flags that the user gave, and
// extraFlags. If all of these are everyday flags, --help is enough. Otherwise it is the full help.
func Command(cmd *cobra.Command, extraFlags ...string) problem.Command {
	path := strings.Fields(cmd.CommandPath())[1:]
	_, onlyInFullHelp := splitFlags(cmd)
	needsExplaining := func(name string) bool { return cmd.Flags().Changed(name) || slices.Contains(extraFlags, name) }
	if slices.ContainsFunc(onlyInFullHelp, needsExplaining) {
		return problem.ExactCommand("", append([]string{"help"}, path...)...)
	}
	return problem.ExactCommand("", append(path, "--help")...)
}
