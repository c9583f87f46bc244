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
	"gossip/internal/live/observe"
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
	Window       int           // the maximum number of messages without a reply
	ReplyTimeout time.Duration // how long the node may leave messages without any reply

	// IsBusy, if not nil, is called after each ReplyTimeout without a reply. If it reports that the node is only busy,
	// the stream keeps waiting, for at most observe.Timeout in total.
	IsBusy func(context.Context) bool

	// Answered is called for each message, in order, with the node's reply.
	Answered func(client.PublishRequest, wire.PostReply, error)

	numSent, numAnswered atomic.Int64 // the numbers of messages sent and answered
}

// Run publishes until there are no more messages or ctx ends. It returns nil when the node has replied to all
// messages, and otherwise the reason why it has not.
func (s *Stream) Run(ctx context.Context, node Node, next Source) error {
	// The connection outlasts ctx by replyGrace, so that the last replies can arrive.
	answering, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	defer cancel(nil)
	giveUp := func() { cancel(errNoReply) }
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(replyGrace, giveUp) })
	defer stop()

	const ahead = 256 // the number of messages that the connection may write at once
	messages := make(chan client.PublishRequest, min(ahead, s.Window))
	feeding, stopFeeding := context.WithCancel(ctx)
	var helpers sync.WaitGroup
	helpers.Go(func() { s.feed(feeding, next, messages) })
	helpers.Go(func() { s.checkReplies(feeding, giveUp) })

	countReply := func(request client.PublishRequest, reply wire.PostReply, err error) {
		s.numAnswered.Add(1)
		s.Answered(request, reply, err)
	}
	err := node.PublishStream(answering, messages, s.Window, countReply)
	stopFeeding()
	helpers.Wait()

	// feed counts a message as sent when it enters the channel. If the connection broke, some never left the channel.
	s.numSent.Add(-int64(len(messages)))
	if err != nil {
		return cmp.Or(context.Cause(answering), err)
	}
	return nil
}

// Unanswered returns the number of messages without a reply. The node may have accepted them.
func (s *Stream) Unanswered() int { return int(s.numSent.Load() - s.numAnswered.Load()) }

// feed passes the messages to the connection, each when it is due.
func (s *Stream) feed(ctx context.Context, next Source, messages chan<- client.PublishRequest) {
	defer close(messages)
	for message, more := next(ctx); more; message, more = next(ctx) {
		select {
		case messages <- message:
			s.numSent.Add(1)
		case <-ctx.Done():
			return
		}
	}
}

// checkReplies calls giveUp if the node leaves messages without any reply for too long. It polls, because a timer for
// each reply would slow down the load.
func (s *Stream) checkReplies(ctx context.Context, giveUp func()) {
	interval := s.ReplyTimeout / 4
	var silence time.Duration
	allowed := s.ReplyTimeout // the longest silence that is accepted so far
	for {
		before := s.numAnswered.Load()
		if !wait.Sleep(ctx, interval) {
			return
		}

		hasReplied := s.numAnswered.Load() > before
		if hasReplied || s.Unanswered() <= 0 {
			silence = 0
			allowed = s.ReplyTimeout
			continue
		}

		silence += interval
		if silence <= allowed {
			continue
		}

		mayExtend := s.IsBusy != nil && silence < observe.Timeout
		if mayExtend && s.IsBusy(ctx) {
			allowed += s.ReplyTimeout
			continue
		}

		if ctx.Err() == nil { // otherwise IsBusy was interrupted, and the node still has replyGrace
			giveUp()
		}
		return
	}
}
