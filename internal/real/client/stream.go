package client

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

// PublishRequest is a text that a node is asked to publish.
type PublishRequest struct {
	Text   string
	Topic  string    // may be empty
	Relays int       // 1 to 64
	Number int       // chosen by the caller, and passed back with the reply
	Sent   time.Time // set by PublishStream when it writes the request

	IsUrgent bool
}

// PublishStream publishes the requests from a channel until the channel is closed. At most window requests wait for a
// reply at a time. It calls answered for each reply, in order; a *RemoteError there means that the node refused the
// text. PublishStream returns when all requests are answered, or with the error that broke the connection.
func (c *Client) PublishStream(ctx context.Context, requests <-chan PublishRequest, window int,
	answered func(PublishRequest, wire.PostReply, error)) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	release := c.interruptWhenDone(ctx)
	defer release()

	pending := make(chan PublishRequest, max(window, 1)) // its capacity is the window
	writerDone := make(chan error, 1)
	go func() {
		err := c.writeRequests(ctx, requests, pending)
		close(pending)

		// A node may have sent replies before it closed the connection, and they say which requests it has accepted.
		_, wasClosed := errors.AsType[*ClosedError](err)
		if err != nil && !wasClosed {
			cancel() // no more replies will come
		}
		writerDone <- err
	}()

	var readErr error
	for request := range pending {
		if readErr != nil {
			continue // drain the channel until the writer closes it
		}
		reply, err := c.codec.Read(c.in)
		if _, refused := err.(*RemoteError); err != nil && !refused {
			readErr = c.explain(ctx, err)
			cancel()
			continue
		}
		answered(request, reply, err)
	}

	// Return the error of the side that failed first. A failed read cancels ctx, which makes the writer fail with
	// context.Canceled.
	writeErr := <-writerDone
	readFailedFirst := readErr != nil && errors.Is(writeErr, context.Canceled)
	if writeErr == nil || readFailedFirst {
		return readErr
	}
	return writeErr
}

// writeRequests writes the requests, and adds each to pending. It flushes when no further request is ready, or when
// the window is full.
func (c *Client) writeRequests(ctx context.Context, requests <-chan PublishRequest,
	pending chan<- PublishRequest) error {
	out := bufio.NewWriterSize(c.conn, 64<<10)
	for {
		var request PublishRequest
		var open bool
		select {
		case request, open = <-requests:
		case <-ctx.Done():
			return ctx.Err()
		}
		if !open {
			return nil
		}

		request.Sent = time.Now()
		line := c.codec.Append(out.AvailableBuffer(), request)
		_, err := out.Write(line)
		if err == nil && (len(requests) == 0 || len(pending) == cap(pending)) {
			err = out.Flush()
		}
		if err != nil && !closedByNode(err) {
			return c.explain(ctx, err)
		}

		select {
		case pending <- request: // also if the node has closed the connection, so that its reason is read
		case <-ctx.Done():
			return ctx.Err()
		}
		if err != nil {
			return &ClosedError{Node: c.identity.Node, Addr: c.conn.RemoteAddr().String()}
		}
	}
}

// NeedsNewConnection reports whether a node has refused a message or a write only because it is stopping, or is closing
// an idle connection. It then accepts none of the later ones on that connection either.
func NeedsNewConnection(err error) bool {
	refusal, isRefusal := errors.AsType[*RemoteError](err)
	if !isRefusal {
		return false
	}

	reason := refusal.Text
	if refusal.Write != nil {
		reason = refusal.Write.Reason.Error()
	}
	return strings.HasSuffix(reason, " is stopping") ||
		strings.HasPrefix(reason, "timeout: no complete line") ||
		strings.HasPrefix(reason, "too many connections")
}

// Await returns when the node holds the wanted messages, or when the timeout in the request has expired.
func (c *Client) Await(ctx context.Context, wanted wire.AwaitRequest) (wire.AwaitReply, error) {
	var reply wire.AwaitReply
	err := c.call(ctx, wire.VerbAwait, wanted, &reply)
	return reply, err
}

// Trace returns what the node knows about how messages reached it.
func (c *Client) Trace(ctx context.Context, query wire.TraceRequest) ([]wire.TracedMessage, error) {
	reply, err := c.TraceSharing(ctx, query, func(text string) string { return text })
	return reply.Messages, err
}

// TraceSharing is like Trace, but also returns the parts, and replaces each ID and text with the equal string that
// share returns. All nodes send the same texts, so a caller that queries many nodes can keep a single copy of each.
func (c *Client) TraceSharing(ctx context.Context, query wire.TraceRequest,
	share func(string) string) (reply wire.TraceReply, _ error) {
	read := func(d *decoder) error {
		return d.object(func(name string) error {
			if name == "parts" {
				return d.decode(&reply.Parts)
			}
			if name != "messages" {
				return d.skip()
			}
			return d.list(func() error {
				var m wire.TracedMessage
				err := d.decode(&m)
				m.ID, m.Text = share(m.ID), share(m.Text)
				reply.Messages = append(reply.Messages, m)
				return err
			})
		})
	}

	request := wire.AppendRequest(nil, wire.VerbTrace, query)
	if err := c.exchange(ctx, request, func() error { return c.decodeLine(read) }); err != nil {
		return wire.TraceReply{}, err
	}
	return reply, nil
}

// TraceKey returns the message with a key, and whether the node holds it.
func (c *Client) TraceKey(ctx context.Context, key gossip.Key) (_ wire.TracedMessage, isHeld bool, _ error) {
	messages, err := c.Trace(ctx, wire.TraceRequest{Origin: int(key.Origin), TimeNS: key.Time})
	for _, m := range messages {
		if m.Origin == int(key.Origin) && m.TimeNS == key.Time {
			return m, true, nil
		}
	}

	// A node of an earlier release ignores the key, and replies with its latest messages.
	if len(messages) == wire.MaxTraced {
		node := c.identity.Node
		err = fmt.Errorf("node %d runs an earlier release of gossip, which shows only its latest %d messages",
			node, wire.MaxTraced)
		err = problem.WithAdvice(err, restartAdvice(node))
	}
	return wire.TracedMessage{}, false, err
}

// Deliveries returns the first arrival of each message, in order, from the given position on.
func (c *Client) Deliveries(ctx context.Context, from int) ([]wire.Delivery, error) {
	var all []wire.Delivery
	for {
		var page wire.DeliveriesReply
		read := func() (err error) {
			page, err = parseReply(c, wire.ParseDeliveriesReply)
			return err
		}
		request := wire.AppendRequest(nil, wire.VerbDeliveries, wire.DeliveriesRequest{From: from})
		if err := c.exchange(ctx, request, read); err != nil {
			return nil, err
		}

		all = append(all, page.Deliveries...)
		isLastPage := page.Next >= page.Total
		madeProgress := page.Next > from
		if isLastPage || !madeProgress {
			return all, nil
		}
		from = page.Next
	}
}

// StartWatch subscribes to the node's events. When it returns, the node queues them for ReadEvents.
func (c *Client) StartWatch(ctx context.Context, query wire.WatchRequest) error {
	var reply wire.WatchReply
	return c.call(ctx, wire.VerbWatch, query, &reply)
}

// ReadEvents calls event for each event since StartWatch, until ctx or the connection ends. The client cannot be used
// afterward.
func (c *Client) ReadEvents(ctx context.Context, event func(wire.Event)) error {
	release := c.interruptWhenDone(ctx)
	defer release()
	for {
		var e wire.Event
		if err := c.readReply(&e); err != nil {
			return c.explain(ctx, err)
		}
		event(e)
	}
}

// readPostReply reads the reply to one PublishRequest.
func (c *Client) readPostReply() (wire.PostReply, error) { return parseReply(c, wire.ParsePostReply) }

// parseReply is like readReply, for a reply that has its own parser.
func parseReply[R any](c *Client, parse func(line []byte) (R, error)) (reply R, err error) {
	line, err := c.readLine()
	if err != nil {
		return reply, err
	}
	if reply, err = parse(line); err != nil {
		return reply, c.unexpectedReply(err)
	}
	return reply, nil
}
