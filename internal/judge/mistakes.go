package judge

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/explain"
	"gossip/internal/judge/history"
)

// mistake is what is wrong with a line of a program.
type mistake struct {
	what string // the end of a sentence that begins with "line 3 of its output"
	hint string
}

// maxNamedFields is how many unexpected fields of an object are looked at.
const maxNamedFields = 20

// missingField describes an object that lacks a field. The argument others lists the unexpected fields of the
// object, and form is a hint that shows the correct form. If an unexpected field looks like a misspelling of the
// missing one, the hint also suggests renaming it.
func missingField(object, field string, others []string, form string) *mistake {
	m := &mistake{fmt.Sprintf("has no field %q in %s", field, object), form}
	withoutSeparators := strings.NewReplacer("_", "", "-", "").Replace
	wanted := []string{withoutSeparators(field)}
	for _, other := range others {
		isSimilar := len(other) < shortExcerptLength && len(text.Nearest(withoutSeparators(other), wanted)) > 0
		if isSimilar {
			m.hint = fmt.Sprintf("rename %s to %q; %s", quote(other), field, form)
		}
	}
	return m
}

// nodeError is an error about one process. addLogTail appends the end of that process's log to it.
type nodeError struct {
	in *instance
	error
}

func (e nodeError) Unwrap() error { return e.error }

// errorf returns an error whose text begins with the name of the node.
func (in *instance) errorf(hint, format string, args ...any) error {
	return nodeError{in, &problem.Error{
		Text: "node " + in.node.name + fmt.Sprintf(format, args...),
		Hint: hint,
	}}
}

// lineError returns the error for the line that the process wrote last.
func (in *instance) lineError(m *message, wrong *mistake) error {
	return in.errorf(wrong.hint, ": line %d of its output %s:\n%s", in.lines, wrong.what,
		excerpt(m.line, excerptLength))
}

// endedError describes a process whose output has ended. The argument how says what the process did, such as
// "closed its standard output", and at is the time since host.began.
func (h *host) endedError(in *instance, how string, at time.Duration) error {
	hint := "a node must keep reading its standard input and writing its standard output until the judge ends it"
	hasExitedCleanly := strings.HasSuffix(how, "code 0") // see program.Process.Wait
	if !hasExitedCleanly && len(in.process.LogTail()) > 0 {
		hint = "fix the error in its log; --logs DIR keeps the whole log of every node"
	}

	when := "during its setup"
	pending := in.node.client.waiting
	switch {
	case pending != nil && pending.call == h.setup.topology:
		when = "before it answered topology"
		hint += "\n" + otherWorkloadHint
	case !in.isInitialized:
		when = "before it answered init"
	case h.hasWorkloadBegun():
		when = "at " + history.Time(max(at-h.workloadAt, 0))
	}
	return in.errorf(hint, " %s %s", how, when)
}

// addLogTail adds the end of a process's log to an error about it. The process must have ended.
func addLogTail(err error) error {
	e, ok := errors.AsType[nodeError](err)
	if !ok {
		return err
	}

	lines := []string{err.Error()}
	tail := e.in.process.LogTail()
	if len(tail) > 0 {
		lines = append(lines, "its log (standard error) ends with:")
	}
	for _, line := range tail {
		line = strings.ReplaceAll(line, "\t", "    ")
		lines = append(lines, "  "+excerpt(line, excerptLength))
	}
	return &problem.Error{Text: strings.Join(lines, "\n"), Hint: problem.HintOf(err)}
}

// backlogError describes a full backlog, and the messages that fill it. If most of the backlog waits for a single node,
// the error also says that this node reads its input too slowly.
func (h *host) backlogError() error {
	sender := slices.MaxFunc(h.nodes, func(a, b *node) int { return a.sent - b.sent })
	limit := text.FormatSize(maxBacklog)
	mostSent := sender.name + " has sent the most, " + text.Count(sender.sent, "message")

	advice := "forward only values that are new to the node, and wait between retries"
	storm := explain.ErrorStorm(&h.history)
	if storm == "" {
		storm = explain.Storm(&h.history)
	} else {
		advice = "ignore a message of the type error, unless it answers a request of the node"
	}

	for _, n := range h.nodes {
		if in := n.instance; in != nil && in.backlog.Load() > maxBacklog/2 {
			return in.errorf("keep reading standard input, and send less: "+advice,
				" does not read its messages as fast as they arrive: most of a backlog of %s waits for it; %s\n%s",
				limit, mostSent, storm)
		}
	}

	return &problem.Error{
		Text: "the nodes flood the network: " + limit + " of messages are undelivered; " + mostSent + "\n" + storm,
		Hint: advice,
	}
}
