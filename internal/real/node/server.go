package node

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"gossip/internal/core/wire"
)

var errDisconnected = errors.New("the connection was closed")

// The sizes of the buffer for replies. On a persistent connection it takes the replies to about a hundred
// short messages, so that one write acknowledges them all.
const (
	replyBuffer           = 4 << 10
	persistentReplyBuffer = 16 << 10
)

// serve handles a connection: one request and its reply, or any number of them after /OPEN.
func (n *Node) serve(c *connection) {
	defer c.Close()
	out := bufio.NewWriterSize(newReplyWriter(c, n.cfg.RequestTimeout), replyBuffer)
	stop := context.AfterFunc(n.ctx, func() { c.finish(n.cfg.StopTimeout) })
	defer stop()
	defer n.conns.remove(c)
	in := wire.NewReader(c, n.cfg.lineLimit(), n.budget)
	defer in.Release()

	line, err := n.next(c, in, n.cfg.RequestTimeout)
	if err != nil && err != wire.ErrUnterminated {
		c.markRead()
		n.hangUp(c, in, out, err)
		return
	}
	verb, payload, bad := wire.Split(line)
	if bad == nil && (verb == wire.VerbNew || verb == wire.VerbPost) {
		n.hangUp(c, in, out, n.publishOneShot(c, verb, payload, out))
		return
	}
	c.markRead()
	if bad == nil && verb == wire.VerbOpen {
		if err == nil {
			n.keepOpen(c, in, out, payload, stop)
			return
		}
		bad = fmt.Errorf("%s must end with a newline", wire.VerbOpen)
	}
	if bad == nil {
		bad = n.handle(c, verb, payload, nil, out)
	}
	n.hangUp(c, in, out, bad)
}

// publishOneShot publishes the message of a connection that has only this request, and counts it as load.
func (n *Node) publishOneShot(c *connection, verb string, payload []byte, out *bufio.Writer) error {
	done := n.requests.add(len(payload))
	c.markRead()
	err := n.handle(c, verb, payload, nil, out)
	holders, diskErr := n.replicate(c.accepted)
	done() // before the reply, which a client can delay by not reading it
	n.replyAccepted(c, out, holders, diskErr)
	return err
}

// next returns the next line, which must be complete within the timeout.
func (n *Node) next(c *connection, in *wire.Reader, timeout time.Duration) ([]byte, error) {
	if !in.Ready() {
		c.silentSince.Store(time.Now().UnixNano())
		_ = c.SetReadDeadline(time.Now().Add(timeout))
		if n.ctx.Err() != nil || c.evicted.Load() { // they set a deadline, which may just have been overwritten
			_ = c.SetReadDeadline(time.Unix(1, 0))
		}
	}
	line, err := in.Line()
	c.silentSince.Store(0)
	switch {
	case err == nil || err == wire.ErrUnterminated:
		return line, err
	case err == io.EOF:
		return nil, errDisconnected
	case err == wire.ErrTooLong:
		return nil, fmt.Errorf("the line exceeds the limit of %d bytes", n.cfg.lineLimit())
	case err == wire.ErrBusy:
		return nil, err
	case n.ctx.Err() != nil:
		return nil, errStopping(n.cfg.ID)
	case c.evicted.Load():
		return nil, n.conns.tooMany()
	case errors.Is(err, os.ErrDeadlineExceeded):
		return nil, fmt.Errorf("timeout: no complete line within %s", timeout)
	}
	return nil, errDisconnected
}

// handle carries out one request. in is nil if the connection is for one request only.
func (n *Node) handle(c *connection, verb string, payload []byte, in *wire.Reader, out *bufio.Writer) error {
	i := slices.IndexFunc(verbs, func(h handler) bool { return h.verb == verb })
	if i < 0 {
		return unknownVerb(verb)
	}
	h := verbs[i]
	if h.parseText != nil {
		return n.publish(c, h.parseText, payload, out)
	}
	n.acknowledge(c, out) // replies keep the order of the requests
	if !h.waits {
		return h.run(n.ctx, n, payload, out)
	}
	_ = out.Flush()                // replies to earlier requests need not wait
	payload = bytes.Clone(payload) // the reader reads on, to notice if the client hangs up
	ctx, done := n.requestContext(c, in)
	defer done()
	return h.run(ctx, n, payload, out)
}

// keepOpen serves a connection that stays open: a client's, or a link.
func (n *Node) keepOpen(c *connection, in *wire.Reader, out *bufio.Writer, payload []byte, stop func() bool) {
	var open wire.OpenRequest
	if err := wire.ParseJSON(payload, &open); err != nil {
		n.hangUp(c, in, out, err)
		return
	}
	if open.Peer != 0 {
		err := n.accept(c.Conn, in, open, func() {
			n.conns.remove(c)
			stop()
		})
		if refused := (*refusedError)(nil); errors.As(err, &refused) {
			n.hangUp(c, in, out, refused.error)
		}
		return
	}
	n.serveClient(c, in)
}

// serveClient serves the persistent connection of a client.
func (n *Node) serveClient(c *connection, in *wire.Reader) {
	out := bufio.NewWriterSize(newReplyWriter(c, n.cfg.RequestTimeout), persistentReplyBuffer)
	_, _ = out.Write(wire.AppendJSON(nil, n.identity))
	for {
		_, failed := out.Write(nil)
		if failed == nil && !in.Ready() {
			n.acknowledge(c, out)
			failed = out.Flush()
		}
		if failed != nil {
			return // the client takes no more replies
		}
		line, err := n.next(c, in, n.cfg.IdleTimeout)
		if err == wire.ErrUnterminated {
			err = errors.New("the stream ended in the middle of a line")
		}
		if err != nil {
			n.hangUp(c, in, out, err)
			return
		}
		verb, payload, err := wire.Split(line)
		if err == nil && verb == wire.VerbWatch {
			n.acknowledge(c, out)
			if err = n.watch(c, in, out, payload); err == errDisconnected {
				return
			}
		} else if err == nil {
			err = n.handle(c, verb, payload, in, out)
		}
		if err != nil {
			n.acknowledge(c, out)
			replyError(out, err)
		}
	}
}

// hangUp ends a connection. It sends the error, if there is one, and then reads until the client closes its
// side: closing a connection with unread input would destroy the reply on its way.
func (n *Node) hangUp(c *connection, in *wire.Reader, out *bufio.Writer, err error) {
	if err == errDisconnected {
		return
	}
	n.acknowledge(c, out)
	if err != nil {
		replyError(out, err)
	}
	if out.Flush() != nil || c.evicted.Load() || n.ctx.Err() != nil {
		return
	}
	in.Release()
	c.silentSince.Store(time.Now().UnixNano()) // before the client can have the whole reply
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		_ = half.CloseWrite()
	}
	_ = c.SetReadDeadline(time.Now().Add(n.cfg.RequestTimeout))
	if n.ctx.Err() == nil && !c.evicted.Load() {
		_, _ = io.Copy(io.Discard, c.Conn)
	}
}
