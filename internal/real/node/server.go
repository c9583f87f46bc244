package node

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"syscall"
	"time"

	"gossip/internal/core/wire"
)

var errDisconnected = errors.New("the connection was closed")

// These are the sizes of the buffer for replies. On a persistent connection, the buffer holds the replies to about a
// hundred short messages, so that one write acknowledges them all.
const (
	replyBuffer           = 4 << 10
	persistentReplyBuffer = 16 << 10
)

// stopLinger is how long a stopping node waits for a client that has published to close its connection. The client
// needs the last replies to know which messages to send again.
const stopLinger = 250 * time.Millisecond

// serve handles a connection: one request and its reply, or any number of them after /OPEN.
func (n *Node) serve(c *connection) {
	defer c.Close()
	out := bufio.NewWriterSize(newReplyWriter(c, n.cfg.RequestTimeout), replyBuffer)
	cancelFinish := context.AfterFunc(n.ctx, func() { c.finish(n.cfg.StopTimeout) })
	defer cancelFinish()
	defer n.conns.remove(c)
	in := wire.NewReader(c, n.cfg.lineLimit(), n.budget)
	defer in.Release()

	line, err := n.firstLine(c, in)
	isTerminated := err == nil
	var r request // stays empty after an error
	if isTerminated || err == wire.ErrUnterminated {
		r, err = n.parseRequest(line)
	}

	// A published message must be counted in Node.requests before c.unblockAdmit is called. publishOneShot does both.
	if r.verb == wire.VerbNew || r.verb == wire.VerbPost {
		err = n.publishOneShot(c, r, out)
		n.endOneShot(c, in, out, err)
		return
	}

	c.unblockAdmit()
	switch {
	case err != nil && isTerminated && !hasFurtherLines(c, in): // a person may have mistyped a request
		n.endOneShot(c, in, out, err)
	case err != nil:
		n.hangUp(c, in, out, err)
	case r.verb != wire.VerbOpen:
		err = n.handle(c, r, nil, out)
		n.endOneShot(c, in, out, err)
	case isTerminated:
		n.keepOpen(c, in, out, r, cancelFinish)
	default:
		n.hangUp(c, in, out, fmt.Errorf("%s must end with a newline", wire.VerbOpen))
	}
}

// publishOneShot publishes the message of a one-shot connection, which carries only this request. The request counts
// toward Node.requests until its reply is ready.
func (n *Node) publishOneShot(c *connection, r request, out *bufio.Writer) error {
	done := n.requests.add(len(r.payload))
	c.unblockAdmit()
	err := n.handle(c, r, nil, out)
	holders, diskErr := n.replicate(c.accepted)
	done() // before the reply, which a client can delay by not reading it
	n.replyAccepted(c, out, holders, diskErr)
	return err
}

// firstLine returns the first line of a connection. A client that begins to send within RequestTimeout must complete
// the line in that time. A client that has sent nothing by then gets the longer IdleTimeout, because a terminal sends
// nothing until its user has typed the whole line.
func (n *Node) firstLine(c *connection, in *wire.Reader) ([]byte, error) {
	n.expectInput(c, n.cfg.RequestTimeout)
	if errors.Is(in.Wait(), os.ErrDeadlineExceeded) {
		return n.nextLine(c, in, n.cfg.IdleTimeout)
	}
	return n.readLine(c, in, n.cfg.RequestTimeout)
}

// nextLine returns the next line, which must be complete within the timeout.
func (n *Node) nextLine(c *connection, in *wire.Reader, timeout time.Duration) ([]byte, error) {
	if !in.Ready() {
		n.expectInput(c, timeout)
	}
	return n.readLine(c, in, timeout)
}

// expectInput sets the deadline for reading. Until a line is read, the client counts as silent, so it can be evicted.
func (n *Node) expectInput(c *connection, timeout time.Duration) {
	c.silentSince.Store(time.Now().UnixNano())
	_ = c.SetReadDeadline(time.Now().Add(timeout))

	// c.finish and c.evict end a read by moving its deadline into the past. The call above may have undone that.
	if n.ctx.Err() != nil || c.evicted.Load() {
		_ = c.SetReadDeadline(longAgo)
	}
}

// readLine returns the next line, or an error to send to the client. The deadline must already be set by expectInput;
// timeout is used only in the error message.
func (n *Node) readLine(c *connection, in *wire.Reader, timeout time.Duration) ([]byte, error) {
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

// handle carries out one request. The reader in is nil on a one-shot connection.
func (n *Node) handle(c *connection, r request, in *wire.Reader, out *bufio.Writer) (err error) {
	defer func() { err = n.withExample(r.handler, err) }()
	if r.parseText != nil {
		return n.publish(c, r.parseText, r.payload, out)
	}

	n.acknowledge(c, out) // reply to the earlier published messages first, so that replies keep their order
	isPersistent := in != nil
	switch {
	case r.verb == wire.VerbHelp:
		return n.writeHelp(out, isPersistent)
	case r.verb == wire.VerbWatch && isPersistent:
		return n.watch(c, in, out, r.payload)
	case !r.waits:
		return r.run(n.ctx, n, r.payload, out)
	}

	// The request may block for a long time. Flush the replies to earlier requests, so that they do not wait too. Copy
	// the payload out of the reader's buffer, which requestContext reuses while it watches for a hang-up.
	_ = out.Flush()
	payload := bytes.Clone(r.payload)
	ctx, done := n.requestContext(c, in)
	defer done()
	return r.run(ctx, n, payload, out)
}

// keepOpen serves a connection that began with /OPEN: a client's persistent connection, or a link. cancelFinish
// unregisters the call of c.finish at shutdown, because a link does not need that call.
func (n *Node) keepOpen(c *connection, in *wire.Reader, out *bufio.Writer, r request, cancelFinish func() bool) {
	var open wire.OpenRequest
	if err := wire.ParseJSON(r.payload, &open); err != nil {
		n.hangUp(c, in, out, n.withExample(r.handler, invalid(err)))
		return
	}

	if isClient := open.Peer == 0; isClient {
		n.serveClient(c, in)
		return
	}

	err := n.accept(c.Conn, in, open, func() {
		n.conns.remove(c)
		cancelFinish()
	})
	if refused, isRefused := errors.AsType[*refusedError](err); isRefused {
		n.hangUp(c, in, out, refused.error)
	}
}

// serveClient serves the persistent connection of a client.
func (n *Node) serveClient(c *connection, in *wire.Reader) {
	out := bufio.NewWriterSize(newReplyWriter(c, n.cfg.RequestTimeout), persistentReplyBuffer)
	_, _ = out.Write(wire.AppendReply(nil, n.identity))
	for {
		_, writeErr := out.Write(nil)       // returns the error of an earlier write
		if writeErr == nil && !in.Ready() { // no further request has arrived, so send the replies before waiting
			n.acknowledge(c, out)
			writeErr = out.Flush()
		}
		if writeErr != nil {
			n.endWithoutReplies(c, in, out, writeErr)
			return
		}

		line, err := n.nextLine(c, in, n.cfg.IdleTimeout)
		if err == wire.ErrUnterminated {
			err = errors.New("the stream ended in the middle of a line")
		}
		if err != nil {
			n.hangUp(c, in, out, err)
			return
		}

		r, err := n.parseRequest(line)
		if err == nil {
			err = n.handle(c, r, in, out)
		}
		if err == errDisconnected { // the request was /WATCH, which ends with the connection
			return
		}
		if err != nil {
			n.acknowledge(c, out)
			replyError(out, err)
		}
	}
}

// endWithoutReplies ends a persistent connection on which a reply could not be written. If the client has hung up, the
// node still carries out the requests that have arrived. The client's kernel discards the requests that it has not sent
// yet, so the node logs a warning in any case.
func (n *Node) endWithoutReplies(c *connection, in *wire.Reader, out *bufio.Writer, writeErr error) {
	if !hasFurtherLines(c, in) {
		return
	}
	n.cfg.Log.Warn("a client does not read its replies, so its last requests may be lost",
		"remote_addr", c.RemoteAddr(), "err", writeErr)

	hasHungUp := errors.Is(writeErr, syscall.EPIPE) || errors.Is(writeErr, syscall.ECONNRESET)
	if !hasHungUp {
		return
	}

	defer n.acknowledge(c, out) // gives a peer the published messages, although the replies are discarded
	for {
		line, err := n.nextLine(c, in, n.cfg.RequestTimeout)
		if err != nil {
			return
		}
		if r, err := n.parseRequest(line); err == nil {
			_ = n.handle(c, r, in, out) // nobody reads the error
		}
	}
}

// hangUp ends a connection. It sends the error, if there is one, and then reads until the client closes its
// side, because closing a connection with unread input would discard the reply in transit.
func (n *Node) hangUp(c *connection, in *wire.Reader, out *bufio.Writer, err error) {
	if err == errDisconnected {
		return
	}

	n.acknowledge(c, out)
	if err != nil {
		replyError(out, err)
	}
	if isAwaitingClose := n.endReplies(c, in, out); isAwaitingClose {
		_, _ = io.Copy(io.Discard, c.Conn)
	}
}

// endReplies sends the buffered replies, and closes the sending side of the connection. It reports whether the caller
// should read on until the client closes its side; the deadline for that is set.
func (n *Node) endReplies(c *connection, in *wire.Reader, out *bufio.Writer) (isAwaitingClose bool) {
	if out.Flush() != nil || c.evicted.Load() {
		return false
	}

	in.Release()
	n.expectInput(c, n.cfg.RequestTimeout) // before CloseWrite lets the client see the end of the reply
	if n.ctx.Err() != nil && c.hasPublished {
		_ = c.SetReadDeadline(time.Now().Add(stopLinger))
	}
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		_ = half.CloseWrite()
	}
	return true
}
