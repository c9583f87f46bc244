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

	// A node that waits for a peer often gives up and replies shortly after its client has timed out. So examine waits
	// for a late reply before it closes the input. It waits for a third of the timeout, but at most for maxReplyWait.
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

	var hint string
	switch {
	case unfinished.start[0] != '{':
		hint = logHint
	case !beginsWithJSON(unfinished.start):
		hint = "the output stops inside a message; " + flushHint
	default:
		hint = `end each message with a newline ("\n"), and then flush standard output`
	}
	return in.errorf(hint, ": line %d of its output does not end with a newline:\n%s", in.lines+1,
		excerpt(unfinished.start, excerptLength))
}

// beginsWithJSON reports whether a text begins with a complete JSON value.
func beginsWithJSON(s string) bool {
	return json.NewDecoder(strings.NewReader(s)).Decode(new(json.RawMessage)) == nil
}

// noSetupReplyError describes a node that has not answered init or topology in time.
func (h *host) noSetupReplyError(in *instance, r *request) error {
	if in.process.UnreadInput() > 0 {
		return in.errorf("read messages from standard input, line by line; if the program needs longer to "+
			"start, build it beforehand or raise --init-timeout",
			" did not read its %s request within %v", r.call.name, h.cfg.InitTimeout)
	}

	hint := h.setupHint(r, in.node)
	if in.lines == 0 {
		isReply := func(line string) bool { return strings.Contains(line, `"`+r.call.name+`_ok"`) }
		if slices.ContainsFunc(in.process.LogTail(), isReply) {
			hint = "the reply is in the log; write messages to standard output"
		}
		hint += "\n" + flushHint
	}

	lastOutput := ""
	if in.lastLine != "" && r.call == h.setup.init {
		lastOutput = "; the last line of its output is:\n" + excerpt(in.lastLine, excerptLength)
	}
	return in.errorf(hint, " did not reply to %s with %s_ok within %v%s", r.call.name, r.call.name,
		h.cfg.InitTimeout, lastOutput)
}

// examine finds out whether a process has left a request unanswered because it does not end or does not flush its
// output. It closes the input of the process. Most programs then exit, which flushes their output. If the reply appears
// only then, examine returns an error that says so. The run must be finished.
func (h *host) examine(ctx context.Context, in *instance) error {
	r := in.unanswered
	var replies atomic.Int32   // the number of messages to clients from now on
	var hasReplied atomic.Bool // one of these messages answers r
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
	if err := in.explainUnfinished(h.timeoutOf(r)); err != nil {
		return err
	}
	if in.process.UnreadInput() > 0 {
		return nil // the process is busy or blocked
	}

	in.process.CloseInput()
	in.awaitEnd(ctx, examinationTime)

	// During the workload, an unflushed buffer would also hold the replies to the requests before r. So if only one
	// reply has appeared, the node may just have been slow.
	mayBeSlow := !r.isSetup() && replies.Load() == 1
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
