package client

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"
	"syscall"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/keytls"
)

// Client is one connection to one node.
type Client struct {
	conn     net.Conn
	in       *bufio.Reader
	identity wire.Identity
	codec    Codec
}

// RemoteError says why a node refused a request.
type RemoteError struct {
	Text  string
	Write *wire.RefusedWrite // nil unless the node says which write of a /WRITE it refused
}

func (e *RemoteError) Error() string { return e.Text }

// isUnknownVerb reports whether a node has refused a verb that its release does not have. Only the text of the refusal
// says so, because these releases send nothing else.
func isUnknownVerb(err error) bool {
	refusal, isRefusal := errors.AsType[*RemoteError](err)
	return isRefusal && strings.HasPrefix(refusal.Text, "unknown verb")
}

// unlessRefusal returns nil if err is a node's refusal, and otherwise err.
func unlessRefusal(err error) error {
	if _, isRefusal := errors.AsType[*RemoteError](err); isRefusal {
		return nil
	}
	return err
}

// ClosedError says that the other side closed the connection before it replied.
type ClosedError struct {
	Node int // 0 if it has not identified itself yet
	Addr string
}

func (e *ClosedError) Error() string {
	if e.Node == 0 {
		return e.Addr + " closed the connection before it answered"
	}
	return fmt.Sprintf("node %d closed the connection before it answered", e.Node)
}

// Advice says what to do next, if the node is known.
func (e *ClosedError) Advice() problem.Advice {
	if e.Node == 0 {
		return problem.Advice{}
	}
	return problem.Advice{Commands: []problem.Command{
		problem.NewCommand("to see whether it is still running", "list-nodes"),
		problem.NewCommand("to restart it", "restart-node", e.Node),
	}}
}

// Dial connects to a node and asks for its identity.
func Dial(ctx context.Context, addr string) (*Client, error) { return DialWithKey(ctx, addr, nil) }

// DialWithKey is like Dial, but uses TLS unless the key is nil.
func DialWithKey(ctx context.Context, addr string, key *keytls.Key) (*Client, error) {
	conn, err := key.Dial(ctx, addr)
	if err != nil {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("dial %s: %w", addr, context.Cause(ctx))
		}
		return nil, err
	}

	c, err := Open(ctx, conn)
	if err != nil {
		return nil, fmt.Errorf("open a session with %s: %w", addr, err)
	}
	return c, nil
}

// Open is like Dial, but uses an existing connection to the node. If it fails, it closes the connection.
func Open(ctx context.Context, conn net.Conn) (*Client, error) {
	c := newClient(conn)
	c.codec.Append = appendPublishRequest
	c.codec.Read = func(*bufio.Reader) (wire.PostReply, error) { return c.readPostReply() }
	if err := c.call(ctx, wire.VerbOpen, wire.OpenRequest{}, &c.identity); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return c, nil
}

// Codec writes publish requests and reads the replies to them, in the format of one program.
type Codec struct {
	Append func(to []byte, r PublishRequest) []byte
	Read   func(in *bufio.Reader) (wire.PostReply, error)
}

// NewForeign returns a client for a node of another program. Such a client supports only PublishStream.
func NewForeign(conn net.Conn, codec Codec) *Client {
	c := newClient(conn)
	c.codec = codec
	return c
}

// newClient returns a client that has no codec yet.
func newClient(conn net.Conn) *Client {
	return &Client{conn: conn, in: bufio.NewReaderSize(conn, 16<<10)}
}

// Close ends the connection.
func (c *Client) Close() error { return c.conn.Close() }

// Identity returns the identity that the node reported when the connection was opened.
func (c *Client) Identity() wire.Identity { return c.identity }

// Status returns the state of the node.
func (c *Client) Status(ctx context.Context) (wire.Status, error) {
	var s wire.Status
	err := c.call(ctx, wire.VerbStatus, struct{}{}, &s)
	return s, err
}

// Publish publishes a text with a relay limit of 1 to 64. It returns once the node has acknowledged the message.
func (c *Client) Publish(ctx context.Context, text string, relays int) (wire.PostReply, error) {
	var reply wire.PostReply
	err := c.call(ctx, wire.VerbPost, wire.PostRequest{Text: text, Relays: relays}, &reply)
	return reply, err
}

// Messages returns the node's messages in order of delivery, and the node marks them as read. The argument which
// selects the messages: wire.All, wire.Unread or wire.Read.
func (c *Client) Messages(ctx context.Context, which string) ([]wire.StoredMessage, error) {
	var reply wire.MessagesReply
	err := c.send(ctx, messagesRequest(which, ""), &reply)
	return reply.Messages, err
}

func messagesRequest(which, topic string) []byte {
	payload := which
	if topic != "" {
		payload += "|" + topic
	}
	return []byte(wire.VerbMessages + ":" + payload + "\n")
}

// Members returns the members that the node knows.
func (c *Client) Members(ctx context.Context) (wire.MembersReply, error) {
	var reply wire.MembersReply
	err := c.call(ctx, wire.VerbMembers, struct{}{}, &reply)
	return reply, err
}

// Sample returns a sample of the members that the node knows.
func (c *Client) Sample(ctx context.Context, query wire.SampleRequest) (wire.SampleReply, error) {
	var reply wire.SampleReply
	err := c.call(ctx, wire.VerbSample, query, &reply)

	// A node that filters by tags repeats them in its reply. A node of an earlier release ignores them.
	isFilterIgnored := len(query.Tags) > 0 && len(reply.Tags) == 0
	if err == nil && isFilterIgnored {
		return wire.SampleReply{}, &FixedTagsError{c.identity.Node}
	}
	return reply, err
}

// Write changes the shared state. It returns once the node has acknowledged all writes.
func (c *Client) Write(ctx context.Context, writes []crdt.Write) (reply wire.WriteReply, _ error) {
	err := c.call(ctx, wire.VerbWrite, wire.WriteRequest{Writes: writes}, &reply)
	return reply, err
}

// Read returns one key of the shared state, or all keys if key is "". The value of a counter is a json.Number.
func (c *Client) Read(ctx context.Context, key string) (reply wire.ReadReply, _ error) {
	request := wire.AppendRequest(nil, wire.VerbRead, wire.ReadRequest{Key: key})
	err := c.exchange(ctx, request, func() error {
		return c.decodeLine(func(d *decoder) error {
			exact := json.NewDecoder(d.in)
			exact.UseNumber()
			return exact.Decode(&reply)
		})
	})
	return reply, err
}

// FetchState makes the node fetch the shared state from its peers, unless it has done so. incomplete is true if the
// node may still lack some of the shared state.
func (c *Client) FetchState(ctx context.Context) (incomplete bool, _ error) {
	reply, err := c.Read(ctx, "@tags/0") // any read triggers the fetch, and this key never has a value
	return reply.Incomplete, err
}

// SetInput changes the node's input to an aggregation.
func (c *Client) SetInput(ctx context.Context, input float64) (reply wire.ChangeReply, _ error) {
	err := c.call(ctx, wire.VerbInput, wire.InputRequest{Input: &input}, &reply)
	return reply, err
}

// Ready waits until the node has a link to every peer, or until shortly before the deadline of ctx. Without a
// deadline it waits 10 s. It returns the peers without a link, ascending.
func (c *Client) Ready(ctx context.Context) (down []int, err error) {
	wait := 10 * time.Second
	if deadline, ok := ctx.Deadline(); ok {
		left := time.Until(deadline)
		replyTime := left / 10 // the reply must arrive before the deadline
		wait = max(left-replyTime, time.Millisecond)
	}

	var reply wire.ReadyReply
	err = c.call(ctx, wire.VerbReady, wire.ReadyRequest{TimeoutMS: wait.Milliseconds()}, &reply)
	return reply.Down, err
}

// Stop makes the node refuse new messages, hand its messages on to its peers, and exit. It returns when the node has
// handed everything on or has given up; the reply says which. Meanwhile it calls progress, unless that is nil, several
// times a second with wire.StopProgress.Sent. A node of an earlier release reports no progress.
func (c *Client) Stop(ctx context.Context, stop wire.StopRequest, progress func(sent int)) (
	reply wire.StopReply, _ error) {
	stop.Progress = progress != nil
	err := c.exchange(ctx, wire.AppendRequest(nil, wire.VerbStop, stop), func() error {
		for {
			var line struct {
				wire.StopProgress
				wire.StopReply
			}
			if err := c.readReply(&line); err != nil {
				return err
			}
			if !line.HandingOver {
				reply = line.StopReply
				return nil
			}
			progress(line.Sent)
		}
	})
	return reply, err
}

// call sends a request with a JSON payload, and decodes the reply.
func (c *Client) call(ctx context.Context, verb string, payload, reply any) error {
	return c.send(ctx, wire.AppendRequest(nil, verb, payload), reply)
}

// send writes one request line and decodes the reply.
func (c *Client) send(ctx context.Context, request []byte, reply any) error {
	return c.exchange(ctx, request, func() error { return c.readReply(reply) })
}

// exchange writes one request line, and calls read for the reply.
func (c *Client) exchange(ctx context.Context, request []byte, read func() error) error {
	if err := ctx.Err(); err != nil {
		return c.explain(ctx, err)
	}

	release := c.interruptWhenDone(ctx)
	defer release()
	if _, err := c.conn.Write(request); err != nil {
		return c.explain(ctx, err)
	}

	err := read()
	if err == nil {
		return nil
	}
	if _, refused := errors.AsType[*RemoteError](err); refused {
		return err
	}
	return c.explain(ctx, err)
}

// interruptWhenDone makes reads and writes fail once ctx ends, until release is called.
func (c *Client) interruptWhenDone(ctx context.Context) (release func() bool) {
	// Clear any old deadline. This fails only on a closed connection, and the next read or write reports that.
	_ = c.conn.SetDeadline(time.Time{})
	return context.AfterFunc(ctx, func() {
		_ = c.conn.SetDeadline(time.Unix(1, 0)) // a deadline in the past
	})
}

// explain replaces an I/O error with its cause: the error of ctx if ctx has ended, or a ClosedError if the other side
// closed the connection. It returns other errors unchanged.
func (c *Client) explain(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return fmt.Errorf("no answer from %s: %w", c.conn.RemoteAddr(), context.Cause(ctx))
	}
	if closedByNode(err) {
		return &ClosedError{Node: c.identity.Node, Addr: c.conn.RemoteAddr().String()}
	}
	return err
}

// closedByNode reports whether an error means that the other side closed the connection. Which error occurs depends
// on how much the other side had read, and on whether this side reads or writes next.
func closedByNode(err error) bool {
	return err == io.EOF || err == io.ErrUnexpectedEOF ||
		errors.Is(err, syscall.EPIPE) || errors.Is(err, syscall.ECONNRESET)
}
