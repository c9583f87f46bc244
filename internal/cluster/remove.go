package cluster

import (
	"context"
	"slices"

	"gossip/internal/cluster/host"
	"gossip/internal/cluster/record"
	"gossip/topology"
)

// RemoveOptions say how a node is removed.
type RemoveOptions struct {
	// Rewire adds the edges that topology.PlanRewire chooses, so that the network stays connected, and most
	// neighbors keep their degree.
	Rewire bool
}

// RemoveReport says what RemoveNode did.
type RemoveReport struct {
	Neighbors   []int         // the nodes that had the removed node as a peer, ascending
	NotInformed []int         // the neighbors that could not be informed, because they are dead or stalled
	Plan        topology.Plan // what Rewire changed
	Components  [][]int       // the connected components of the live nodes, see topology.Components
	Split       bool          // the neighbors are in several components now
	Stopped     bool          // the node was the last live one, so the network was stopped
	host.Loss                 // what the node could not hand over
}

// RemoveNode removes a node, which may be dead or stalled. A running node first hands the messages that it has
// accepted to a peer. With Rewire, the new edges exist before the node leaves, so the network stays connected. If a
// neighbor does not reply, nothing is changed. Removing the last live node stops the network.
//
// If the node was already removed, RemoveNode tells the other nodes again to release its tokens from their hash ring.
// It succeeds if some node still had such tokens. Otherwise it fails as for any unknown node.
func (n *Network) RemoveNode(ctx context.Context, id int, o RemoveOptions) (RemoveReport, error) {
	var report RemoveReport
	err := n.update(ctx, func() error {
		if slices.Contains(n.RemovedIDs(), id) {
			hadTokens := n.evictAgain(ctx, n.record.IDs(), []int{id})
			if hadTokens {
				return nil
			}
		}

		node, err := n.record.Node(id)
		if err != nil {
			return err
		}
		if err := n.checkReachable(id); err != nil {
			return nothingChanged(ctx, err)
		}

		others := slices.DeleteFunc(n.record.IDs(), func(other int) bool { return other == id })
		if !slices.ContainsFunc(others, n.Alive) {
			report.Stopped = true
			return n.endNodes(ctx)
		}
		if err := n.checkEviction(ctx, others); err != nil {
			return err
		}

		infos := n.adopt(ctx, n.record.IDs())
		if !n.record.HasMembership() { // with a membership, the neighbors find new peers themselves
			report.Neighbors = n.record.PeerIDs(id)
			n.dropOneSidedPeer(id, infos)
		}
		if o.Rewire {
			if report.Plan, err = n.planRewire(others, report.Neighbors); err != nil {
				return err
			}
		}
		return n.remove(ctx, node, &report)
	})
	return report, err
}

// dropOneSidedPeer plans that the nodes without an edge to the node id drop it from their peers. Such a node still has
// it as a peer if a client has removed the edge only at the node id.
func (n *Network) dropOneSidedPeer(id int, infos []NodeInfo) {
	neighbors := n.record.PeerIDs(id)
	for _, info := range infos {
		mayHaveIt := slices.Contains(info.Peers, id) || info.State.isSilent()
		if mayHaveIt && info.ID != id && !slices.Contains(neighbors, info.ID) {
			n.record.Disconnect(id, info.ID)
		}
	}
}

// remove records the new edges and the removal in one write, and waits for the new links. If they do not come up, it
// reverts both. Otherwise it ends the node, even if ctx ends meanwhile.
func (n *Network) remove(ctx context.Context, node record.Node, report *RemoveReport) error {
	next := n.record.Clone()
	next.Removing = node.ID
	concerned := slices.Clone(report.Neighbors)
	for _, edge := range report.Plan.Add {
		next.Connect(edge[0], edge[1])
		concerned = append(concerned, edge[:]...)
	}
	concerned = sortedSet(concerned)

	if _, _, err := n.checkReplies(ctx, concerned, allowDead); err != nil {
		return err
	}
	err := n.changeOrRevert(ctx, func() error {
		if len(report.Plan.Add) == 0 {
			return n.saveRecord(next)
		}
		_, err := n.changePeers(ctx, next, concerned)
		return err
	})
	if err != nil {
		return err
	}

	if report.Loss, err = n.finishRemoval(context.WithoutCancel(ctx)); err != nil {
		return err
	}
	n.AwaitMeshes(ctx)

	report.NotInformed = slices.DeleteFunc(n.notInformed(), func(id int) bool {
		return !slices.Contains(report.Neighbors, id)
	})
	report.Components, report.Split, err = n.components(ctx, report.Neighbors)
	return err
}

// finishRemoval ends the node that is being removed, deletes it from the record, and informs its neighbors.
func (n *Network) finishRemoval(ctx context.Context) (loss host.Loss, err error) {
	rec := &n.record
	node, err := rec.Node(rec.Removing)
	if err != nil {
		return loss, err
	}

	canHandOn := n.inspect(node).CanReply() // the node can pass its messages to a peer
	loss, err = n.hostOf(rec, node.ID).End(ctx, node, n.handoverProgress(node.ID))
	n.showProgress("")
	if err != nil {
		return loss, err
	}
	n.evict(ctx, node.ID)

	neighbors := rec.PeerIDs(node.ID)
	for _, neighbor := range neighbors {
		rec.Disconnect(node.ID, neighbor)
		if rec.Durable { // the neighbor's journal may soon have the only copies of some messages
			n.hostOf(rec, neighbor).SyncJournal(neighbor)
		}
	}

	rec.EndOutage(node.ID)
	rec.Nodes = slices.DeleteFunc(rec.Nodes, func(other record.Node) bool { return other.ID == node.ID })
	rec.Removing = 0
	_, _ = n.inform(ctx, n.notInformed())

	if rec.Durable && (loss.MessagesLost || !canHandOn) {
		loss.MessagesLost = true
		return loss, nil // the node's journal stays, since it may have the only copies of some messages
	}
	n.removeFiles(rec, node.ID)
	return loss, nil
}
