package inspect

import (
	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/live/observe"
)

// NewListTopics returns the command list-topics.
func NewListTopics(c *running.Command) *cobra.Command {
	return &cobra.Command{
		Use:   "list-topics",
		Short: "List the topics and their subscribers",
		Long: `
List the topics to which nodes subscribe, each with its subscribers. Dead nodes are included, because they
subscribe again when they restart.

` + exit.Status(exit.NotRunning),
		Example: "  gossip list-topics\n  gossip list-topics -o json | jq -r '.topics[].topic'",
		Args:    syntax.Wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			network, err := c.Open()
			if err != nil {
				return err
			}

			topics := observe.TopicsOf(cmd.Context(), network)
			if len(topics.Topics) == 0 {
				c.UnlessJSON().Inform("(no subscriptions)")
			}
			return c.PrintFor(network.Record(), topics)
		},
	}
}
