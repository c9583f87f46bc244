package node

import (
	"bufio"
	"errors"
	"io"
	"slices"
	"time"

	"gossip/internal/core/wire"
)

// A one-shot connection carries one request. The node never executes the lines after it, because they may be the rest
// of a text that has line breaks.
var errFurtherLines = errors.New("the lines after the first were ignored, because a connection carries one request; " +
	"send " + wire.VerbOpen + " as the first line to make several, or use " + wire.VerbPost +
	" for a text with line breaks")

// furtherLinesWait is how long the node waits for further lines after its reply. nc may send them separately, and TCP
// may hold them back until the reply arrives. The wait is short, because some clients read until the connection ends.
const furtherLinesWait = time.Millisecond

// endOneShot completes the reply to the request of a one-shot connection, and hangs up. err is the error of that
// request, if any. If the client has sent further lines, it gets an error for them too.
func (n *Node) endOneShot(c *connection, in *wire.Reader, out *bufio.Writer, err error) {
	n.acknowledge(c, out)
	if err != nil {
		replyError(out, err)
	}
	if out.Flush() != nil {
		return
	}

	n.expectInput(c, furtherLinesWait)
	if hasText(in.Rest()) {
		n.hangUp(c, in, out, errFurtherLines)
		return
	}

	if hasLateText := n.hangUp(c, in, out, nil); hasLateText {
		n.cfg.Log.Warn("ignored lines of a client", "remote_addr", c.RemoteAddr(), "err", errFurtherLines)
	}
}

// hasText reads until it finds a byte other than a blank or a control character, and reports whether it found one.
func hasText(in io.Reader) bool {
	isText := func(b byte) bool { return b > ' ' }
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
