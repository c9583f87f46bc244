package complete

import (
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster"
	"gossip/internal/core/tag"
)

// Networks offers the networks that are running.
func Networks(c *running.Command) Func {
	return func(cmd *cobra.Command, _ []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var networks []cluster.Summary
		if stateDir, err := c.FindStateDir(); err == nil {
			networks, _ = stateDir.Networks(cmd.Context())
		}

		var names []cobra.Completion
		for _, network := range networks {
			if network.Condition == cluster.Running || network.Condition == cluster.PartlyRunning {
				names = append(names, network.Network)
			}
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

// Tags offers the recorded tags of all nodes. It contacts no node, so it omits tags with a TTL, which are not
// recorded.
func Tags(c *running.Command) Func {
	return func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var tags []cobra.Completion
		if network, err := c.Open(); err == nil {
			rec := network.Record()
			for _, id := range rec.IDs() {
				tags = append(tags, rec.Tags(id)...)
			}
		}
		slices.Sort(tags)
		return slices.Compact(tags), cobra.ShellCompDirectiveNoFileComp
	}
}

// TagNames is like Tags, but offers the names without the values.
func TagNames(c *running.Command) Func {
	return func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		names, directive := Tags(c)(cmd, args, word)
		for i := range names {
			names[i] = tag.Name(names[i])
		}
		return slices.Compact(names), directive
	}
}

// Topics offers the topics that have subscribers, and are not among the arguments yet.
func Topics(c *running.Command) Func {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		network, err := c.Open()
		if err != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}

		subscribers := network.Current(cmd.Context()).Record().Subscribers()
		for _, given := range args[min(len(args), 1):] { // the first argument names nodes
			delete(subscribers, given)
		}
		return slices.Sorted(maps.Keys(subscribers)), cobra.ShellCompDirectiveNoFileComp
	}
}
