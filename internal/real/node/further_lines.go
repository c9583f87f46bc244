package node

import (
	"bufio"
	"errors"
	"io"
	"net"
	"slices"
	"syscall"
	"time"

	"gossip/internal/core/wire"
)

// A one-shot connection carries one request. The node never executes the lines after it, because they may be the rest
// of a text that has line breaks.
var errFurtherLines = errors.New("the lines after the first were ignored, because a connection carries one request; " +
	"send " + wire.VerbOpen + " as the first line to make several, or use " + wire.VerbPost +
	" for a text with line breaks")

// endOneShot completes the reply to the request of a one-shot connection, and hangs up. err is the error of that
// request, if any. If further lines have arrived, the client gets an error for them too. If they arrive after the
// reply, the connection is reset.
func (n *Node) endOneShot(c *connection, in *wire.Reader, out *bufio.Writer, err error) {
	n.acknowledge(c, out)
	if err != nil {
		replyError(out, err)
	}
	if hasFurtherLines(c, in) {
		n.hangUp(c, in, out, errFurtherLines)
		return
	}

	isAwaitingClose := n.endReplies(c, in, out)
	if isAwaitingClose && hasText(c.Conn) {
		n.cfg.Log.Warn("ignored lines of a client", "remote_addr", c.RemoteAddr(), "err", errFurtherLines)
		resetOnClose(c)
	}
}

// resetOnClose makes Close reset a connection whose client still sends. An interactive nc ignores an orderly close, and
// would look connected.
//
// A reset discards what the client has not read. So the client first gets some time to read the reply, and there is no
// reset after a reply that is too long for its buffers.
func resetOnClose(c *connection) {
	const readingTime = 500 * time.Millisecond
	const maxReplyBytes = 32 << 10

	socket, isTCP := c.Conn.(interface{ SetLinger(seconds int) error })
	if !isTCP || c.replyBytes > maxReplyBytes {
		return
	}

	_ = c.SetReadDeadline(time.Now().Add(readingTime))
	if _, err := io.Copy(io.Discard, c.Conn); err != nil { // the client has not closed its side
		_ = socket.SetLinger(0)
	}
}

// hasFurtherLines reports whether text has arrived after the last line that was read. It does not wait.
func hasFurtherLines(c *connection, in *wire.Reader) bool {
	return slices.ContainsFunc(in.Buffered(), isText) || slices.ContainsFunc(peek(c.Conn), isText)
}

// peek returns the first bytes that wait in a socket, and leaves them there. It returns nothing for a connection that
// is not a plain socket, such as one with TLS.
func peek(conn net.Conn) []byte {
	socket, isSocket := conn.(syscall.Conn)
	if !isSocket {
		return nil
	}
	raw, err := socket.SyscallConn()
	if err != nil {
		return nil
	}

	buffer := make([]byte, 64)
	size := 0
	_ = raw.Control(func(fd uintptr) {
		size, _, _ = syscall.Recvfrom(int(fd), buffer, syscall.MSG_PEEK) // Go's sockets do not block
	})
	return buffer[:max(size, 0)]
}

// isText reports whether a byte is neither a blank nor a control character.
func isText(b byte) bool { return b > ' ' }

// hasText reads until it finds text or the input ends, and reports whether it found text.
func hasText(in io.Reader) bool {
	buffer := make([]byte, 512)
	for {
		size, err := in.Read(buffer)
		if slices.ContainsFunc(buffer[:size], isText) {
			return true
		}
		if err != nil {
			return false
		}
	}
}
