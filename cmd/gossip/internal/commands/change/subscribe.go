package change

import (
	"context"
	"math/rand/v2"
	"slices"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/netspec"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/model/flags"
)

const subscriberNodesHelp = nodeSelectionHelp + `
The change is applied to all of the nodes or to none. It is recorded, so it
survives restarts, and a dead or paused node gets it when it comes back.

`

// NewSubscribe returns the command subscribe.
func NewSubscribe(c *running.Command) *cobra.Command {
	return subscriptionCommand(c, true, "subscribe", "Subscribe nodes to topics", `
Subscribe nodes to topics. A node stores and forwards a message with a topic (see send-message --topic) only if
it subscribes to that topic, so the subscribers must be connected to each other. With a protocol that
guarantees delivery, a new subscriber also fetches the older messages from its peers that subscribe.

The name of a topic has up to 128 ASCII letters, digits and the characters /._-. A node can subscribe to up to 1,024
topics.`)
}

// NewUnsubscribe returns the command unsubscribe.
func NewUnsubscribe(c *running.Command) *cobra.Command {
	return subscriptionCommand(c, false, "unsubscribe", "End the subscriptions of nodes to topics", `
End the subscriptions of nodes to topics. The nodes keep the messages that they have, but take and forward no
further messages of these topics.`)
}

// subscriptionCommand returns the command subscribe or unsubscribe.
func subscriptionCommand(c *running.Command, subscribes bool, name, short, long string) *cobra.Command {
	seed := flags.Seed{Value: rand.Uint64N(netspec.RandomSeedLimit)}
	cmd := &cobra.Command{
		Use:     name + " NODES TOPIC...",
		Short:   short,
		Long:    long + subscriberNodesHelp + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy, exit.NoSuchNode),
		Example: "  gossip " + name + " 1..4 blocks\n  gossip " + name + " 30% blocks votes --seed 7",
		Args: func(cmd *cobra.Command, args []string) error {
			// Any number of further topics may follow.
			return syntax.Wants("nodes", "a topic")(cmd, args[:min(len(args), 2)])
		},
		PreRunE: func(_ *cobra.Command, args []string) error {
			return checkTopics(args[1:])
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			return runSubscription(cmd.Context(), c, subscribes, args[0], args[1:], seed)
		},
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) (
			[]cobra.Completion, cobra.ShellCompDirective) {
			if len(args) == 0 {
				return complete.NodeList(c)(cmd, args, word)
			}
			return complete.Topics(c)(cmd, args, word)
		},
	}

	cmd.Flags().Var(&seed, "seed", "seed for the random choice of nodes (default: random)")
	return cmd
}

func checkTopics(topics []string) error {
	for _, topic := range topics {
		if err := gossip.CheckTopic(topic); err != nil {
			return problem.Usagef("%v", err).WithHint("give each topic as an argument of its own, after the nodes")
		}
	}
	return nil
}

func runSubscription(ctx context.Context, c *running.Command, subscribes bool, nodes string, topics []string,
	seed flags.Seed) error {
	network, target, isDrawn, err := openAndChoose(ctx, c, nodes, seed.Value)
	if err != nil {
		return err
	}

	rec := network.Record()
	change := network.Unsubscribe
	if subscribes {
		change = network.Subscribe
	}
	distinctTopics := slices.Compact(slices.Sorted(slices.Values(topics)))
	baseline := network.Baseline()
	report, err := change(ctx, target, distinctTopics)
	if err != nil {
		return err
	}

	if isDrawn && !seed.Given {
		netprint.NoteRandomSeed(c, seed.Value)
	}
	netprint.NoteDead(c, report.Dead)
	if err := c.PrintFor(rec, subscriptionResult{report, subscribes}); err != nil {
		return err
	}
	return network.Confirm(ctx, baseline)
}

type subscriptionResult struct {
	cluster.TopicsReport
	subscribes bool
}

func (r subscriptionResult) WriteText(p text.Page) error {
	done, preposition := "Unsubscribed", "from"
	if r.subscribes {
		done, preposition = "Subscribed", "to"
	}

	nodes, unchanged := "no node", ""
	if len(r.Nodes) > 0 {
		nodes = text.Nodes(r.Nodes)
	}
	if len(r.Changed) == 0 {
		unchanged = " (no change)"
	}

	p.Printf("%s %s %s %s%s\n", done, nodes, preposition, text.And(r.Topics), unchanged)
	return nil
}
