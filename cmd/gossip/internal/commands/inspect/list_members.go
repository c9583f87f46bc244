package inspect

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

type listMembersResult struct {
	wire.MembersReply
	Incomplete bool `json:"incomplete,omitempty"` // only with --tag

	filter tag.Filter // the values of --tag, for the text that says that no member matches
}

// NewListMembers returns the command list-members.
func NewListMembers(c *running.Command) *cobra.Command {
	var node int // 0 if the command chooses the node
	var tags tag.Filter
	cmd := &cobra.Command{
		Use:   "list-members [NODE] [--tag NAME[=VALUE]]...",
		Short: "List the members that a node knows, and their state",
		Long: `
List the members that a node knows: its peers, and any other nodes that it has heard of. For each member, the table
shows its state as seen by that node (alive,
suspect, dead or left), since when it has had that state, whether it is a peer, and how the node learned of
the state. Without a NODE, the command queries the first node that responds.

Which members a node knows depends on the membership protocol:

  static     its peers; a peer whose link is down is suspect
  sampling   its view
  hyparview  its peers and its passive view; a dead member of the passive view
             stays "alive" until the node tries to contact it
  swim, phi  all other nodes

With phi, the column PHI shows the node's current suspicion level of each member. It grows while the member's
heartbeat does not rise, and the node declares the member dead when it exceeds phi_threshold ("no heartbeat").
With phi_timeout, the column is absent, and the node declares the member dead after that time.
A member that is new or has come back counts as dead until the node has proof that it lives ("unconfirmed").

Tags are set with set-tag or start-network --tag, and spread as shared state. A tag that expires is followed by
the time that it has left, in parentheses. A member that is dead or has left has no tags.

` + exit.Status(exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: "  gossip list-members\n  gossip list-members 3 --tag role=cache -o json",
		Args:    syntax.Wants("[a node ID]"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			node, err = nodeargs.ParseOptional(c, args)
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if len(tags) > 0 {
				return runListTagged(cmd.Context(), c, node, tags)
			}
			return runListMembers(cmd.Context(), c, node)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c)),
	}
	addTagFilterFlag(c, cmd, &tags)
	return cmd
}

// runListMembers lists the members that a node knows. If node is 0, it uses the first node that responds.
func runListMembers(ctx context.Context, c *running.Command, node int) error {
	ids, network, err := openNodeOrAll(c, node)
	if err != nil {
		return err
	}

	var lastErr error
	for _, id := range ids {
		members, err := observe.Ask(ctx, network, id, (*client.Client).Members)
		if err == nil {
			return c.PrintFor(network.Record(), listMembersResult{MembersReply: members})
		}
		lastErr = err
	}
	return lastErr
}

// runListTagged lists the members that have the given tags. Tags are part of the shared state, so it prefers a node
// that has fetched that state.
func runListTagged(ctx context.Context, c *running.Command, node int, tags tag.Filter) error {
	id, network, err := nodeargs.OpenForState(ctx, c, node)
	if err != nil {
		return err
	}

	ask := func(from *client.Client, ctx context.Context) (r listMembersResult, err error) {
		if r.Incomplete, err = from.FetchState(ctx); err != nil {
			return r, err
		}
		r.MembersReply, err = from.Members(ctx)
		return r, err
	}
	result, err := observe.Ask(ctx, network, id, ask)
	if err != nil {
		return err
	}

	result.Members = slices.DeleteFunc(result.Members, func(m wire.Member) bool { return !tags.Matches(m.Tags) })
	result.filter = tags
	defer netprint.NoteIncomplete(c, id, result.Incomplete) // the warning follows the result
	return c.PrintFor(network.Record(), result)
}

// openNodeOrAll opens the network, and returns the given node, or all nodes if that is 0.
func openNodeOrAll(c *running.Command, node int) (ids []int, network *cluster.Network, err error) {
	if node != 0 {
		network, err = c.Open(node)
		return []int{node}, network, err
	}

	if network, err = c.Open(); err != nil {
		return nil, nil, err
	}
	rec := network.Record()
	return rec.IDs(), network, nil
}

func (r listMembersResult) WriteText(p text.Page) error {
	if len(r.Members) == 0 { // --tag has removed all members from the list
		p.Printf("%s knows no member that is tagged %s\n", p.FullName(r.Node), text.And(r.filter))
		return nil
	}

	p.Printf("%s knows these members:\n", p.FullName(r.Node))
	hasPhi := slices.ContainsFunc(r.Members, func(m wire.Member) bool { return m.Phi != nil })
	hasTags := slices.ContainsFunc(r.Members, func(m wire.Member) bool { return len(m.Tags) > 0 })
	var t text.Table
	addRow := func(member, address, state, phi, since, peer, reason, tags string) {
		row := []string{member, address, state}
		if hasPhi {
			row = append(row, phi)
		}
		row = append(row, since, peer, reason)
		if hasTags {
			row = append(row, tags)
		}
		t.Row(row...)
	}

	addRow("MEMBER", "ADDRESS", "STATE", "PHI", "SINCE", "PEER", "REASON", "TAGS")
	for _, m := range r.Members {
		peer, phi := "-", "-"
		if m.Peer {
			peer = "yes"
		}
		if m.Phi != nil {
			phi = strconv.FormatFloat(*m.Phi, 'f', 2, 64)
		}
		since := time.Unix(0, m.SinceNS).Format(time.TimeOnly)
		reason := observe.Why(r.Node, m)
		tags := cmp.Or(formatTags(m.NodeTags), "-")
		addRow(p.Node(m.ID), text.Printable(m.Addr), text.Printable(m.State), phi, since, peer, reason, tags)
	}
	return t.Write(p)
}
