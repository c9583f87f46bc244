package cluster

import (
	"context"
	"slices"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
)

// With some memberships, each node owns tokens: positions on a hash ring. The other nodes keep the tokens of a removed
// node on their rings until they evict that node, which releases its tokens.

// evictors is the number of nodes that are told to evict a removed node. Their gossip tells the others. One node would
// be enough, but it might crash before its next cycle.
const evictors = 3

// checkEviction checks that at least one of the remaining nodes answers, and so can be told to evict a removed node. A
// network without tokens needs no such node.
func (n *Network) checkEviction(ctx context.Context, remaining []int) error {
	canBeTold := func(id int) bool {
		node, _ := n.record.Node(id)
		return n.snapshot(ctx, node).State == NodeRunning
	}
	if !n.record.HasTokens() || slices.ContainsFunc(remaining, canBeTold) {
		return nil
	}

	err := problem.Newf(problem.TimedOut, "no other node answers, so the tokens of the node cannot be released")
	return nothingChanged(ctx, err.WithCommand(text.ListNodes()))
}

// evict releases the tokens of a node whose process has ended. Usually the node has announced its own departure. But
// a crashed or paused node announces nothing, and an announcement can get lost.
func (n *Network) evict(ctx context.Context, id int) {
	if !n.record.HasTokens() {
		return
	}

	told := 0
	for _, node := range n.record.Nodes {
		if told == evictors || node.ID == id {
			continue
		}
		if _, err := n.tellToEvict(ctx, node, id); err == nil {
			told++
		}
	}
}

// evictAgain tells the nodes in ids to release the tokens of the removed nodes, and reports whether any node in ids
// still had such tokens. A restarted node needs this reminder. Otherwise it could learn the tokens again from a node
// that has missed the removal.
func (n *Network) evictAgain(ctx context.Context, ids, removed []int) (changed bool) {
	if len(removed) == 0 || !n.record.HasTokens() {
		return false
	}

	changes := parallel.Each(ids, func(id int) bool {
		node, _ := n.record.Node(id)
		// A node that does not answer learns of the eviction by gossip.
		changed, _ := n.tellToEvict(ctx, node, removed...)
		return changed
	})
	return slices.Contains(changes, true)
}

// RemovedIDs lists the nodes that were removed from the network.
func (n *Network) RemovedIDs() (ids []int) {
	for id := 1; id < n.record.NextID; id++ {
		if n.CheckNode(id) != nil {
			ids = append(ids, id)
		}
	}
	return ids
}

// tellToEvict tells one node to release the tokens of the evicted nodes, and reports whether it still had any of them.
func (n *Network) tellToEvict(ctx context.Context, node record.Node, evicted ...int) (changed bool, _ error) {
	c, err := n.dial(ctx, node)
	if err != nil {
		return false, err
	}
	defer c.Close()

	request, cancel := n.requestContext(ctx, node)
	defer cancel()
	for _, id := range evicted {
		reply, err := c.Evict(request, id)
		if err != nil {
			return changed, err
		}
		if reply.Changed {
			changed = true
		}
	}
	return changed, nil
}
