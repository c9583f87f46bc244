package cluster

import (
	"context"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/link"
)

// SetLinks gives the named link settings the values that they have in links. The record stores link settings as faults,
// and SetLinks returns the faults that have begun or ended.
func (n *Network) SetLinks(ctx context.Context, links link.Settings, names ...string) ([]record.Fault, error) {
	isNamed := func(f record.Fault) bool { return slices.Contains(names, f.Name) }
	namedFaults := func(s link.Settings) []record.Fault {
		return slices.DeleteFunc(record.LinkFaults(s), func(f record.Fault) bool { return !isNamed(f) })
	}
	begin := namedFaults(links)
	before := namedFaults(n.record.Links())

	changed, err := n.changeFaults(ctx, isNamed, begin...)
	if err != nil {
		return changed, err
	}
	recent := slices.IndexFunc(begin, record.Fault.HasRecentConditions)
	if recent < 0 || !n.ignoresRecentConditions(ctx) {
		return changed, nil
	}

	// Some node is too old for the new settings, so restore the previous ones.
	if _, err := n.changeFaults(ctx, isNamed, before...); err != nil {
		return nil, err
	}
	return nil, oldNodesError("--" + begin[recent].Name)
}

func oldNodesError(what string) error {
	return problem.Usagef("%s needs newer nodes than this network has; nothing was changed", what).
		WithHint("stop the network, and start it again with this version of gossip")
}

// ignoresRecentConditions reports whether some node runs an earlier release that ignores wire.RecentConditions. The
// links in the status of such a node lack the conditions that the node was sent.
func (n *Network) ignoresRecentConditions(ctx context.Context) bool {
	infos, _ := n.snapshots(context.WithoutCancel(ctx), n.record.IDs()) // fails only if its context ends
	wanted := n.record.LinkModel()
	return slices.ContainsFunc(infos, func(info NodeInfo) bool {
		return slices.ContainsFunc(info.Status.Peers, func(p wire.PeerStatus) bool {
			_, isRecorded := n.record.Position(p.ID)
			return isRecorded && p.RecentConditions != wanted.Wire(info.ID-1, p.ID-1).RecentConditions
		})
	})
}
