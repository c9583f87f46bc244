package syntax

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
)

// These keys of cobra's annotations hold what a command declares about its command line. The code that all
// commands share reads them.
const (
	// topologyAnnotation marks a command whose arguments are TOPOLOGY [PARAM].
	topologyAnnotation = "gossip_takes_topology"
	// noNetworkAnnotation marks a command that does not act on a named network.
	noNetworkAnnotation = "gossip_no_network"
	// programAnnotation marks a command that passes the words after -- to a program.
	programAnnotation = "gossip_takes_program"
	// exclusiveAnnotation holds groups of mutually exclusive flags, each as a list of names separated by spaces. A
	// group is stored on its first flag, not on the command.
	exclusiveAnnotation = "gossip_exclusive_flags"
)

func annotate(cmd *cobra.Command, key, value string) {
	if cmd.Annotations == nil {
		cmd.Annotations = make(map[string]string)
	}
	cmd.Annotations[key] = value
}

// MarkTakesTopology declares that the arguments of a command are TOPOLOGY [PARAM].
func MarkTakesTopology(cmd *cobra.Command) { annotate(cmd, topologyAnnotation, "true") }

// TakesTopology reports whether MarkTakesTopology was called for a command.
func TakesTopology(cmd *cobra.Command) bool { return cmd.Annotations[topologyAnnotation] != "" }

// MarkNoNetwork declares that a command does not act on a named network, so that -N and --state-dir have no effect.
func MarkNoNetwork(cmd *cobra.Command) { annotate(cmd, noNetworkAnnotation, "true") }

// UsesNetwork reports whether a command acts on a named network; see MarkNoNetwork.
func UsesNetwork(cmd *cobra.Command) bool { return cmd.Annotations[noNetworkAnnotation] == "" }

// MarkTakesProgram declares that the words after -- are not arguments of the command, but belong to a program.
func MarkTakesProgram(cmd *cobra.Command) { annotate(cmd, programAnnotation, "true") }

// TakesProgram reports whether MarkTakesProgram was called for a command.
func TakesProgram(cmd *cobra.Command) bool { return cmd.Annotations[programAnnotation] != "" }

// MarkExclusive declares that at most one of the named flags may be given.
func MarkExclusive(cmd *cobra.Command, names ...string) {
	first := cmd.Flags().Lookup(names[0])
	groups := append(first.Annotations[exclusiveAnnotation], strings.Join(names, " "))
	_ = cmd.Flags().SetAnnotation(first.Name, exclusiveAnnotation, groups) // it fails only for an unknown flag
}

// exclusiveGroups returns the groups of MarkExclusive in alphabetical order.
func exclusiveGroups(fs *pflag.FlagSet) (groups []string) {
	fs.VisitAll(func(f *pflag.Flag) { groups = append(groups, f.Annotations[exclusiveAnnotation]...) })
	slices.Sort(groups)
	return groups
}

// DeclareExclusiveToCobra passes the groups of MarkExclusive in a tree of commands on to cobra, whose completion then
// omits the excluded flags. A command must not run afterwards: cobra checks its groups after PreRunE, and would count
// the flags that a scenario file has set.
func DeclareExclusiveToCobra(cmd *cobra.Command) {
	for _, group := range exclusiveGroups(cmd.Flags()) {
		cmd.MarkFlagsMutuallyExclusive(strings.Fields(group)...) // it panics if a flag does not exist
	}
	for _, sub := range cmd.Commands() {
		DeclareExclusiveToCobra(sub)
	}
}

// CheckExclusive returns an error if two flags of a group of MarkExclusive were given. If several groups have such a
// conflict, it reports the first group in alphabetical order.
func CheckExclusive(fs *pflag.FlagSet) error {
	for _, group := range exclusiveGroups(fs) {
		var given []string
		for name := range strings.FieldsSeq(group) {
			if fs.Changed(name) {
				given = append(given, name)
			}
		}
		if len(given) > 1 {
			slices.Sort(given)
			return problem.Usagef("--%s cannot be used together", strings.Join(given, " and --")).
				WithHint("use only one of them")
		}
	}
	return nil
}
