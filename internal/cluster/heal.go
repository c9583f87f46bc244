package cluster

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// Heal undoes the named faults. Without a name, it undoes all faults except the link settings of SetLinks. It waits
// until the nodes that had crashed have their links and their data, and returns the faults that it has undone.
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
		err = n.RepairLosses(ctx, healed)
	}
	if err == nil {
		n.awaitRestarted(ctx, before)
		n.AwaitRestartedData(ctx, before)
		n.awaitMeshes(ctx)
	}
	return healed, err
}

// RepairLosses makes the nodes fetch what they have missed, if one of the changes is the end of a random loss.
func (n *Network) RepairLosses(ctx context.Context, changes []record.Fault) error {
	endsLoss := func(f record.Fault) bool { return f.Over && f.LosesSomePackets() }
	if !slices.ContainsFunc(changes, endsLoss) {
		return nil
	}
	return n.reopenLinks(ctx)
}

// reopenLinks closes all links and waits for the new ones, whose ends then reconcile. It does nothing if the protocol
// never reconciles, or does so in each cycle.
func (n *Network) reopenLinks(ctx context.Context) error {
	if protocol := n.record.ProtocolInfo(); !protocol.Reliable || protocol.RepairsLoss() {
		return nil
	}

	reset, err := fault.Parse("reset all", fault.Clock{})
	if err != nil {
		return err
	}
	line, err := n.Timeline(fault.Plan{reset}, 0)
	if err != nil {
		return err
	}
	if err := n.RunFaults(ctx, line, func(record.Fault) {}); err != nil {
		return err
	}

	ids := n.record.IDs()
	parallel.Each(ids, func(id int) error { return n.awaitLinks(ctx, id, ids) }) // a stalled node links later
	return nil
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
