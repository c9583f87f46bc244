package client

import (
	"context"
	"slices"

	"gossip/internal/core/wire"
)

// Peers returns the peers of the node, ascending by ID.
func (c *Client) Peers(ctx context.Context) ([]wire.Peer, error) {
	s, err := c.Status(ctx)
	if err != nil {
		return nil, err
	}

	peers := make([]wire.Peer, len(s.Peers))
	for i, p := range s.Peers {
		peers[i] = p.Peer
	}
	return peers, nil
}

// SetPeers replaces all peers of the node, and reports whether that changed anything.
func (c *Client) SetPeers(ctx context.Context, peers []wire.Peer) (bool, error) {
	if peers == nil {
		peers = []wire.Peer{} // encodes as [] instead of null
	}
	var reply wire.ChangeReply
	err := c.call(ctx, wire.VerbReplace, peers, &reply)
	return reply.Changed, err
}

// AddPeer adds or updates one peer, and reports whether that changed anything.
func (c *Client) AddPeer(ctx context.Context, peer wire.Peer) (bool, error) {
	var reply wire.ChangeReply
	err := c.call(ctx, wire.VerbConnect, peer, &reply)
	return reply.Changed, err
}

// RemovePeer removes one peer. It fails if the node has no such peer.
func (c *Client) RemovePeer(ctx context.Context, id int) error {
	return c.call(ctx, wire.VerbRemove, id, new(wire.ChangeReply))
}

// SetConditions sets the conditions of the node's links, and neither adds nor removes a peer. The list must have all
// current peers, because a node of an earlier release replaces its peers by it.
func (c *Client) SetConditions(ctx context.Context, peers []wire.Peer) error {
	peers = slices.Clone(peers)
	for i := range peers {
		peers[i].OnlyConditions = true
	}

	_, err := c.SetPeers(ctx, peers)
	return err
}
