package cli

import (
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/cmdline"
	"gossip/cmd/gossip/internal/syntax"
)

// This file has the other names that commands and flags accept. The help and the completion show none of them. An
// alias has exactly one meaning, and stays forever. A word that may mean several things belongs in package suggest.

// commandAliases returns the aliases of each command that has any.
func commandAliases() map[string][]string {
	return map[string][]string{
		"start-network": {"start"},
		"stop-network":  {"stop"},
		"send-message":  {"send"},
		"get-messages":  {"messages"},
		"list-peers":    {"peers"},
		"list-nodes":    {"ps", "nodes", "status"},
		"restart-node":  {"restart"},
		"simulate":      {"sim"},
	}
}

// expandFlagAliases rewrites --json as -o json, --nodes as --num-nodes, and --topology as an argument. If a
// command has its own flag of such a name, that flag keeps its meaning.
func expandFlagAliases(root *cobra.Command, args []string) []string {
	if len(args) > 1 && (args[0] == cobra.ShellCompRequestCmd || args[0] == cobra.ShellCompNoDescRequestCmd) {
		last := len(args) - 1 // the word that is being completed
		typed := args[1:last]
		if args[last-1] == "--topology" { // complete the word as an argument
			typed = typed[:len(typed)-1]
		}
		return slices.Concat(args[:1], expandFlagAliases(root, typed), args[last:])
	}

	line := cmdline.Parse(root, args)
	for i := range line.Items {
		if expanded, isAlias := expandFlagAlias(line, i); isAlias {
			return expandFlagAliases(root, expanded.Words())
		}
	}
	return args
}

// expandFlagAlias rewrites item i of a line if it is an alias.
func expandFlagAlias(line cmdline.Line, i int) (_ cmdline.Line, isAlias bool) {
	item := line.Items[i]
	switch {
	case !item.IsUnknown:
		return line, false
	case item.Flag == "--json" && !item.IsJoined():
		return line.AsSwitch(i).Replace(i, cmdline.Flag("-o", "json")), true
	case item.Flag == "--nodes" && line.Cmd.Flag("num-nodes") != nil:
		return line.Rename(i, "num-nodes"), true
	case item.Flag == "--topology" && item.HasValue && syntax.TakesTopology(line.Cmd):
		return line.Replace(i, cmdline.Argument(item.Value)), true
	}
	return line, false
}
