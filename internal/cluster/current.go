package cluster

import (
	"context"
	"slices"

	"gossip/internal/cluster/record"
	"gossip/internal/core/wire"
)

// Current returns a copy of the network whose record has the peers and topics that the nodes report now. A node that
// does not reply keeps the recorded ones. Whatever shows or searches peers or subscriptions starts from this copy.
func (n *Network) Current(ctx context.Context) *Network {
	current := *n
	current.record = n.record.Clone()
	current.adopt(ctx, n.record.IDs())
	return &current
}

// RecordWith returns the record of Current, for a caller that already has the result of Nodes.
func (n *Network) RecordWith(infos []NodeInfo) record.Network {
	reports := make(map[int]*wire.Status)
	for i, info := range infos {
		if info.State == NodeRunning {
			reports[info.ID] = &infos[i].Status
		}
	}

	rec := n.record.Clone()
	rec.Adopt(reports)
	return rec
}

// adopt asks some nodes for their status, and copies their peers and topics into the record; see record.Network.Adopt.
// A change calls it before it plans with these nodes.
func (n *Network) adopt(ctx context.Context, ids []int) []NodeInfo {
	infos, _ := n.snapshots(ctx, ids) // if ctx has ended, the remaining nodes count as stalled
	n.record = n.RecordWith(infos)
	return infos
}

// adoptWithPeers is like adopt, but also asks the peers of the nodes, so that the record has all edges of the nodes as
// they are now. A change calls it before it ends, suspends or starts a process.
func (n *Network) adoptWithPeers(ctx context.Context, ids []int) []NodeInfo {
	infos := n.adopt(ctx, ids)
	if n.record.HasMembership() {
		return infos
	}

	var peers []int
	for _, info := range infos {
		peers = append(peers, info.Peers...)
		peers = append(peers, n.record.PeerIDs(info.ID)...)
	}
	isAskedOrUnknown := func(id int) bool { return slices.Contains(ids, id) || n.CheckNode(id) != nil }
	peers = slices.DeleteFunc(sortedSet(peers), isAskedOrUnknown)

	peerInfos, _ := n.snapshots(ctx, peers)
	n.record = n.RecordWith(slices.Concat(infos, peerInfos))
	return infos
}
