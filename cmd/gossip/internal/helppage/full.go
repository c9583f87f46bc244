package helppage

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/model/flags"
	"gossip/internal/model/settings"
)

// This file writes the lists of gossip help and of the man pages.

// FlagGroup is a section of the flags in a command's help.
type FlagGroup struct {
	Title string
	// Flags lists the names of the group's flags, in order and separated by spaces. Two shorthands stand for the
	// unlisted flags, which no group lists by name. An empty list means all unlisted flags. The name "*" means the
	// unlisted flags whose settings.Section equals the title of this group.
	Flags string
}

// GroupFlags makes the help of a command list its flags in groups.
func GroupFlags(cmd *cobra.Command, groups ...FlagGroup) {
	cmd.SetUsageFunc(func(cmd *cobra.Command) error {
		writeUsage(cmd, groups)
		return nil
	})
}

// writeUsage writes the part of the help that follows the description. A template would be shorter, but would make
// the linker keep all methods: the program would grow from 14 MB to 20 MB.
func writeUsage(cmd *cobra.Command, groups []FlagGroup) {
	out := cmd.OutOrStdout()
	if cmd.HasParent() {
		fmt.Fprintf(out, "Usage:\n  %s\n\n", cmd.UseLine())
	} else {
		for _, group := range cmd.Groups() {
			writeCommands(out, group.Title, cmd, inGroup(group))
		}
		writeCommands(out, "Help Topics:", cmd, (*cobra.Command).IsAdditionalHelpTopicCommand)
		fmt.Fprint(out, "Run \"gossip help NAME\" to read about a command or a topic.\n\n")
	}
	fmt.Fprintf(out, "Examples:\n%s\n", cmd.Example)

	var listed []string
	for _, group := range groups {
		listed = append(listed, strings.Fields(group.Flags)...)
	}
	local := cmd.LocalFlags()
	for _, group := range groups {
		writeFlags(out, group.Title, local, group.resolve(local, listed), flags.FullUsage)
	}
	writeFlags(out, "Global Flags:", cmd.InheritedFlags(), FlagNames(cmd.InheritedFlags()), flags.FullUsage)
}

// resolve returns the names of the group's flags, with "*" or an empty list replaced by flags of the set. listed
// holds the flags that any group lists by name.
func (g FlagGroup) resolve(set *pflag.FlagSet, listed []string) []string {
	unlisted := slices.DeleteFunc(FlagNames(set), func(name string) bool { return slices.Contains(listed, name) })
	if g.Flags == "" {
		return unlisted
	}

	names := strings.Fields(g.Flags)
	star := slices.Index(names, "*")
	if star < 0 {
		return names
	}

	inSection := slices.DeleteFunc(unlisted, func(name string) bool {
		return string(settings.SectionOf(set.Lookup(name))) != g.Title
	})
	return slices.Replace(names, star, star+1, inSection...)
}

// writeFlags lists the named flags under a title. It skips names that the set lacks, and writes nothing if no visible
// flag remains.
func writeFlags(out io.Writer, title string, set *pflag.FlagSet, names []string, usage func(string) string) {
	shown := &pflag.FlagSet{} // unlike a set from NewFlagSet, it keeps the flags in the order of names
	for _, name := range names {
		if f := set.Lookup(name); f != nil {
			f = flagAsShown(*f)
			f.Usage = usage(f.Usage)
			shown.AddFlag(f)
		}
	}
	if shown.HasAvailableFlags() {
		fmt.Fprintf(out, "\n%s\n%s", title, shown.FlagUsagesWrapped(text.Width))
	}
}

// flagAsShown returns a copy of a flag that is changed for the help in two ways. An optional value is shown as
// --plot [FILE], instead of pflag's --plot FILE[=default]. A default of 0s becomes 0, which pflag does not print.
func flagAsShown(f pflag.Flag) *pflag.Flag {
	placeholder, usage := pflag.UnquoteUsage(&f)
	hasOptionalValue := f.NoOptDefVal != "" && placeholder != ""
	if hasOptionalValue {
		f.NoOptDefVal = ""
		f.Value = optionalValue{f.Value, placeholder}
		f.Usage = usage
	}
	if f.DefValue == "0s" {
		f.DefValue = "0"
	}
	return &f
}

// optionalValue is a value whose placeholder has brackets.
type optionalValue struct {
	pflag.Value
	placeholder string
}

func (v optionalValue) Type() string { return "[" + v.placeholder + "]" }

// writeCommands lists the selected subcommands of root under a title, each with its summary.
func writeCommands(out io.Writer, title string, root *cobra.Command, selected func(*cobra.Command) bool) {
	fmt.Fprintln(out, title)
	for _, sub := range root.Commands() {
		if !sub.Hidden && selected(sub) {
			fmt.Fprintf(out, "  %-20s %s\n", sub.Name(), sub.Short)
		}
	}
	fmt.Fprintln(out)
}

func inGroup(group *cobra.Group) func(*cobra.Command) bool {
	return func(cmd *cobra.Command) bool { return cmd.GroupID == group.ID }
}

// FlagNames returns the names of all flags of a set.
func FlagNames(flags *pflag.FlagSet) (names []string) {
	flags.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
}
