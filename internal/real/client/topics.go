package client

import (
	"context"
	"fmt"

	"gossip/internal/base/problem"
	"gossip/internal/core/wire"
)

// NoTopicsError says that a node runs a release that has no topics.
type NoTopicsError struct{ Node int }

func (e *NoTopicsError) Error() string {
	return fmt.Sprintf("node %d runs an earlier release of gossip, which has no topics", e.Node)
}

// Advice says what to do next.
func (e *NoTopicsError) Advice() problem.Advice { return restartAdvice(e.Node) }

func restartAdvice(node int) problem.Advice {
	return problem.Offer("to restart it with this release", "restart-node", node)
}

// CheckTopics returns a *NoTopicsError if the node does not know topics.
func (c *Client) CheckTopics(ctx context.Context) error {
	// The request changes nothing. A node that knows the verb may still refuse it, as when its disk is full.
	changeNothing := wire.TopicsRequest{Topics: []string{}}
	err := c.call(ctx, wire.VerbSubscribe, changeNothing, new(wire.TopicsReply))
	if isUnknownVerb(err) {
		return &NoTopicsError{c.identity.Node}
	}
	return unlessRefusal(err)
}

// Subscribe adds subscriptions to those of the node.
func (c *Client) Subscribe(ctx context.Context, topics []string) error {
	return c.changeTopics(ctx, wire.VerbSubscribe, topics)
}

// Unsubscribe ends subscriptions of the node.
func (c *Client) Unsubscribe(ctx context.Context, topics []string) error {
	return c.changeTopics(ctx, wire.VerbUnsubscribe, topics)
}

func (c *Client) changeTopics(ctx context.Context, verb string, topics []string) error {
	if len(topics) == 0 {
		return nil
	}

	err := c.call(ctx, verb, wire.TopicsRequest{Topics: topics}, new(wire.TopicsReply))
	if isUnknownVerb(err) {
		return &NoTopicsError{c.identity.Node}
	}
	return err
}

// Post is like Publish, but the message may have a topic or be urgent.
func (c *Client) Post(ctx context.Context, post wire.PostRequest) (wire.PostReply, error) {
	var reply wire.PostReply
	err := c.call(ctx, post.Verb(), post, &reply)
	return reply, err
}

func appendPublishRequest(to []byte, r PublishRequest) []byte {
	if r.Topic == "" && !r.IsUrgent {
		return wire.AppendPost(to, r.Text, r.Relays)
	}
	post := wire.PostRequest{Text: r.Text, Relays: r.Relays, Topic: r.Topic, IsUrgent: r.IsUrgent}
	return wire.AppendRequest(to, post.Verb(), post)
}
