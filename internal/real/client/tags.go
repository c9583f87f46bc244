package client

import (
	"context"
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/tag"
	"gossip/internal/core/wire"
)

// FixedTagsError says that a node runs a release that can neither change tags nor sample by them.
type FixedTagsError struct{ Node int }

func (e *FixedTagsError) Error() string {
	return fmt.Sprintf("node %d runs an earlier release of gossip, which cannot change tags or sample by them", e.Node)
}

// Advice says what to do next.
func (e *FixedTagsError) Advice() problem.Advice { return restartAdvice(e.Node) }

// ChangeTags either sets or removes tags. An empty change only returns the current tags of the node.
func (c *Client) ChangeTags(ctx context.Context, change tag.Change) (reply wire.TagsReply, err error) {
	if len(change.Remove) > 0 {
		request := wire.UntagRequest{Names: change.Remove, Recorded: change.Recorded}
		err = c.call(ctx, wire.VerbUntag, request, &reply)
	} else {
		tags := append([]string{}, change.Set...) // an empty list must encode as [], but nil would encode as null
		request := wire.TagRequest{Tags: tags, Recorded: change.Recorded}
		if change.TTL != 0 {
			request.TTLMS = new(change.TTL.Milliseconds())
		}
		err = c.call(ctx, wire.VerbTag, request, &reply)
	}

	if isUnknownVerb(err) {
		return reply, &FixedTagsError{c.identity.Node}
	}
	return reply, err
}
