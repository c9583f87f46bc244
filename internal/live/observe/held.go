package observe

import (
	"context"
	"slices"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// HeldMessage is a message, as one of its holders reports it.
type HeldMessage struct {
	wire.TracedMessage
	Holder int // the ID of that node
}

// Range selects a part of a list of messages in which the newest come first.
type Range struct {
	Skip  int // the number of messages before the part
	Count int // the largest number of messages in the part
}

// newest returns the elements of a list that r selects, newest first. The list must have the oldest first.
func newest[T any](list []T, r Range) []T {
	end := max(len(list)-r.Skip, 0)
	part := slices.Clone(list[max(end-r.Count, 0):end])
	slices.Reverse(part)
	return part
}

// HeldBy returns a part of the messages of a node, in the reverse order of their arrival, and the number of all.
func HeldBy(ctx context.Context, network *cluster.Network, node int, r Range) (_ []HeldMessage, total int, _ error) {
	messages, err := Ask(ctx, network, node, func(c *client.Client, ctx context.Context) ([]HeldMessage, error) {
		status, err := c.Status(ctx)
		if err != nil {
			return nil, err
		}
		total = status.Messages

		// Expired messages keep their positions, so the reply may begin with more messages than are needed.
		deliveries, err := c.Deliveries(ctx, max(total-r.Skip-r.Count, 0))
		if err != nil {
			return nil, err
		}

		var messages []HeldMessage
		for _, d := range newest(deliveries, r) {
			m, isHeld, err := c.TraceKey(ctx, keyOf(d))
			if err != nil {
				return messages, err
			}
			if isHeld { // otherwise the message has just expired
				messages = append(messages, HeldMessage{m, node})
			}
		}
		return messages, nil
	})
	return messages, total, err
}

// TraceKey asks one node for the message with a key, and reports whether the node holds it.
func TraceKey(ctx context.Context, network *cluster.Network, node int, key gossip.Key) (
	_ HeldMessage, isHeld bool, _ error) {
	m, err := Ask(ctx, network, node, func(c *client.Client, ctx context.Context) (m wire.TracedMessage, err error) {
		m, isHeld, err = c.TraceKey(ctx, key)
		return m, err
	})
	return HeldMessage{m, node}, isHeld, err
}

func keyOf(d wire.Delivery) gossip.Key { return gossip.Key{Origin: gossip.NodeID(d[0]), Time: d[1]} }
