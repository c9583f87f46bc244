package cli

import (
	"github.com/spf13/cobra"

	"gossip/internal/live/observe"
)

func newListTopicsCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:   "list-topics",
		Short: "List the topics and their subscribers",
		Long: `
List the topics to which nodes subscribe, each with its subscribers. Dead nodes are included, because they
subscribe again when they restart.

` + exitStatus(exitNotRunning),
		Example: "  gossip list-topics\n  gossip list-topics -o json | jq -r '.topics[].topic'",
		Args:    wants(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			network, err := c.open()
			if err != nil {
				return err
			}

			topics := observe.TopicsOf(cmd.Context(), network)
			if len(topics.Topics) == 0 {
				c.informUnlessJSON("(no subscriptions)")
			}
			return c.print(topics, network.Record())
		},
	}
}
