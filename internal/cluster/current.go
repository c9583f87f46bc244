package cluster

import (
	"context"
	"maps"
	"slices"

	"gossip/internal/base/parallel"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/core/wire"
)

// Current returns a copy of the network whose record has the peers and topics that the nodes report now. A node that
// does not reply has those that it has saved, or else the recorded ones. Whatever shows or searches peers or
// subscriptions starts from this copy.
func (n *Network) Current(ctx context.Context) *Network {
	current := *n
	current.record = n.record.Clone()
	current.adopt(ctx, n.record.IDs())
	return &current
}

// RecordWith returns the record of Current, for a caller that already has the result of Nodes.
func (n *Network) RecordWith(infos []NodeInfo) record.Network {
	rec := n.record.Clone()
	rec.Adopt(n.reportsOf(infos))
	return rec
}

// reportsOf returns the argument of record.Network.Adopt: the replies of nodes, and what the other nodes have saved.
func (n *Network) reportsOf(infos []NodeInfo) map[int]*wire.Status {
	replies := make(map[int]*wire.Status)
	var withoutReply []int
	for i, info := range infos {
		if info.State == NodeRunning {
			replies[info.ID] = &infos[i].Status
		} else {
			withoutReply = append(withoutReply, info.ID)
		}
	}

	reports, _ := n.savedReports(withoutReply) // a resume warns of the failures
	maps.Copy(reports, replies)
	return reports
}

// savedReports returns the peers and topics that the recorded processes of some nodes have saved, by node ID, in the
// form of their replies. failures says why some files could not be read. Only the nodes of a durable network save.
func (n *Network) savedReports(ids []int) (reports map[int]*wire.Status, failures []string) {
	reports = make(map[int]*wire.Status)
	if !n.record.Durable {
		return reports, nil
	}

	read := func(g hostGroup) statedir.Saved { return g.host.ReadSaved(&n.record, record.IDsOf(g.nodes)) }
	for _, onHost := range parallel.Each(n.groupByHost(&n.record, ids), read) {
		failures = append(failures, onHost.Failures...)
		for id, file := range onHost.Files {
			node, _ := n.record.Node(id)
			if !file.IsOf(n.record.StartID, node.PID) {
				continue // the record is newer, because it has started a later process
			}

			reports[id] = &wire.Status{Topics: file.Current.Topics, Peers: withoutLinks(file.Current.Peers)}
		}
	}
	return reports, failures
}

// withoutLinks returns peers as a node would report them, but without the state of their links.
func withoutLinks(peers []wire.Peer) (reported []wire.PeerStatus) {
	for _, peer := range peers {
		reported = append(reported, wire.PeerStatus{Peer: peer})
	}
	return reported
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
	for _, id := range ids {
		peers = append(peers, n.record.PeerIDs(id)...)
	}
	for _, report := range n.reportsOf(infos) {
		for _, peer := range report.Peers {
			peers = append(peers, peer.ID)
		}
	}
	isAskedOrUnknown := func(id int) bool { return slices.Contains(ids, id) || n.CheckNode(id) != nil }
	peers = slices.DeleteFunc(sortedSet(peers), isAskedOrUnknown)

	peerInfos, _ := n.snapshots(ctx, peers)
	n.record = n.RecordWith(slices.Concat(infos, peerInfos))
	return infos
}
