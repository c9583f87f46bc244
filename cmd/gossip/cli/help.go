package cli

import (
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
)

type helpResult struct {
	Command     string           `json:"command"`
	Usage       string           `json:"usage"`
	Summary     string           `json:"summary"`
	Description string           `json:"description"`
	Examples    string           `json:"examples,omitempty"`
	Commands    []helpCommand    `json:"commands,omitempty"` // subcommands and help topics
	Flags       []helpFlagResult `json:"flags"`
}

type helpCommand struct {
	Name    string `json:"name"`
	Summary string `json:"summary"`
	Topic   bool   `json:"topic,omitempty"` // it has only a text
}

type helpFlagResult struct {
	Name      string `json:"name"`
	Shorthand string `json:"shorthand,omitempty"`
	Value     string `json:"value,omitempty"` // the kind of its value; empty if it takes none
	Default   string `json:"default"`
	Doc       string `json:"doc"`
	Shared    bool   `json:"shared,omitempty"` // all commands have it
}

// flagGroup is a section of the flags in a command's help.
type flagGroup struct {
	title string
	// flags has their names, in order. "*" stands for the settings whose section has this title, and "" for all
	// flags that no other group names.
	flags string
}

// groupFlags makes the help of a command list its flags in groups.
func groupFlags(cmd *cobra.Command, groups ...flagGroup) {
	cmd.SetUsageFunc(func(cmd *cobra.Command) error {
		writeUsage(cmd, groups)
		return nil
	})
}

// writeUsage writes the help below the description. A template would be shorter, but makes the linker keep
// all methods: the program would have 20 MB instead of 14.
func writeUsage(cmd *cobra.Command, groups []flagGroup) {
	out := cmd.OutOrStdout()
	if cmd.HasParent() {
		fmt.Fprintf(out, "Usage:\n  %s\n\n", cmd.UseLine())
		fmt.Fprintf(out, "Examples:\n%s\n", cmd.Example)
	} else {
		for _, group := range cmd.Groups() {
			writeCommands(out, group.Title, cmd, func(sub *cobra.Command) bool { return sub.GroupID == group.ID })
		}
		writeCommands(out, "Help Topics:", cmd, (*cobra.Command).IsAdditionalHelpTopicCommand)
		fmt.Fprintln(out, `Run "gossip help NAME" to read about a command or a topic.`)
	}
	var named []string
	for _, group := range groups {
		named = append(named, strings.Fields(group.flags)...)
	}
	local := cmd.LocalFlags()
	for _, group := range groups {
		names := strings.Fields(group.flags)
		if group.flags == "" {
			names = slices.DeleteFunc(flagNames(local), func(name string) bool { return slices.Contains(named, name) })
		}
		if i := slices.Index(names, "*"); i >= 0 {
			names = slices.Replace(names, i, i+1, slices.DeleteFunc(flagNames(local), func(name string) bool {
				return slices.Contains(named, name) || string(settings.SectionOf(local.Lookup(name))) != group.title
			})...)
		}
		writeFlags(out, group.title, local, names)
	}
	writeFlags(out, "Global Flags:", cmd.InheritedFlags(), flagNames(cmd.InheritedFlags()))
}

// writeFlags lists those of the named flags that are in the set under a title, unless there are none.
func writeFlags(out io.Writer, title string, set *pflag.FlagSet, names []string) {
	shown := &pflag.FlagSet{} // unsorted
	for _, name := range names {
		if f := set.Lookup(name); f != nil {
			shown.AddFlag(flagAsShown(*f))
		}
	}
	if shown.HasAvailableFlags() {
		fmt.Fprintf(out, "\n%s\n%s", title, shown.FlagUsagesWrapped(text.Width))
	}
}

// flagAsShown changes a copy of a flag so that pflag prints an optional value as --plot[=FILE], and omits a
// default of 0s as it does for its own durations.
func flagAsShown(f pflag.Flag) *pflag.Flag {
	if placeholder, usage := pflag.UnquoteUsage(&f); f.NoOptDefVal != "" && placeholder != "" {
		f.Value, f.NoOptDefVal, f.Usage = untypedValue{f.Value}, placeholder, usage
	}
	if f.DefValue == "0s" {
		f.DefValue = "0"
	}
	return &f
}

// untypedValue is a value for which pflag prints no placeholder.
type untypedValue struct{ pflag.Value }

func (untypedValue) Type() string { return "" }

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

// setHelp makes help obey -o json, and fit a terminal of 80 columns.
func setHelp(c *cli, root *cobra.Command) {
	root.SetHelpCommand(newHelpCommand(c))
	groupFlags(root, flagGroup{title: "Flags:"}) // commands inherit it
	text := root.HelpFunc()
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		cmd.Long = reflow(cmd.Long)
		if c.wantsJSON() {
			_ = c.printJSON(newHelpResult(cmd))
			return
		}
		text(cmd, args)
	})
}

func newHelpResult(cmd *cobra.Command) helpResult {
	r := helpResult{Command: cmd.CommandPath(), Usage: cmd.UseLine(), Summary: cmd.Short,
		Description: cmd.Long, Examples: examplesOf(cmd), Flags: []helpFlagResult{}}
	for _, sub := range cmd.Commands() {
		topic := sub.IsAdditionalHelpTopicCommand()
		if topic || sub.IsAvailableCommand() {
			r.Commands = append(r.Commands, helpCommand{sub.Name(), sub.Short, topic})
		}
	}
	add := func(flags *pflag.FlagSet, shared bool) {
		flags.VisitAll(func(f *pflag.Flag) {
			if f.Hidden {
				return
			}
			value, doc := pflag.UnquoteUsage(f)
			if f.Value.Type() == "count" {
				value = ""
			}
			r.Flags = append(r.Flags, helpFlagResult{f.Name, f.Shorthand, value, f.DefValue, doc, shared})
		})
	}
	add(cmd.LocalFlags(), !cmd.HasParent())
	add(cmd.InheritedFlags(), true)
	return r
}

// reflow wraps the paragraphs of a help text. Lines that begin with a space stay as they are.
func reflow(help string) string {
	paragraph := regexp.MustCompile(`(?m)^\S.*(\n\S.*)*`)
	return paragraph.ReplaceAllStringFunc(strings.TrimSpace(help), func(lines string) string {
		return strings.Join(text.Wrap(lines, text.Width), "\n")
	})
}

// newHelpCommand replaces cobra's own help, which does not fail on an unknown topic.
func newHelpCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:   "help [command or topic]",
		Short: "Show the help of a command or a topic",
		Long: `
Show the help of a command or a topic; gossip --help lists both. With -o json, the help of a command is an
object with its usage, description, examples and flags, and the topics exit-codes and simulate-metrics are arrays.

` + exitStatus(),
		Example: "  gossip help start-network\n  gossip help simulate-metrics -o json",
		RunE: func(cmd *cobra.Command, args []string) error {
			about, rest, err := cmd.Root().Find(args)
			if err != nil || len(rest) > 0 {
				return unknownCommand(cmd.Root(), strings.Join(args, " "))
			}
			return about.Help()
		},
		ValidArgsFunction: completeFirst(completeHelp),
	}
}

func completeHelp(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var words []cobra.Completion
	for _, sub := range cmd.Root().Commands() {
		if sub.IsAvailableCommand() || sub.IsAdditionalHelpTopicCommand() {
			words = append(words, cobra.CompletionWithDesc(sub.Name(), sub.Short))
		}
	}
	return words, cobra.ShellCompDirectiveNoFileComp
}
