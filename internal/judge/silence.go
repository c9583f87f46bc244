package judge

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// This file finds out why a node does not answer.

const (
	flushHint = "flush standard output after each message: print(..., flush=True) in Python, " +
		"fflush(stdout) in C, or Flush on a buffered writer"

	// examinationTime is how long a process gets to exit after its input was closed.
	examinationTime = time.Second

	// maxReplyWait is how long examine waits for a late reply before it closes the input. A node that waits for a
	// peer often gives up and replies shortly after its client has timed out.
	maxReplyWait = 1500 * time.Millisecond
)

// explainUnfinished returns an error if the process has left a line without a newline for at least half of the
// timeout. Otherwise it returns nil.
func (in *instance) explainUnfinished(timeout time.Duration) error {
	in.mu.Lock()
	unfinished := in.unfinished
	in.mu.Unlock()
	if unfinished.start == "" || time.Since(unfinished.since) < timeout/2 {
		return nil
	}

	hint := `end each message with a newline ("\n"), and then flush standard output`
	switch {
	case unfinished.start[0] != '{':
		hint = logHint
	case json.NewDecoder(strings.NewReader(unfinished.start)).Decode(new(json.RawMessage)) != nil:
		hint = "the output stops inside a message; " + flushHint
	}
	return in.errorf(hint, ": line %d of its output does not end with a newline:\n%s", in.lines+1,
		excerpt(unfinished.start, excerptLength))
}

// noSetupReplyError describes a node that has not answered init or topology in time.
func (h *host) noSetupReplyError(in *instance, r *request) error {
	hint := h.setupHint(r, in.node)
	if in.lines == 0 {
		hint += "\n" + flushHint
	}

	written := ""
	isReply := func(line string) bool { return strings.Contains(line, `"`+r.call.name+`_ok"`) }
	switch {
	case in.process.UnreadInput() > 0:
		return in.errorf("read messages from standard input, line by line; if the program needs longer to "+
			"start, build it beforehand or raise --init-timeout",
			" did not read its %s request within %v", r.call.name, h.cfg.InitTimeout)
	case in.lines == 0 && slices.ContainsFunc(in.process.LogTail(), isReply):
		hint = "the reply is in the log; write messages to standard output\n" + flushHint
	case in.lastLine != "" && r.call == h.setup.init:
		written = "; the last line of its output is:\n" + excerpt(in.lastLine, excerptLength)
	}
	return in.errorf(hint, " did not reply to %s with %[1]s_ok within %v%s", r.call.name, h.cfg.InitTimeout,
		written)
}

// examine finds out whether a process has left a request unanswered because it does not flush its output. It closes
// the input of the process. Most programs then exit, which flushes their output. If the reply appears only then,
// examine returns an error that says so. The run must be finished.
func (h *host) examine(ctx context.Context, in *instance) error {
	if in.process.UnreadInput() > 0 {
		return nil // the process is busy or blocked
	}

	var replies atomic.Int32
	var hasReplied atomic.Bool
	r := in.unanswered
	in.mu.Lock()
	in.listener = func(m message) {
		if m.mistake == nil && m.dest.kind == clientAddress {
			replies.Add(1)
			if m.body.Get("in_reply_to").Int() == int64(r.id) {
				hasReplied.Store(true)
			}
		}
	}
	in.mu.Unlock()

	in.awaitEnd(ctx, min(h.timeoutOf(r)/3, maxReplyWait))
	if hasReplied.Load() {
		return nil // the reply was merely late
	}

	in.process.CloseInput()
	in.awaitEnd(ctx, examinationTime)

	// An unflushed buffer also holds the replies to all earlier requests, whereas a slow node owes only one reply.
	mayBeSlow := r.op != nil && replies.Load() == 1
	if !hasReplied.Load() || mayBeSlow {
		return nil
	}
	return in.errorf(flushHint+"\nhandle each line when it arrives, as with \"for line in sys.stdin\"",
		" does not flush its output, or reads all its input first: its reply to %s appeared only after its "+
			"input was closed", r.call.name)
}

// awaitEnd waits until the output of the process ends, but no longer than limit.
func (in *instance) awaitEnd(ctx context.Context, limit time.Duration) {
	select {
	case <-in.ended:
	case <-ctx.Done():
	case <-time.After(limit):
	}
}
