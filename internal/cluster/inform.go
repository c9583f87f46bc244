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
	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
)

// informAndWait sends the nodes their peers and waits for the links among them.
func (n *Network) informAndWait(ctx context.Context, ids []int) (changed bool, err error) {
	if changed, err = n.inform(ctx, ids); err != nil {
		return changed, err
	}
	errs := parallel.Each(ids, func(id int) error { return n.awaitLinks(ctx, id, ids) })
	return changed, cmp.Or(errs...)
}

// notInformed lists the nodes that may not know their peers, ascending.
func (n *Network) notInformed() (ids []int) {
	for _, node := range n.record.Nodes {
		if node.NotInformed {
			ids = append(ids, node.ID)
		}
	}
	return ids
}

// inform sends each given node all its recorded peers and topics, and updates the node's NotInformed in the record. It
// reports whether the peers or topics of any node changed. A dead, paused or unreachable node is not an error.
//
// The nodes are informed in parallel, because one end of a link may dial in vain until the other end knows of the link.
func (n *Network) inform(ctx context.Context, ids []int) (changed bool, err error) {
	ids = sortedSet(ids)
	changes := make([]bool, len(n.record.Nodes)) // in the order of n.record.Nodes
	failures := parallel.Each(ids, func(id int) (failure error) {
		at, _ := n.record.Position(id)
		changes[at], failure = n.informNode(ctx, n.record.Nodes[at], n.record.PeersToSend(id))
		return failure
	})

	for i, id := range ids {
		at, _ := n.record.Position(id)
		node := &n.record.Nodes[at]
		node.NotInformed = failures[i] != nil
		if failures[i] != nil && n.shouldReply(id) {
			err = failures[i]
		}
	}
	return slices.Contains(changes, true), err
}

// shouldReply reports whether a node is alive, is not paused by a fault, and has a reachable host.
func (n *Network) shouldReply(id int) bool {
	return n.Alive(id) && !n.record.InFault(fault.Pause, id) && !n.Unreachable(id)
}

// informNode sends a node its recorded topics and the given peers. It reports whether the node's topics or peers
// changed.
func (n *Network) informNode(ctx context.Context, node record.Node, peers []wire.Peer) (changed bool, err error) {
	c, err := n.dial(ctx, node)
	if err != nil {
		return false, problem.Wrap(err, "change the peers of node %d", node.ID)
	}
	defer c.Close()

	request, cancel := n.requestContext(ctx, node)
	defer cancel()
	topicsChanged, err := n.informOfTopics(request, c, node)
	if err != nil {
		return false, problem.Wrap(err, "change the topics of node %d", node.ID)
	}

	if changed, err = c.SetPeers(request, peers); err != nil {
		return changed, problem.Wrap(err, "change the peers of node %d", node.ID)
	}
	return changed || topicsChanged, nil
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
	isNotAwaited := func(peerID int) bool {
		peer, _ := n.record.Node(peerID)
		if !slices.Contains(ids, peerID) || peer.NotInformed {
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
