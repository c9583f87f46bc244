package cluster

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
)

// AllFaults is the name with which Heal undoes everything that was injected, including link settings.
const AllFaults = "all"

// Heal undoes the faults with the given names or texts. Without a name, it undoes all faults except the link settings
// of SetLinks. It waits until the nodes that had crashed have their links and their data, and returns the faults that
// it has undone.
func (n *Network) Heal(ctx context.Context, words ...string) ([]record.Fault, error) {
	names, err := n.faultNames(words)
	if err != nil {
		return nil, err
	}

	before := n.record.Clone()
	healed, err := n.changeFaults(ctx, func(f record.Fault) bool {
		if len(names) == 0 {
			return !f.IsLinkSetting()
		}
		return slices.Contains(names, f.Name) || (slices.Contains(names, AllFaults) && !f.IsFromStart())
	})
	if err == nil {
		err = n.catchUpAfterCuts(ctx, healed)
	}
	if err == nil {
		err = n.repairLosses(ctx, healed)
	}
	if err == nil {
		n.awaitRestarted(ctx, before)
		n.AwaitRestartedData(ctx, before)
		n.AwaitMeshes(ctx)
	}
	return healed, err
}

// catchUpAfterCuts resets the links of the partial cuts that have ended, so that the nodes fetch what they have missed.
// After a full cut, the nodes do that themselves.
func (n *Network) catchUpAfterCuts(ctx context.Context, changes []record.Fault) error {
	run := time.Now().UnixNano()
	var resets []record.Fault
	for _, f := range changes {
		reset, isPartialCut := f.ResetAfterCut()
		if f.Over && isPartialCut && !f.IsOnUDP {
			resets = append(resets, record.Fault{Name: reset.Fault(), Text: reset.String(), Change: reset, Run: run})
		}
	}
	if len(resets) == 0 || !n.record.CatchesUpOnNewLinks() {
		return nil
	}

	isReset := func(f record.Fault) bool { return f.Run == run }
	_, beginErr := n.changeFaults(ctx, isReset, resets...)
	_, endErr := n.changeFaults(context.WithoutCancel(ctx), isReset)
	return cmp.Or(beginErr, endErr)
}

// repairLosses makes the nodes fetch what they have missed, if one of the changes ends the link setting loss.
func (n *Network) repairLosses(ctx context.Context, changes []record.Fault) error {
	endsLoss := func(f record.Fault) bool { return f.Over && f.IsLinkSetting() && f.LosesSomePackets() }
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

// faultNames returns the names of the active faults that the arguments of Heal select. Each argument is a name or a
// text, or all arguments together are one text.
func (n *Network) faultNames(args []string) (names []string, _ error) {
	whole := strings.Join(args, " ")
	if names := n.faultsCalled(whole); names != nil {
		return names, nil
	}

	for i, arg := range args {
		called := n.faultsCalled(arg)
		if arg == AllFaults && i == 0 { // in "pause all", the word stands for nodes
			called = []string{AllFaults}
		}
		if called == nil {
			return nil, n.unknownFaultError(arg, args)
		}
		names = append(names, called...)
	}
	return names, nil
}

// faultsCalled returns the names of the active faults that have the given name or text.
func (n *Network) faultsCalled(typed string) (names []string) {
	typed = strings.Join(strings.Fields(typed), " ")
	nodeNames := n.record.Names()
	for _, f := range n.record.Faults {
		if typed == f.Name || typed == f.Text || typed == f.TextWithNames(nodeNames) {
			names = append(names, f.Name)
		}
	}
	return names
}

// unknownFaultError refuses an argument of Heal. Its hint has a command for each active fault that the user may have
// meant: one of the same kind, or one of the node that the argument names.
func (n *Network) unknownFaultError(unknown string, args []string) error {
	whole := strings.Join(args, " ")
	if _, err := fault.Parse(whole, fault.Clock{}); err == nil {
		unknown = whole
	}
	kind, _, _ := strings.Cut(unknown, " ")
	id, _ := text.ParseNode(unknown)

	err := problem.Usagef("there is no fault %q", unknown)
	for _, f := range n.record.Faults {
		if strings.HasPrefix(f.Text, kind+" ") || slices.Contains(f.Nodes, id) {
			err = err.Offer("to clear "+f.Quoted(), "heal", f.Name)
		}
	}
	if err.Commands == nil {
		return err.Offer("to list the active faults", "faults")
	}
	return err
}
