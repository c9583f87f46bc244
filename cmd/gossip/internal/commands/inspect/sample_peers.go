package inspect

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/complete"
	"gossip/cmd/gossip/internal/exit"
	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/nodeargs"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/core/sample"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/model/flags"
	"gossip/internal/real/client"
)

type samplePeersResult wire.SampleReply

// NewSamplePeers returns the command sample-peers.
func NewSamplePeers(c *running.Command) *cobra.Command {
	var node int
	var query wire.SampleRequest
	count := flags.Int(&query.Count, 1, 1, gossip.MaxNodeID) // not a flag: it parses the argument COUNT
	cmd := &cobra.Command{
		Use:   "sample-peers NODE [COUNT] [--by ORDER] [--tag NAME[=VALUE]]...",
		Short: "Query a node's peer sampling service",
		Long: `
Ask a node for COUNT distinct members that it considers alive. COUNT defaults to 1, and the node returns
fewer members if it knows fewer. This is the peer sampling service, which works with every membership
protocol. Programs can use it through the /SAMPLE request.

--by selects which members are returned:

  uniform  random members; none is repeated until all have been returned
  head     the youngest members
  tail     the oldest members

With --membership sampling, a member's age grows with each exchange. With other membership protocols, it is
the number of periods since the node learned of the member.

With --tag, the node chooses among the live members that it knows and that have all the given tags, itself included.
You can use this for load balancing, because --by uniform returns every matching member once before it repeats one.

` + exit.StatusWith(map[int]string{exit.GoalMissed: "no live member has the tags of --tag"},
			exit.TimedOut, exit.NotRunning, exit.NoSuchNode),
		Example: `  gossip sample-peers 4
  gossip sample-peers 4 3 --by tail
  gossip sample-peers 4 --tag service=web --tag healthy`,
		Args: syntax.Wants("a node ID", "[a peer count]"),
		PreRunE: func(_ *cobra.Command, args []string) (err error) {
			if len(args) > 1 {
				if err := count.Set(args[1]); err != nil {
					return problem.Usagef("invalid COUNT %q: %v", args[1], err)
				}
			}

			node, err = nodeargs.Parse(c, args[0])
			return err
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			return runSamplePeers(cmd.Context(), c, node, query)
		},
		ValidArgsFunction: complete.ByPosition(complete.Nodes(c)),
	}

	cmd.Flags().Var(flags.Choice(&query.By, sample.Orders()...), "by",
		"`order` in which members are chosen: uniform, head or tail")
	addTagFilterFlag(c, cmd, (*tag.Filter)(&query.Tags))
	complete.Register(cmd, map[string]complete.Func{"by": complete.Words(sample.Orders()...)})
	return cmd
}

func runSamplePeers(ctx context.Context, c *running.Command, id int, query wire.SampleRequest) error {
	network, err := c.Open(id)
	if err != nil {
		return err
	}

	request := func(from *client.Client, ctx context.Context) (wire.SampleReply, error) {
		return from.Sample(ctx, query)
	}
	reply, err := observe.Ask(ctx, network, id, request)
	if err != nil {
		return err
	}
	if len(reply.Tags) > 0 && len(reply.Peers) == 0 { // reply.Tags repeats the values of --tag
		return errNoneTagged(reply)
	}

	defer netprint.NoteIncomplete(c, id, reply.Incomplete) // the warning follows the result
	return c.PrintFor(network.Record(), samplePeersResult(reply))
}

func errNoneTagged(reply wire.SampleReply) error {
	err := problem.Newf(problem.Missed, "node %d knows no live member that is tagged %s", reply.Node,
		text.And(reply.Tags)).Offer("to list the members that it knows, with their tags", "list-members", reply.Node)
	hasComma := func(condition string) bool { return strings.Contains(condition, ",") }
	if slices.ContainsFunc(reply.Tags, hasComma) {
		err.Hint = "a comma is part of the value; repeat --tag to require several tags"
	}

	if !reply.Incomplete {
		return err
	}
	return exit.MarkIncomplete(err.WithHint("the node has not fetched the shared state, so it may lack tags; " +
		"ask another node"))
}

func (r samplePeersResult) WriteText(p text.Page) error {
	if len(r.Peers) == 0 {
		p.Printf("%s knows no live members\n", p.FullName(r.Node))
	}
	for _, peer := range r.Peers {
		where := strings.TrimSpace("(" + text.Printable(peer.Addr) + ") " + p.NodeLabel(peer.ID))
		tags := ""
		if len(r.Tags) > 0 {
			tags = ", " + formatTags(peer.NodeTags)
		}
		p.Printf("* %s %s, age %d%s\n", p.Name(peer.ID), where, peer.Age, tags)
	}
	return nil
}
