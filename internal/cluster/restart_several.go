package cluster

import (
	"context"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
)

// RestartNodes restarts each of the nodes once, as RestartNode does, and calls onRestart after each restart. It takes
// the dead nodes first, so that the others can hand over to them, and otherwise keeps the given order. Paused nodes
// hand over too. It stops at the first error, and after a handover that has failed. If one of the nodes does not
// exist, it restarts none.
func (n *Network) RestartNodes(ctx context.Context, ids []int, onRestart func(RestartReport)) error {
	for _, id := range ids {
		if err := n.CheckNode(id); err != nil {
			return err
		}
	}

	order := n.restartOrder(ids)
	return n.withContinued(ctx, order, func(continued []int) error {
		for i, id := range order {
			report, err := n.RestartNode(ctx, id)
			if err != nil && i > 0 {
				return problem.Wrap(err, "restart %s", text.Nodes(sortedSet(order[i:])))
			}
			if err != nil {
				return err
			}

			if slices.Contains(continued, id) {
				report.Was = NodeStalled
			}
			onRestart(report)

			switch left := sortedSet(order[i+1:]); {
			case len(left) == 0:
			case report.MessagesLost:
				return failedHandoverError(id, left)
			case ctx.Err() != nil:
				return problem.Newf(problem.Failed, "interrupted before the restart of %s", text.Nodes(left)).
					Offer("to go on", "restart-node", nodeList(left))
			}
		}
		return nil
	})
}

// restartOrder returns the nodes without repeats, the dead ones first.
func (n *Network) restartOrder(ids []int) []int {
	var dead, live []int
	for i, id := range ids {
		switch {
		case slices.Contains(ids[:i], id):
		case n.Alive(id):
			live = append(live, id)
		default:
			dead = append(dead, id)
		}
	}
	return append(dead, live...)
}

// failedHandoverError says that the nodes in left are not restarted, because the handover of the node id has failed.
func failedHandoverError(id int, left []int) error {
	return problem.Newf(problem.Failed, "stopped before %s, because the handover of node %d failed",
		text.Nodes(left), id).
		Offer("further restarts may lose more, so check the links", "list-nodes").
		Offer("to go on", "restart-node", nodeList(left))
}
