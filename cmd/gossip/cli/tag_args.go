package cli

import (
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// addTagFilterFlag declares --tag for a command that selects members.
func (c *cli) addTagFilterFlag(cmd *cobra.Command, filter *tag.Filter) {
	const usage = "only members with this `tag`: NAME=VALUE, or NAME for any value; repeat it to require " +
		"several tags\nif a NAME is repeated, its last value counts"
	cmd.Flags().Func("tag", usage, func(condition string) (err error) {
		*filter, err = filter.With(condition)
		return err
	})
	registerCompletions(cmd, map[string]completer{"tag": c.completeTags})
}

// completeTags offers the recorded tags of all nodes. It contacts no node, so it omits tags with a TTL, which are not
// recorded.
func (c *cli) completeTags(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var tags []cobra.Completion
	if network, err := c.open(); err == nil {
		rec := network.Record()
		for _, id := range rec.IDs() {
			tags = append(tags, rec.Tags(id)...)
		}
	}
	slices.Sort(tags)
	return slices.Compact(tags), cobra.ShellCompDirectiveNoFileComp
}

// completeTagNames is like completeTags, but offers the names without the values.
func (c *cli) completeTagNames(cmd *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	names, directive := c.completeTags(cmd, args, word)
	for i := range names {
		names[i] = tag.Name(names[i])
	}
	return slices.Compact(names), directive
}

// formatTags formats the tags of a node as one line. A tag that expires is followed by its remaining time.
func formatTags(tags wire.NodeTags) string {
	var words []string
	for _, t := range tags.Tags {
		words = append(words, text.Printable(t))
		if ms, expires := tags.TTLMS[tag.Name(t)]; expires {
			left := time.Duration(ms) * time.Millisecond
			roundedUp := (left + time.Second - 1).Truncate(time.Second)
			words = append(words, "("+param.FormatDuration(roundedUp)+")")
		}
	}
	return strings.Join(words, " ")
}
