package cli

import (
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

// expandFlagAlias rewrites item i of a line if it is an alias: --json as -o json, --nodes as --num-nodes, and
// --topology as an argument. If a command has its own flag of such a name, that flag keeps its meaning.
func expandFlagAlias(line cmdline.Line, i int) cmdline.Line {
	item := line.Items[i]
	switch {
	case !item.IsUnknown:
		return line
	case item.Flag == "--json" && !item.IsJoined():
		return line.AsSwitch(i).Replace(i, cmdline.Flag("-o", "json"))
	case item.Flag == "--nodes" && line.Cmd.Flag("num-nodes") != nil:
		return line.Rename(i, "num-nodes")
	case item.Flag == "--topology" && item.HasValue && syntax.TakesTopology(line.Cmd):
		return line.Replace(i, cmdline.Argument(item.Value))
	}
	return line
}
