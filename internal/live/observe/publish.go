package observe

import (
	"context"
	"fmt"
	"unicode/utf8"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// PublishOptions say how a message is published.
type PublishOptions struct {
	Relays   int                     // the relay limit of the message
	Topic    string                  // may be empty
	IsUrgent bool                    // see gossip.Priority
	Wait     *WaitOptions            // nil: do not wait for other nodes
	Accepted func(holders int) error // called when the node has accepted the message; required
	Note     func(note.Note)         // see OriginOptions
}

// OriginOptions say what is going to be published at a node.
type OriginOptions struct {
	Topic    string // may be empty
	IsUrgent bool
	Wait     *WaitOptions // nil: do not wait for other nodes

	// Note reports the nodes that are not counted or cannot be reached. It is required with Topic or Wait.
	Note func(note.Note)
}

// Published is a message that a node has accepted.
type Published struct {
	wire.PostReply
	Topic    string `json:"topic,omitempty"`
	IsUrgent bool   `json:"urgent,omitempty"`
	*Spread         // nil if there was no wait, or it was interrupted
}

// Publish publishes a text at a node. If too few nodes are reached, it returns both the message and an error.
func Publish(ctx context.Context, network *cluster.Network, node int, text string,
	o PublishOptions) (Published, error) {
	origin, waiter, err := OpenOrigin(ctx, network, node,
		OriginOptions{Topic: o.Topic, IsUrgent: o.IsUrgent, Wait: o.Wait, Note: o.Note})
	if err != nil {
		return Published{}, err
	}
	defer origin.Close()
	defer waiter.Close()

	publishing, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	accepted, err := origin.Post(publishing,
		wire.PostRequest{Text: text, Relays: o.Relays, Topic: o.Topic, IsUrgent: o.IsUrgent})
	if err != nil {
		return Published{}, fmt.Errorf("send a message to node %d: %w", node, err)
	}

	published := Published{PostReply: accepted, Topic: o.Topic, IsUrgent: o.IsUrgent}
	if err := o.Accepted(accepted.Holders); err != nil {
		return published, err
	}
	if waiter == nil {
		return published, nil
	}

	_, acceptedNS, err := gossip.ParseID(accepted.ID)
	if err != nil {
		return Published{}, fmt.Errorf("invalid reply from node %d: %w", node, err)
	}
	published.Spread, err = waiter.Wait(ctx, wire.AwaitRequest{Origin: node, TimeNS: acceptedNS})
	return published, err
}

// OpenOrigin connects to the node at which messages will be published. With o.Wait, it also returns a Waiter that
// is connected to all nodes that should receive the messages.
func OpenOrigin(ctx context.Context, network *cluster.Network, node int,
	o OriginOptions) (*client.Client, *Waiter, error) {
	origin, err := network.Dial(ctx, node)
	if err != nil {
		return nil, nil, err
	}

	waiter, err := prepareOrigin(ctx, network, origin, o)
	if err != nil {
		_ = origin.Close()
		return nil, nil, err
	}
	return origin, waiter, nil
}

// prepareOrigin checks that the origin can publish messages with these options. It returns a Waiter, or nil
// without o.Wait.
func prepareOrigin(ctx context.Context, network *cluster.Network, origin *client.Client,
	o OriginOptions) (*Waiter, error) {
	if err := network.Record().SpreadsMessages(); err != nil {
		return nil, err
	}
	if o.Topic != "" {
		network = network.Current(ctx) // the waiter counts the same subscribers
		if err := checkSubscribers(ctx, pathsOf(network, o.Topic), origin, o); err != nil {
			return nil, err
		}
	}
	if o.IsUrgent {
		checking, cancel := context.WithTimeout(ctx, Timeout)
		defer cancel()
		if err := origin.CheckUrgent(checking); err != nil {
			return nil, err
		}
	}

	if o.Wait == nil {
		return nil, nil
	}
	return newWaiter(ctx, network, origin.Identity().Node, o)
}

// CheckText refuses a text that no node would accept.
func CheckText(message string) error {
	const limit = gossip.DefaultTextLimit
	switch {
	case message == "":
		return problem.Usagef("the message text cannot be empty").
			WithHint("pass a text, or - to send each line of standard input")
	case !utf8.ValidString(message):
		return problem.Usagef("the message text is not valid UTF-8")
	case len(message) > limit:
		return problem.Usagef("the message text is too large (%s)",
			text.RoundSize(int64(len(message)))).
			WithHint("split it into messages of at most " + text.RoundSize(limit))
	}
	return nil
}
