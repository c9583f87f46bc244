package client

import (
	"context"

	"gossip/internal/core/wire"
)

// Locate returns the node's preference list for each key.
func (c *Client) Locate(ctx context.Context, query wire.LocateRequest) (reply wire.LocateReply, _ error) {
	err := c.call(ctx, wire.VerbLocate, query, &reply)
	return reply, err
}

// Ring returns the ring as the node sees it.
func (c *Client) Ring(ctx context.Context, query wire.RingRequest) (reply wire.RingReply, _ error) {
	err := c.call(ctx, wire.VerbRing, query, &reply)
	return reply, err
}

// Evict tells the node that a member has left permanently, which releases the member's tokens.
func (c *Client) Evict(ctx context.Context, id int) (reply wire.ChangeReply, _ error) {
	err := c.call(ctx, wire.VerbEvict, wire.EvictRequest{ID: id}, &reply)
	return reply, err
}
