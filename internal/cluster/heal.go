package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

// Heal undoes the named faults. Without a name, it undoes all faults except the link settings of SetLinks. It waits
// until the nodes that had crashed have their links and the shared state, and returns the faults that it has undone.
func (n *Network) Heal(ctx context.Context, names ...string) ([]record.Fault, error) {
	for _, name := range names {
		isNamed := func(f record.Fault) bool { return f.Name == name }
		if !slices.ContainsFunc(n.record.Faults, isNamed) {
			return nil, problem.Usagef("there is no fault %q", name).WithHint(n.healHint(name, names))
		}
	}

	before := n.record.Clone()
	healed, err := n.changeFaults(ctx, func(f record.Fault) bool {
		if len(names) == 0 {
			return !f.IsLinkSetting()
		}
		return slices.Contains(names, f.Name)
	})
	if err == nil {
		n.awaitRestarted(ctx, before)
		n.awaitMeshes(ctx)
	}
	return healed, err
}

// healHint suggests the fault that the user probably meant by an unknown name. Users tend to type the text of a fault
// instead of its name. That text may be split over several arguments, so allNames has all names that Heal got.
func (n *Network) healHint(name string, allNames []string) string {
	compact := func(text string) string { return strings.Join(strings.Fields(text), "") }
	joined := strings.Join(allNames, "")
	i := slices.IndexFunc(n.record.Faults, func(f record.Fault) bool {
		return compact(f.Text) == compact(name) || compact(f.Text) == compact(joined)
	})
	if i < 0 {
		kind, _, _ := strings.Cut(name, " ")
		i = slices.IndexFunc(n.record.Faults, func(f record.Fault) bool { return f.Name == kind })
	}
	if i < 0 {
		return "gossip faults lists the active faults"
	}

	meant := n.record.Faults[i]
	return fmt.Sprintf("heal takes the name of a fault: gossip heal %s clears %s", meant.Name, meant.Quoted())
}
