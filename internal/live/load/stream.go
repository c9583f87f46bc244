package load

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/base/wait"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
)

// replyGrace is how long the node may still reply after the end of publishing.
const replyGrace = 3 * time.Second

// errNoReply means that a node left messages without any reply.
var errNoReply = errors.New("no response")

// A Source returns the next message when it is due, or false if there is none or ctx has ended.
type Source func(ctx context.Context) (message client.PublishRequest, more bool)

// A Stream publishes messages at a node over one connection.
type Stream struct {
	Window       int           // messages without a reply, at most
	ReplyTimeout time.Duration // the longest time without any reply
	// Answered is called with each message, in order, and the node's reply.
	Answered func(client.PublishRequest, wire.PostReply, error)

	sent, answered atomic.Int64 // numbers of messages
}

// Run publishes until there are no more messages or ctx ends. It returns when the node has replied to all,
// or why it has not.
func (s *Stream) Run(ctx context.Context, node Node, next Source) error {
	answering, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	defer cancel(nil)
	giveUp := func() { cancel(errNoReply) }
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(replyGrace, giveUp) })
	defer stop()

	const ahead = 256 // messages that the connection may write at once
	messages := make(chan client.PublishRequest, min(ahead, s.Window))
	feeding, enough := context.WithCancel(ctx)
	var helpers sync.WaitGroup
	helpers.Go(func() { s.feed(feeding, next, messages) })
	helpers.Go(func() { s.checkReplies(feeding, giveUp) })
	answered := func(m client.PublishRequest, a wire.PostReply, err error) {
		s.answered.Add(1)
		s.Answered(m, a, err)
	}
	err := node.PublishStream(answering, messages, s.Window, answered)
	enough()
	helpers.Wait()
	s.sent.Add(-int64(len(messages))) // the connection broke before it took them
	if err != nil {
		return cmp.Or(context.Cause(answering), err)
	}
	return nil
}

// Unanswered returns the number of messages without a reply. The node may have accepted them.
func (s *Stream) Unanswered() int { return int(s.sent.Load() - s.answered.Load()) }

// feed passes the messages to the connection, each when it is due.
func (s *Stream) feed(ctx context.Context, next Source, messages chan<- client.PublishRequest) {
	defer close(messages)
	for message, more := next(ctx); more; message, more = next(ctx) {
		select {
		case messages <- message:
			s.sent.Add(1)
		case <-ctx.Done():
			return
		}
	}
}

// checkReplies gives the node up when it leaves messages without any reply. It only checks now and then,
// because a timer for each reply would slow the load down.
func (s *Stream) checkReplies(ctx context.Context, giveUp func()) {
	for silent, interval := time.Duration(0), s.ReplyTimeout/4; silent <= s.ReplyTimeout; silent += interval {
		before := s.answered.Load()
		if !wait.Sleep(ctx, interval) {
			return
		}
		if s.answered.Load() > before || s.Unanswered() <= 0 {
			silent = -interval
		}
	}
	giveUp()
}
