package load

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/files/textfile"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// lineWindow is how many messages may wait for their reply: enough to keep a node busy.
const lineWindow = 1024

// Sent says what became of the lines of an input.
type Sent struct {
	Node            int     `json:"node"`
	Topic           string  `json:"topic,omitempty"`
	IsUrgent        bool    `json:"urgent,omitempty"`
	Accepted        int     `json:"accepted"`
	Refused         int     `json:"refused"`
	Holders         int     `json:"holders"` // the fewest of any accepted message
	Seconds         float64 `json:"seconds"`
	FirstID         string  `json:"first_id"` // "" if none was accepted
	LastID          string  `json:"last_id"`
	*observe.Spread         // nil if there was no wait
}

// LineOptions say how lines are published. Their functions report the progress, one call at a time.
type LineOptions struct {
	Relays   int                              // the relay limit of the messages
	Topic    string                           // of the messages; may be empty
	IsUrgent bool                             // see gossip.Priority
	Wait     *observe.WaitOptions             // nil: do not wait for other nodes
	Note     func(format string, args ...any) // see observe.OriginOptions
	Refused  func(line int, why error)        // the line was refused; the others are still published
	Shown    func(accepted, perSecond int)    // several times a second while messages are accepted
	Sent     func(Sent) error                 // the node has replied to all lines; now the wait begins
}

// Lines publishes the lines of an input at a node. It returns when the node has replied to all or, with
// Wait, when enough nodes have them. If the node cannot be reached, Sent.Node is 0.
func Lines(ctx context.Context, in io.Reader, network *cluster.Network, node int,
	o LineOptions) (Sent, error) {
	to, waiter, err := observe.OpenOrigin(ctx, network, node,
		observe.OriginOptions{Topic: o.Topic, IsUrgent: o.IsUrgent, Wait: o.Wait, Note: o.Note})
	if err != nil {
		return Sent{}, err
	}
	defer to.Close()
	defer waiter.Close()
	reading, stop := context.WithCancel(ctx)
	defer stop()
	s := &lineStream{LineOptions: o, begun: time.Now(), sent: Sent{Node: node, Topic: o.Topic}}
	s.sent.IsUrgent = o.IsUrgent
	s.stream = Stream{Window: lineWindow, ReplyTimeout: observe.Timeout, Answered: s.noteReply}
	broken := s.endError(ctx, s.stream.Run(ctx, to, s.read(reading, in)))
	sent := s.sent
	sent.Seconds = time.Since(s.begun).Seconds()
	if err := o.Sent(sent); err != nil {
		return sent, err
	}
	if waiter != nil && broken == nil && sent.Accepted > 0 {
		sent.Spread, broken = sent.Wait(ctx, waiter, to)
	}
	return sent, broken
}

// Wait waits until enough nodes have all that the node accepted from the first line to the last. That
// includes messages of others with the same topic, because nodes only count messages.
func (s Sent) Wait(ctx context.Context, w *observe.Waiter, node *client.Client) (*observe.Spread, error) {
	_, first, err := gossip.ParseID(s.FirstID)
	_, last, err2 := gossip.ParseID(s.LastID)
	if err := errors.Join(err, err2); err != nil {
		return nil, fmt.Errorf("invalid reply from node %d: %w", s.Node, err)
	}
	asking, cancel := context.WithTimeout(ctx, observe.Timeout)
	defer cancel()
	wanted := wire.AwaitRequest{Origin: s.Node, FromNS: first, ToNS: last, Topic: s.Topic}
	there, err := node.Await(asking, wanted)
	if err != nil {
		return nil, fmt.Errorf("query the messages that node %d accepted: %w", s.Node, err)
	}
	wanted.Messages = max(there.Messages, s.Accepted)
	return w.Wait(ctx, wanted)
}

// lineStream publishes the lines of an input.
type lineStream struct {
	LineOptions
	stream  Stream
	readErr error // why reading ended; io.EOF at the end of the input

	mu    sync.Mutex // held while a function of the options is called
	begun time.Time
	shown time.Time // time of the last call of Shown; zero if none
	sent  Sent
}

// endError says why the stream ended early; nil if it did not.
func (s *lineStream) endError(ctx context.Context, err error) error {
	node, unknown := s.sent.Node, ""
	accepted := text.CountWere(s.sent.Accepted, "message") + " accepted"
	if open := s.stream.Unanswered(); open > 0 {
		unknown = fmt.Sprintf(", and up to %s more may have been", text.Thousands(open))
	}
	if errors.Is(err, errNoReply) {
		err = fmt.Errorf("%w within %v: %w", err, s.stream.ReplyTimeout, context.DeadlineExceeded)
	}
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("interrupted: %s by node %d%s", accepted, node, unknown)
	case err != nil:
		return fmt.Errorf("send messages to node %d: %w; %s%s", node, err, accepted, unknown)
	case errors.Is(s.readErr, textfile.ErrEndlessLine):
		return problem.WithHint(fmt.Errorf("read standard input: %w; %s", s.readErr, accepted),
			"each line is a message of at most "+text.FormatSize(gossip.DefaultTextLimit))
	case !errors.Is(s.readErr, io.EOF):
		reason := cmp.Or(errors.Unwrap(s.readErr), s.readErr) // without the name of the file
		return problem.WithHint(fmt.Errorf("read standard input: %w; %s", reason, accepted),
			fmt.Sprintf("redirect a file (gossip send-message %[1]d - <texts) "+
				"or use a pipe (seq 5 | gossip send-message %[1]d -)", node))
	}
	return nil
}

// read returns the lines that can be messages, and refuses the others. Nobody waits for the goroutine that
// reads: a read from a terminal cannot be cancelled, and the process is about to end then.
func (s *lineStream) read(ctx context.Context, in io.Reader) Source {
	type line struct {
		client.PublishRequest
		wrong error
	}
	lines := make(chan line, 256)
	go func() {
		defer close(lines)
		for input := textfile.NewLines(in, gossip.DefaultTextLimit); ; {
			text, err := input.Next()
			switch {
			case errors.Is(err, textfile.ErrLineTooLong):
				err = errLineTooLong
			case err != nil:
				s.readErr = err
				return
			}
			message := client.PublishRequest{Text: text, Topic: s.Topic, Relays: s.Relays, Number: input.Number(),
				IsUrgent: s.IsUrgent}
			select {
			case lines <- line{message, cmp.Or(err, observe.CheckText(text))}:
			case <-ctx.Done():
				return
			}
		}
	}()
	return func(ctx context.Context) (none client.PublishRequest, more bool) {
		for {
			select {
			case l, more := <-lines:
				if l.wrong == nil {
					return l.PublishRequest, more
				}
				s.refuse(l.Number, l.wrong)
			case <-ctx.Done():
				return none, false
			}
		}
	}
}

// noteReply counts the reply to a line.
func (s *lineStream) noteReply(line client.PublishRequest, a wire.PostReply, err error) {
	if err != nil {
		s.refuse(line.Number, err)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sent.Accepted++
	s.sent.Holders = min(cmp.Or(s.sent.Holders, a.Holders), a.Holders)
	s.sent.FirstID, s.sent.LastID = cmp.Or(s.sent.FirstID, a.ID), a.ID
	if now := time.Now(); now.Sub(cmp.Or(s.shown, s.begun)) > 200*time.Millisecond {
		s.shown = now
		s.Shown(s.sent.Accepted, int(float64(s.sent.Accepted)/now.Sub(s.begun).Seconds()))
	}
}

// refuse counts and reports a refused line.
func (s *lineStream) refuse(number int, why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sent.Refused++
	s.Refused(number, why)
}

var errLineTooLong = errors.New("the line exceeds the maximum message size")
