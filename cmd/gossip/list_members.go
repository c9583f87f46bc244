package main

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"gossip/internal/client"
	"gossip/internal/cluster"
	"gossip/internal/human"
	"gossip/internal/nodecmd"
	"gossip/internal/observe"
	"gossip/internal/wire"
)

type listMembersResult wire.MembersReply

func newListMembersCommand(c *cli) *cobra.Command {
	var tags []string
	cmd := &cobra.Command{
		Use:        "list-members [NODE] [--tag NAME=VALUE]...",
		Short:      "List whom a node considers alive, suspect, dead or left",
		SuggestFor: []string{"members"},
		Long: `
List the members that a node knows: whether it considers them alive, suspect, dead or left, since when, and
who told it or how it found out. Without a NODE the first one that answers is asked.

With the membership swim a node knows all others. With sampling it knows its view, and with hyparview its
peers and its passive view, where a dead member stays "alive" until it is tried. With static it knows its
peers; one without a link is suspect.

Tags come from start-network --tag, and spread as shared state. A member that is dead or has left has none.

` + exitStatus(exitTimedOut, exitNotRunning, exitNoSuchNode),
		Example: "  gossip list-members\n  gossip list-members 3 --tag role=cache -o json",
		Args:    wants("[the number of a node]"),
		RunE: func(cmd *cobra.Command, args []string) error {
			ids, network, err := c.openNodeOrAll(args)
			for _, id := range ids {
				var members wire.MembersReply
				members, err = observe.Ask(cmd.Context(), network, id, (*client.Client).Members)
				if err == nil {
					members.Members = withTags(members.Members, tags)
					return c.print(listMembersResult(members), network.State())
				}
			}
			return err
		},
		ValidArgsFunction: completeFirst(c.completeNodes),
	}
	nodecmd.AddTagFlag(cmd.Flags(), &tags, "only members with this `NAME=VALUE`; repeat for each")
	return cmd
}

func withTags(members []wire.Member, tags []string) []wire.Member {
	for _, tag := range tags {
		lacksTag := func(m wire.Member) bool { return !slices.Contains(m.Tags, tag) }
		members = slices.DeleteFunc(members, lacksTag)
	}
	return members
}

// openNodeOrAll opens the network, and returns the node of the first argument, or else all nodes.
func (c *cli) openNodeOrAll(args []string) (ids []int, network *cluster.Network, err error) {
	if len(args) > 0 {
		id, network, err := c.openNode(args[0])
		if err != nil {
			return nil, nil, err
		}
		return []int{id}, network, nil
	}
	if network, err = c.open(); err != nil {
		return nil, nil, err
	}
	for _, node := range network.State().Nodes {
		ids = append(ids, node.ID)
	}
	return ids, network, nil
}

func (r listMembersResult) WriteText(p human.Page) error {
	p.Printf("%s knows these members:\n", p.Name(r.Node))
	var t human.Table
	head := []string{"MEMBER", "ADDRESS", "STATE", "SINCE", "PEER", "WHY"}
	if slices.ContainsFunc(r.Members, func(m wire.Member) bool { return len(m.Tags) > 0 }) {
		head = append(head, "TAGS")
	}
	t.Row(head...)
	for _, m := range r.Members {
		peer := "-"
		if m.Peer {
			peer = "yes"
		}
		row := []string{p.Number(m.ID), human.Printable(m.Addr), human.Printable(m.State),
			time.Unix(0, m.SinceNS).Format(time.TimeOnly), peer, observe.Why(m.Cause, m.By),
			cmp.Or(human.Printable(strings.Join(m.Tags, " ")), "-")}
		t.Row(row[:len(head)]...)
	}
	return t.Write(p)
}
