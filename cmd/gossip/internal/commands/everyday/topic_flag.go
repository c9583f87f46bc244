package everyday

import (
	"errors"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/core/gossip"
)

// addTopicFlag declares --topic.
func addTopicFlag(c *running.Command, cmd *cobra.Command, topic *string, usage string) {
	cmd.Flags().Func("topic", usage, func(name string) error {
		if *topic != "" && *topic != name {
			return errors.New("only one topic can be given")
		}
		*topic = name
		return gossip.CheckTopic(name)
	})
	complete.Register(cmd, map[string]complete.Func{"topic": complete.Topics(c)})
}
