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
	requested := namedFaults(links)
	previous := namedFaults(n.record.Links())

	changed, err := n.changeFaults(ctx, isNamed, requested...)
	if err != nil {
		return changed, err
	}

	// Old nodes can be detected only after the change, see hasOldNodes.
	i := slices.IndexFunc(requested, record.Fault.NeedsNewerRelease)
	needsNewerRelease := i >= 0
	if !needsNewerRelease || !n.hasOldNodes(ctx) {
		return changed, nil
	}

	// Some node is too old for the new settings, so restore the previous ones.
	if _, err := n.changeFaults(ctx, isNamed, previous...); err != nil {
		return nil, err
	}
	return nil, oldNodesError("--" + requested[i].Name)
}

func oldNodesError(what string) error {
	return problem.Usagef("%s needs newer nodes than this network has; nothing was changed", what).
		WithHint("stop the network, and start it again with this version of gossip")
}

// hasOldNodes reports whether some node ignores conditions that it was sent, because it runs a release from before
// wire.RecentConditions. The status of such a node shows its links without these conditions. So hasOldNodes can detect
// the node only while the conditions are in force.
func (n *Network) hasOldNodes(ctx context.Context) bool {
	infos, _ := n.snapshots(context.WithoutCancel(ctx), n.record.IDs()) // fails only if its context ends
	wanted := n.record.LinkModel()                                      // numbers the nodes from 0
	return slices.ContainsFunc(infos, func(info NodeInfo) bool {
		return slices.ContainsFunc(info.Status.Peers, func(p wire.PeerStatus) bool {
			_, isRecorded := n.record.Position(p.ID)
			return isRecorded && p.RecentConditions != wanted.Wire(info.ID-1, p.ID-1).RecentConditions
		})
	})
}
