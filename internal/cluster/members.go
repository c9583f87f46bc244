package cluster

import (
	"context"

	"gossip/internal/base/parallel"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/host"
)

// checkStatic refuses to change the edges of a network with a membership.
func (n *Network) checkStatic() error {
	if !n.record.HasMembership() {
		return nil
	}
	return problem.Usagef("the nodes of network %q choose their own peers, with the membership %s",
		n.record.Network, n.record.Membership).
		WithHint("the command fault breaks links; to set links manually, start a network without --membership")
}

// awaitJoined waits until the given nodes have found their peers. It fails if ctx ends, or if a user's code has
// panicked in one of the nodes. Its own timeout is not an error, because faults can keep nodes from their peers, and
// the nodes keep trying.
func (n *Network) awaitJoined(ctx context.Context, ids ...int) error {
	waiting, cancel := context.WithTimeout(ctx, readyTimeout(len(ids), 0))
	defer cancel()

	errs := parallel.Each(ids, func(id int) error {
		node, _ := n.record.Node(id)
		c, err := n.dial(waiting, node)
		if err != nil {
			return err
		}
		defer c.Close()
		_, err = c.Ready(waiting)
		return err
	})

	for i, id := range ids {
		if errs[i] == nil {
			continue
		}
		if err := host.ProtocolPanic(n.dir, &n.record, id); err != nil {
			return err
		}
	}
	return context.Cause(ctx)
}
