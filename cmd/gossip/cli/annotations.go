package cli

import (
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/settings"
)

// These keys of cobra's annotations hold what a command declares about its command line. The code that all
// commands share reads them.
const (
	// topologyAnnotation marks a command whose arguments are TOPOLOGY [PARAM].
	topologyAnnotation = "gossip_takes_topology"
	// noNetworkAnnotation marks a command that does not act on a named network.
	noNetworkAnnotation = "gossip_no_network"
	// signedAnnotation holds the index of a command's argument that may be a negative number.
	signedAnnotation = "gossip_signed_argument"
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

// markTakesTopology declares that the arguments of a command are TOPOLOGY [PARAM].
func markTakesTopology(cmd *cobra.Command) { annotate(cmd, topologyAnnotation, "true") }

func takesTopology(cmd *cobra.Command) bool { return cmd.Annotations[topologyAnnotation] != "" }

// markSignedArgument declares that the argument with the given index may be a negative number.
func markSignedArgument(cmd *cobra.Command, index int) {
	annotate(cmd, signedAnnotation, strconv.Itoa(index))
}

// signedArgument returns the index that markSignedArgument declared, if any.
func signedArgument(cmd *cobra.Command) (index int, ok bool) {
	index, err := strconv.Atoi(cmd.Annotations[signedAnnotation])
	return index, err == nil
}

// markExclusive declares that at most one of the named flags may be given.
func markExclusive(cmd *cobra.Command, names ...string) {
	first := cmd.Flags().Lookup(names[0])
	groups := append(first.Annotations[exclusiveAnnotation], strings.Join(names, " "))
	_ = cmd.Flags().SetAnnotation(first.Name, exclusiveAnnotation, groups) // it fails only for an unknown flag
}

// exclusiveGroups returns the groups of markExclusive in alphabetical order.
func exclusiveGroups(fs *pflag.FlagSet) (groups []string) {
	fs.VisitAll(func(f *pflag.Flag) { groups = append(groups, f.Annotations[exclusiveAnnotation]...) })
	slices.Sort(groups)
	return groups
}

// declareExclusiveToCobra passes the groups of markExclusive in a tree of commands on to cobra, whose completion then
// omits the excluded flags. A command must not run afterwards: cobra checks its groups after PreRunE, and would count
// the flags that a scenario file has set.
func declareExclusiveToCobra(cmd *cobra.Command) {
	for _, group := range exclusiveGroups(cmd.Flags()) {
		cmd.MarkFlagsMutuallyExclusive(strings.Fields(group)...) // it panics if a flag does not exist
	}
	for _, sub := range cmd.Commands() {
		declareExclusiveToCobra(sub)
	}
}

// checkExclusive returns an error if two flags of a group of markExclusive were given. If several groups have such a
// conflict, it reports the first group in alphabetical order.
func checkExclusive(fs *pflag.FlagSet) error {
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

// isObservable reports whether a command runs the user's observers.
func isObservable(cmd *cobra.Command) bool { return cmd.Name() == settings.Simulate.String() }
