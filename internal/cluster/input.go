package cluster

import (
	"context"

	"gossip/internal/base/problem"
)

// SetInput changes the input of a running node to the network's aggregation. Later processes of the node start with it.
func (n *Network) SetInput(ctx context.Context, id int, input float64) error {
	return n.update(ctx, func() error {
		node, err := n.record.Node(id)
		if err != nil {
			return err
		}
		c, err := n.dial(ctx, node)
		if err != nil {
			return err
		}
		defer c.Close()

		request, cancel := n.requestContext(ctx, node)
		defer cancel()
		if _, err := c.SetInput(request, input); err != nil {
			return problem.Wrap(err, "set the input of node %d", id)
		}

		next := n.record.Clone()
		next.SetInput(id, input)
		return n.saveRecord(next)
	})
}
