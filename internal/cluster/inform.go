package cluster

import (
	"cmp"
	"context"
	"slices"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/base/wait"
	"gossip/internal/cluster/record"
	"gossip/internal/model/fault"
	"gossip/internal/real/client"
)

// informAndWait sends the nodes their pending changes, and waits for the links among them.
func (n *Network) informAndWait(ctx context.Context, ids []int) (changed bool, err error) {
	if changed, err = n.inform(ctx, ids); err != nil {
		return changed, err
	}
	errs := parallel.Each(ids, func(id int) error { return n.awaitLinks(ctx, id, ids) })
	return changed, cmp.Or(errs...)
}

// notInformed lists the nodes that have pending changes, ascending.
func (n *Network) notInformed() (ids []int) {
	for _, node := range n.record.Nodes {
		if node.Pending != (record.Pending{}) {
			ids = append(ids, node.ID)
		}
	}
	return ids
}

// inform sends each given node its pending changes, and clears them in the record once the node has them. It
// reports whether the peers of any node changed. A dead, paused or unreachable node is not an error.
//
// The nodes are informed in parallel, because one end of a link may dial in vain until the other end knows of the link.
func (n *Network) inform(ctx context.Context, ids []int) (changed bool, err error) {
	ids = sortedSet(ids)
	changes := make([]bool, len(n.record.Nodes)) // in the order of n.record.Nodes
	failures := parallel.Each(ids, func(id int) (failure error) {
		at, _ := n.record.Position(id)
		changes[at], failure = n.informNode(ctx, &n.record, n.record.Nodes[at])
		return failure
	})

	for i, id := range ids {
		if failures[i] == nil {
			*n.record.PendingOf(id) = record.Pending{}
		} else if n.shouldReply(id) {
			err = failures[i]
		}
	}
	return slices.Contains(changes, true), err
}

// shouldReply reports whether a node is alive, is not paused by a fault, and has a reachable host.
func (n *Network) shouldReply(id int) bool {
	return n.Alive(id) && !n.record.InFault(fault.Pause, id) && !n.Unreachable(id)
}

// informNode sends a node its pending changes, with the values that they have in rec. It reports whether the node's
// peers changed.
func (n *Network) informNode(ctx context.Context, rec *record.Network, node record.Node) (changed bool, err error) {
	c, err := n.dial(ctx, node)
	if err != nil {
		return false, problem.Wrap(err, "change the peers of node %d", node.ID)
	}
	defer c.Close()

	request, cancel := n.requestContext(ctx, node)
	defer cancel()
	if err := sendTopics(request, c, node); err != nil {
		return false, problem.Wrap(err, "change the topics of node %d", node.ID)
	}
	if changed, err = sendPeers(request, c, rec, node); err != nil {
		return changed, problem.Wrap(err, "change the peers of node %d", node.ID)
	}
	return changed, nil
}

// sendTopics sends a node the pending changes of its subscriptions.
func sendTopics(ctx context.Context, c *client.Client, node record.Node) error {
	if node.Pending.Topics == "" {
		return nil
	}
	status, err := c.Status(ctx)
	if err != nil {
		return err
	}

	// Removals come first, so that the limit on topics is not exceeded.
	wanted := node.TopicsAfterPending(status.Topics)
	if err := c.Unsubscribe(ctx, without(status.Topics, wanted)); err != nil {
		return err
	}
	return c.Subscribe(ctx, without(wanted, status.Topics))
}

// sendPeers sends a node the pending changes of its peers and of their conditions.
func sendPeers(ctx context.Context, c *client.Client, rec *record.Network, node record.Node) (changed bool, err error) {
	pending := node.Pending
	if pending.Peers == "" && !pending.Conditions {
		return false, nil
	}
	if pending.Peers == record.Everything || rec.HasMembership() { // with a membership, a list only sets conditions
		return c.SetPeers(ctx, rec.PeersToSend(node.ID))
	}

	if pending.Peers != "" {
		if changed, err = sendEdges(ctx, c, rec, node); err != nil {
			return changed, err
		}
	}

	// A node learns its conduct, and which of its peers lie, only from a whole list of conditions.
	if !pending.Conditions && !slices.ContainsFunc(rec.Faults, record.Fault.IsByzantine) {
		return changed, nil
	}
	peers, err := c.Peers(ctx)
	if err != nil {
		return changed, err
	}
	return changed, c.SetConditions(ctx, rec.WithConditions(node.ID, peers))
}

// sendEdges removes and adds the pending peers of a node, one by one.
func sendEdges(ctx context.Context, c *client.Client, rec *record.Network, node record.Node) (changed bool, _ error) {
	current, err := c.Peers(ctx)
	if err != nil {
		return false, err
	}

	wanted := rec.PeerIDs(node.ID)
	for _, peer := range current {
		if !node.Pending.HasPeer(peer.ID) || slices.Contains(wanted, peer.ID) {
			continue
		}
		if err := c.RemovePeer(ctx, peer.ID); err != nil {
			return changed, err
		}
		changed = true
	}

	for _, peer := range rec.Peers(node.ID) {
		if !node.Pending.HasPeer(peer.ID) {
			continue
		}
		isNew, err := c.AddPeer(ctx, peer)
		if err != nil {
			return changed, err
		}
		changed = changed || isNew
	}
	return changed, nil
}

// without returns a copy of a list without the unwanted elements.
func without[T comparable](list, unwanted []T) []T {
	return slices.DeleteFunc(slices.Clone(list), func(element T) bool { return slices.Contains(unwanted, element) })
}

// awaitLinks waits until the node id has links to those of its peers that are in ids. It does not wait for a peer that
// was not informed, that cannot reply, or that a fault separates from the node. With a membership, it waits until the
// node has joined instead.
func (n *Network) awaitLinks(ctx context.Context, id int, ids []int) error {
	if n.record.HasMembership() {
		return n.awaitJoined(ctx, id)
	}

	ctx, cancel := context.WithTimeout(ctx, readyTimeout(len(ids), 0))
	defer cancel()
	node, _ := n.record.Node(id)
	recorded := n.record.PeerIDs(id) // lacks a peer that a client has told to remove this node
	isNotAwaited := func(peerID int) bool {
		peer, _ := n.record.Node(peerID)
		if !slices.Contains(ids, peerID) || !slices.Contains(recorded, peerID) || peer.Pending != (record.Pending{}) {
			return true
		}
		return !n.inspect(peer).CanReply() || n.record.Conditions(node.ID, peerID).Separated
	}

	var missing []int // the peers whose links are still awaited
	err := wait.Until(ctx, func() bool {
		info := n.snapshot(ctx, node)
		missing = slices.DeleteFunc(info.Down, isNotAwaited)
		hasAllLinks := info.State == NodeRunning && len(missing) == 0
		return !n.inspect(node).CanReply() || hasAllLinks
	})
	switch {
	case err == nil:
		return nil
	case len(missing) == 0: // a node that does not reply lists no missing links
		return problem.Wrap(err, "node %d does not answer", id)
	}
	return problem.Wrap(err, "node %d has no link to %s", id, text.Nodes(missing))
}
