package change

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"time"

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
	"gossip/internal/core/param"
	"gossip/internal/core/tag"
	"gossip/internal/model/flags"
)

// NewSetTag returns the command set-tag.
func NewSetTag(c *running.Command) *cobra.Command {
	var ttl time.Duration
	parse := func(args []string) (tag.Change, error) {
		tags, err := tag.Add(nil, args...)
		return tag.Change{Set: tags, TTL: ttl}, err
	}

	cmd := &cobra.Command{
		Use:   "set-tag NODES NAME=VALUE... [--ttl DURATION]",
		Short: "Set or renew tags of nodes",
		Long: `
Set tags of nodes. A tag is a label such as role=cache, as in Serf, and replaces any tag of the same name. Tags
spread to all nodes by gossip, and list-members and sample-peers can select members by them. A node has up to 64
tags of up to 256 bytes.

With --ttl, the tags expire unless you repeat the command in time, which makes them a health check. Every node sees
them expire, even if their owner is paused, cut off or dead. Such tags can be set only at nodes that respond.`,
		Example: `  gossip set-tag 1..4 service=web port=8080
  gossip set-tag 3 healthy=yes --ttl 10s`,
	}
	addTagAction(c, cmd, "a tag", complete.Tags(c), parse)

	const usage = "`duration` after which the tags expire, such as 10s (default: they do not expire)"
	cmd.Flags().Func("ttl", usage, func(value string) (err error) {
		ttl, err = time.ParseDuration(value)
		if err != nil || ttl < tag.MinTTL || ttl > tag.MaxTTL {
			return errors.New("it must be a duration from 1ms to 8760h, such as 10s")
		}
		ttl = ttl.Truncate(time.Millisecond)
		return nil
	})
	return cmd
}

// NewRemoveTag returns the command remove-tag.
func NewRemoveTag(c *running.Command) *cobra.Command {
	parse := func(args []string) (tag.Change, error) {
		names, err := tag.DistinctNames(args)
		return tag.Change{Remove: names}, err
	}

	cmd := &cobra.Command{
		Use:   "remove-tag NODES NAME...",
		Short: "Remove tags from nodes",
		Long: `
Remove the tags with the given names from nodes, whether or not they expire. It is not an error if a node has
no such tag.`,
		Example: "  gossip remove-tag 3 healthy\n  gossip remove-tag all service port",
	}
	addTagAction(c, cmd, "the name of a tag", complete.TagNames(c), parse)
	return cmd
}

// addTagAction adds the help, the flag and the action that set-tag and remove-tag share. The commands differ in the
// arguments that follow NODES: noun describes such an argument in errors, completeRest completes it, and parse turns
// all these arguments into the change.
func addTagAction(c *running.Command, cmd *cobra.Command, noun string, completeRest complete.Func,
	parse func([]string) (tag.Change, error)) {
	seed := flags.Seed{Value: rand.Uint64N(netspec.RandomSeedLimit)}
	cmd.Long += nodeSelectionHelp + `
A change without a time limit is recorded, so it survives restarts, and a dead or
paused node gets it when it comes back.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.Busy, exit.NoSuchNode)

	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if len(args) == 1 && strings.Contains(args[0], "=") { // NAME=VALUE, or NODES:NAME=VALUE as for start-network
			return problem.Usagef("%s needs nodes, and then %s as a separate argument", cmd.Name(), noun).
				WithHint("usage: " + cmd.UseLine())
		}
		return syntax.Wants("nodes", noun)(cmd, args[:min(len(args), 2)]) // any number of further arguments may follow
	}

	var change tag.Change
	cmd.PreRunE = func(cmd *cobra.Command, args []string) (err error) {
		if change, err = parse(args[1:]); err != nil {
			return problem.Usagef("%v", err).WithHint("usage: " + cmd.UseLine())
		}
		return nil
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return runTagChange(cmd.Context(), c, args[0], change, seed)
	}

	cmd.ValidArgsFunction = func(cmd *cobra.Command, args []string, word string) (
		[]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) == 0 {
			return complete.NodeList(c)(cmd, args, word)
		}
		return completeRest(cmd, args, word)
	}

	cmd.Flags().Var(&seed, "seed", "seed for the random choice of nodes (default: random)")
}

func runTagChange(ctx context.Context, c *running.Command, nodes string, change tag.Change, seed flags.Seed) error {
	network, target, isDrawn, err := openAndChoose(ctx, c, nodes, seed.Value)
	if err != nil {
		return err
	}

	rec := network.Record()
	report, err := network.ChangeTags(ctx, target, change)
	if err != nil {
		return err
	}

	if isDrawn && !seed.Given {
		netprint.NoteRandomSeed(c, seed.Value)
	}
	if len(report.Pending) > 0 {
		c.UnlessJSON().Note("%s dead or paused; the change applies after a restart or heal",
			text.NodesAre(report.Pending))
	}
	if len(report.Unconfirmed) > 0 {
		c.Warn("no peer has confirmed the tags of %s", text.Nodes(report.Unconfirmed))
	}
	if change.TTL != 0 && len(rec.Hosts) > 1 {
		warnOfClockSpread(ctx, c, network, change.TTL)
	}

	result := tagChangeResult{
		TagsReport: report,
		Tags:       change.Set,
		TTLMS:      change.TTL.Milliseconds(),
		Removed:    change.Remove,
	}
	return c.PrintFor(rec, result)
}

// warnOfClockSpread warns if the clocks of the hosts differ by more than a tenth of the TTL, even after allowing for
// the error of the measurement.
func warnOfClockSpread(ctx context.Context, c *running.Command, network *cluster.Network, ttl time.Duration) {
	clocks := network.Clocks(ctx)
	minSpread := clocks.Spread - clocks.Uncertainty
	if minSpread > ttl/10 {
		c.Warn("the clocks of the hosts differ by %s, so the tags can expire that much early or late",
			text.ShortTime(clocks.Spread))
	}
}

type tagChangeResult struct {
	cluster.TagsReport
	Tags    []string `json:"tags,omitempty"`
	TTLMS   int64    `json:"ttl_ms,omitempty"`
	Removed []string `json:"names,omitempty"`
}

func (r tagChangeResult) WriteText(p text.Page) error {
	nodes := "no node"
	if len(r.Nodes) > 0 {
		nodes = text.Nodes(r.Nodes)
	}

	suffix := ""
	if r.TTLMS != 0 {
		suffix = " for " + param.FormatDuration(time.Duration(r.TTLMS)*time.Millisecond)
	} else if len(r.Changed) == 0 {
		suffix = " (no change)"
	}

	if len(r.Removed) > 0 {
		p.Printf("Removed %s from %s%s\n", text.And(r.Removed), nodes, suffix)
	} else {
		p.Printf("Tagged %s with %s%s\n", nodes, text.And(r.Tags), suffix)
	}
	return nil
}
