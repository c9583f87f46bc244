package client

import (
	"context"
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/wire"
)

// NoPriorityError says that a node runs a release that has no urgent messages.
type NoPriorityError struct{ Node int }

func (e *NoPriorityError) Error() string {
	return fmt.Sprintf("node %d runs an earlier release of gossip, which has no urgent messages", e.Node)
}

// Advice says what to do next.
func (e *NoPriorityError) Advice() problem.Advice { return restartAdvice(e.Node) }

// CheckUrgent returns a *NoPriorityError if the node does not know urgent messages.
func (c *Client) CheckUrgent(ctx context.Context) error {
	// Every node refuses an empty text, so nothing is published. The error tells whether the node knows the verb.
	err := c.call(ctx, wire.VerbUrgent, wire.PostRequest{}, new(wire.PostReply))
	if isUnknownVerb(err) {
		return &NoPriorityError{c.identity.Node}
	}
	return unlessRefusal(err)
}
