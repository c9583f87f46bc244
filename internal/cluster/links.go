package cluster

import (
	"context"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
	"gossip/internal/model/link"
)

// SetLinks gives the named link settings the values that they have in links. It returns what has begun and what is
// over.
func (n *Network) SetLinks(ctx context.Context, links link.Settings, names ...string) ([]record.Fault, error) {
	isNamed := func(f record.Fault) bool { return slices.Contains(names, f.Name) }
	begin := slices.DeleteFunc(record.LinkFaults(links), func(f record.Fault) bool { return !isNamed(f) })
	before := slices.DeleteFunc(record.LinkFaults(n.record.Links()), func(f record.Fault) bool { return !isNamed(f) })
	changed, err := n.changeFaults(ctx, isNamed, begin...)
	i := slices.IndexFunc(begin, record.Fault.HasRecentConditions)
	if err != nil || i < 0 || !n.ignoresRecentConditions(ctx) {
		return changed, err
	}
	if _, err := n.changeFaults(ctx, isNamed, before...); err != nil {
		return nil, err
	}
	return nil, oldNodesError("--" + begin[i].Name)
}

func oldNodesError(what string) error {
	return problem.Usagef("%s needs newer nodes than this network has; nothing was changed", what).
		WithHint("stop the network, and start it again with this version of gossip")
}

// ignoresRecentConditions reports whether a node runs an earlier release, which shows in the links of its status.
func (n *Network) ignoresRecentConditions(ctx context.Context) bool {
	infos, _ := n.snapshots(context.WithoutCancel(ctx), n.record.IDs()) // only ctx could fail it
	wanted := n.record.LinkModel()
	return slices.ContainsFunc(infos, func(info NodeInfo) bool {
		return slices.ContainsFunc(info.Status.Peers, func(p wire.PeerStatus) bool {
			_, isRecorded := n.record.Position(p.ID)
			return isRecorded && p.RecentConditions != wanted.Wire(info.ID-1, p.ID-1).RecentConditions
		})
	})
}
