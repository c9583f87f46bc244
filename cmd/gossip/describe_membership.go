package main

import (
	"github.com/spf13/cobra"

	"gossip/internal/gossip"
	"gossip/internal/human"
	"gossip/internal/problem"
)

type membershipResult struct {
	gossip.MembershipInfo
	Params []paramResult `json:"params"`
}

type membershipList []membershipResult

func newDescribeMembershipCommand(c *cli) *cobra.Command {
	return &cobra.Command{
		Use:        "describe-membership [NAME]",
		Short:      "Explain how nodes find peers and replace the dead",
		SuggestFor: []string{"membership", "memberships"},
		Long: `
List the memberships, or explain one with its parameters. start-network and simulate take them as --membership
NAME --param NAME=VALUE. With any but static the topology only says who knows whom at the start.

You may shorten swim_interval to interval, and so on, unless you name a --protocol that has such a parameter
too.

With a membership, simulate has these metrics, too:

` + metricEntries(true) + "\n" + exitStatus(),
		Example: "  gossip describe-membership\n  gossip describe-membership swim",
		Args:    wants("[the name of a membership]"),
		RunE: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				var list membershipList
				for _, info := range gossip.Memberships() {
					list = append(list, membershipResult{info, newParamResults(info.FullParams())})
				}
				return c.print(list)
			}
			info, err := gossip.LookupMembership(args[0])
			if err != nil {
				return problem.AsUsage(err)
			}
			return c.print(membershipResult{info, newParamResults(info.FullParams())})
		},
		ValidArgsFunction: completeFirst(completeMemberships),
	}
}

func (l membershipList) WriteText(p human.Page) error {
	var t human.Table
	t.Row("MEMBERSHIP", "RULE")
	for _, m := range l {
		t.Row(m.Name, m.Summary)
	}
	return t.Write(p)
}

func (r membershipResult) WriteText(p human.Page) error {
	writeParagraphs(p, r.Name+": "+r.Summary, r.Doc)
	var head human.Table
	head.Row("source", r.Source)
	head.Write(p)
	return writeParams(p, r.Params)
}
