package load

import (
	"context"
	"slices"
	"sync"
	"time"

	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// maxPause is how long a connection stays open without input. If a message were written to a connection that has
// broken during a pause, nobody could tell whether the node has accepted it.
const maxPause = time.Second

// A resender publishes messages in order over as many connections as it takes. It sends a message again only if the
// node has said that it did not accept it, so no message is published twice.
type resender struct {
	redial   func(context.Context) (*client.Client, error)
	answered func(client.PublishRequest, wire.PostReply, error) // see Stream.Answered; called once per message

	mu      sync.Mutex              // guards pending while a connection is in use
	pending []client.PublishRequest // the messages from the Source that have no final reply yet, oldest first

	uncertain int // the number of messages that the node may have accepted without a reply
}

// run publishes all messages, beginning on the connection c. It closes its connections.
func (r *resender) run(ctx context.Context, c *client.Client, next Source) error {
	for {
		err := r.useConnection(ctx, c, next)
		if err != nil || ctx.Err() != nil {
			return err
		}

		if len(r.pending) == 0 { // the input has paused or ended
			if _, more := r.take(ctx, next); !more {
				return nil
			}
		}
		if c, err = r.redial(ctx); err != nil {
			return err
		}
	}
}

// useConnection publishes the pending messages and then new ones, until the input pauses or ends, or the node accepts
// no more on this connection.
func (r *resender) useConnection(ctx context.Context, c *client.Client, next Source) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer c.Close()

	needsNewConnection := false
	stream := Stream{Window: lineWindow, ReplyTimeout: observe.Timeout}
	stream.Answered = func(message client.PublishRequest, reply wire.PostReply, err error) {
		if needsNewConnection || client.NeedsNewConnection(err) {
			needsNewConnection = true
			cancel()
			_ = c.Close()
			return
		}
		r.dropOldest()
		r.answered(message, reply, err)
	}

	err := stream.Run(ctx, c, r.untilPause(ctx, next))
	if needsNewConnection {
		return nil
	}
	r.uncertain = stream.Unanswered()
	return err
}

// untilPause returns a Source of the pending messages, followed by those of next until it has none for maxPause.
func (r *resender) untilPause(ctx context.Context, next Source) Source {
	// All messages share one context and one timer, because a timeout for each would slow down the stream.
	flowing, cancel := context.WithCancel(ctx)
	pause := time.AfterFunc(maxPause, cancel)
	pause.Stop()

	backlog := slices.Clone(r.pending)
	return func(context.Context) (client.PublishRequest, bool) {
		if len(backlog) > 0 {
			return shift(&backlog), true
		}

		pause.Reset(maxPause)
		defer pause.Stop()
		return r.take(flowing, next)
	}
}

// take returns the next message, and adds it to the pending ones.
func (r *resender) take(ctx context.Context, next Source) (client.PublishRequest, bool) {
	message, more := next(ctx)
	if more {
		r.mu.Lock()
		r.pending = append(r.pending, message)
		r.mu.Unlock()
	}
	return message, more
}

func (r *resender) dropOldest() {
	r.mu.Lock()
	defer r.mu.Unlock()
	shift(&r.pending)
}

// shift removes and returns the first message of a queue.
func shift(queue *[]client.PublishRequest) client.PublishRequest {
	first := (*queue)[0]
	clear((*queue)[:1]) // frees the text
	*queue = (*queue)[1:]
	return first
}
