package inspect

import (
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/text"
	"gossip/internal/core/param"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// addTagFilterFlag declares --tag for a command that selects members.
func addTagFilterFlag(c *running.Command, cmd *cobra.Command, filter *tag.Filter) {
	const usage = "only members with this `tag`: NAME=VALUE, or NAME for any value; repeat it to require " +
		"several tags\nif a NAME is repeated, its last value counts"
	cmd.Flags().Func("tag", usage, func(condition string) (err error) {
		*filter, err = filter.With(condition)
		return err
	})
	complete.Register(cmd, map[string]complete.Func{"tag": complete.Tags(c)})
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
