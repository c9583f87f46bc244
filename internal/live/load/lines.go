package load

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"gossip/internal/base/note"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/files/textfile"
	"gossip/internal/live/observe"
	"gossip/internal/real/client"
)

// inputHint is the hint for a standard input that cannot be read.
const inputHint = "pipe the lines into the command, or end it with < FILE"

// lineWindow is how many messages may wait for their reply: enough to keep a node busy.
const lineWindow = 1024

// progressInterval is the shortest time between two reports of progress; see LineOptions.Shown.
const progressInterval = 200 * time.Millisecond

// Sent is the result of publishing the lines of an input.
type Sent struct {
	Node            int     `json:"node"`
	Topic           string  `json:"topic,omitempty"`
	IsUrgent        bool    `json:"urgent,omitempty"`
	Accepted        int     `json:"accepted"`
	Refused         int     `json:"refused"`
	Holders         int     `json:"holders"` // the lowest PostReply.Holders among the accepted messages
	Seconds         float64 `json:"seconds"`
	FirstID         string  `json:"first_id"` // "" if no message was accepted
	LastID          string  `json:"last_id"`
	*observe.Spread         // nil if there was no wait
}

// LineOptions say how lines are published. The callbacks report progress, and are never called concurrently.
type LineOptions struct {
	Relays   int                  // the relay limit of the messages
	Topic    string               // the topic of the messages; may be empty
	IsUrgent bool                 // see gossip.Priority
	Wait     *observe.WaitOptions // nil: do not wait for other nodes

	Note func(note.Note) // see observe.OriginOptions

	// Refused is called for each refused line. The other lines are still published.
	Refused func(line int, why error)
	// Shown displays the progress. It is called several times a second while messages are accepted.
	Shown func(accepted, perSecond int)
	// Sent is called with the result after the node's last reply, before the wait for other nodes begins.
	Sent func(Sent) error
}

// Lines publishes the lines of an input at a node. It returns when the node has replied to all lines or, with
// o.Wait, when enough nodes have the messages. If the node cannot be reached, Sent.Node is 0.
func Lines(ctx context.Context, in io.Reader, network *cluster.Network, node int,
	o LineOptions) (Sent, error) {
	first, waiter, err := observe.OpenOrigin(ctx, network, node,
		observe.OriginOptions{Topic: o.Topic, IsUrgent: o.IsUrgent, Wait: o.Wait, Note: o.Note})
	if err != nil {
		return Sent{}, err
	}
	defer waiter.Close()

	reading, stop := context.WithCancel(ctx)
	defer stop()
	s := &lineStream{
		LineOptions: o,
		begun:       time.Now(),
		sent:        Sent{Node: node, Topic: o.Topic, IsUrgent: o.IsUrgent},
	}
	if waiter != nil {
		s.retained.retain = network.Record().NodeSettings().Retain
	}

	origin := Origin{Network: network, Node: node, pid: first.Identity().PID}
	s.sender = resender{redial: origin.redial, answered: s.noteReply}
	streamErr := s.sender.run(ctx, first, s.read(reading, in))
	endErr := s.endError(ctx, streamErr)

	sent := s.sent
	sent.Seconds = time.Since(s.begun).Seconds()
	if err := o.Sent(sent); err != nil {
		return sent, err
	}
	if waiter == nil || endErr != nil || sent.Accepted == 0 {
		return sent, endErr
	}

	last, err := origin.redial(ctx)
	if err != nil {
		return sent, fmt.Errorf("query the messages that node %d accepted: %w", node, err)
	}
	defer last.Close()

	awaited := sent
	if s.retained.retain > 0 {
		awaited = s.retained.checkable(sent, timeAt(ctx, network, node))
	}
	if awaited.Accepted < sent.Accepted {
		o.Note(s.retained.uncheckedNote(sent.Accepted))
	}
	if awaited.Accepted == 0 {
		return sent, waiter.RequirePaths(ctx, node)
	}

	sent.Spread, err = awaited.Wait(ctx, waiter, last)
	return sent, err
}

// Wait waits until enough nodes have every message that the origin accepted from s.FirstID to s.LastID. Nodes only
// count the messages in that range, so the wait includes messages that other clients published there on the same topic.
func (s Sent) Wait(ctx context.Context, w *observe.Waiter, origin *client.Client) (*observe.Spread, error) {
	_, first, firstErr := gossip.ParseID(s.FirstID)
	_, last, lastErr := gossip.ParseID(s.LastID)
	if err := errors.Join(firstErr, lastErr); err != nil {
		return nil, fmt.Errorf("invalid reply from node %d: %w", s.Node, err)
	}

	// Ask the origin how many messages there are. The request has no TimeoutMS, so the origin replies at once.
	asking, cancel := context.WithTimeout(ctx, observe.Timeout)
	defer cancel()
	wanted := wire.AwaitRequest{Origin: s.Node, FromNS: first, ToNS: last, Topic: s.Topic}
	atOrigin, err := origin.Await(asking, wanted)
	if err != nil {
		return nil, fmt.Errorf("query the messages that node %d accepted: %w", s.Node, err)
	}

	wanted.Messages = max(atOrigin.Messages, s.Accepted)
	return w.Wait(ctx, wanted)
}

// lineStream publishes the lines of an input.
type lineStream struct {
	LineOptions
	sender  resender
	readErr error // why reading ended; io.EOF at the end of the input

	mu         sync.Mutex // held while a callback of LineOptions runs
	begun      time.Time
	progressAt time.Time // when progress was last reported; zero before the first report
	sent       Sent
	retained   retainedMessages
}

// endError returns why the stream ended early, or nil if all lines were read and answered. err is the result of
// resender.run.
func (s *lineStream) endError(ctx context.Context, err error) error {
	node := s.sent.Node
	accepted := text.CountWere(s.sent.Accepted, "message") + " accepted"
	perhapsMore := ""
	if s.sender.uncertain > 0 {
		perhapsMore = fmt.Sprintf(", and up to %s more may have been", text.Thousands(s.sender.uncertain))
	}
	if errors.Is(err, errNoReply) {
		err = fmt.Errorf("%w within %v: %w", err, observe.Timeout, context.DeadlineExceeded)
	}

	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("interrupted: %s by node %d%s", accepted, node, perhapsMore)
	case err != nil:
		return fmt.Errorf("send messages to node %d: %w; %s%s", node, err, accepted, perhapsMore)
	case errors.Is(s.readErr, textfile.ErrEndlessLine):
		return problem.WithHint(fmt.Errorf("read standard input: %w; %s", s.readErr, accepted),
			"each line is a message of at most "+text.FormatSize(gossip.DefaultTextLimit))
	case !errors.Is(s.readErr, io.EOF):
		reason := cmp.Or(errors.Unwrap(s.readErr), s.readErr) // without the name of the file
		return problem.WithHint(fmt.Errorf("read standard input: %w; %s", reason, accepted), inputHint)
	}
	return nil
}

// read returns a Source of the lines that are valid messages; the Source refuses the other lines. Nobody waits for
// the reading goroutine: a read from a terminal cannot be canceled, and the process is about to end by then.
func (s *lineStream) read(ctx context.Context, in io.Reader) Source {
	type line struct {
		client.PublishRequest
		invalid error // why the line cannot be a message; nil if it can
	}

	lines := make(chan line, 256)
	go func() {
		defer close(lines)
		input := textfile.NewLines(in, gossip.DefaultTextLimit)
		for {
			content, err := input.Next()
			isTooLong := errors.Is(err, textfile.ErrLineTooLong) // only this line is refused, and reading continues
			if err != nil && !isTooLong {
				s.readErr = err
				return
			}

			invalid := errLineTooLong
			if !isTooLong {
				invalid = observe.CheckText(content)
			}
			message := client.PublishRequest{
				Text:     content,
				Topic:    s.Topic,
				Relays:   s.Relays,
				Number:   input.Number(),
				IsUrgent: s.IsUrgent,
			}
			select {
			case lines <- line{message, invalid}:
			case <-ctx.Done():
				return
			}
		}
	}()

	return func(ctx context.Context) (client.PublishRequest, bool) {
		for {
			select {
			case l, more := <-lines:
				if !more {
					return client.PublishRequest{}, false
				}
				if l.invalid == nil {
					return l.PublishRequest, true
				}
				s.refuse(l.Number, l.invalid)
			case <-ctx.Done():
				return client.PublishRequest{}, false
			}
		}
	}
}

// noteReply counts the reply to a line.
func (s *lineStream) noteReply(line client.PublishRequest, reply wire.PostReply, err error) {
	if err != nil {
		s.refuse(line.Number, err)
		return
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.sent.Accepted++
	if s.sent.Holders == 0 || reply.Holders < s.sent.Holders {
		s.sent.Holders = reply.Holders
	}
	s.sent.FirstID = cmp.Or(s.sent.FirstID, reply.ID)
	s.sent.LastID = reply.ID
	s.retained.add(reply.ID)

	now := time.Now()
	if now.Sub(cmp.Or(s.progressAt, s.begun)) > progressInterval {
		s.progressAt = now
		perSecond := float64(s.sent.Accepted) / now.Sub(s.begun).Seconds()
		s.Shown(s.sent.Accepted, int(perSecond))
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
