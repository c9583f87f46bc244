package judge

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/judge/history"
)

// mistake is what is wrong with a line of a program.
type mistake struct {
	what string // continues "line 3 of its output ..."
	hint string
}

// maxNamedFields is how many unexpected fields of an object are looked at.
const maxNamedFields = 20

// missingField describes an object without a field. The others are those of its fields that are not expected.
func missingField(object, field string, others []string, form string) *mistake {
	m := &mistake{fmt.Sprintf("has no field %q in %s", field, object), form}
	for _, other := range others {
		plain := strings.NewReplacer("_", "", "-", "").Replace
		if len(other) < 40 && len(text.Nearest(plain(other), []string{plain(field)})) > 0 {
			m.hint = fmt.Sprintf("rename %s to %q; %s", quote(other), field, form)
		}
	}
	return m
}

// excerpt returns the beginning of a program's text, safe to print. It shares no memory with the text.
func excerpt(s string, length int) string {
	return strings.Clone(text.Printable(text.Excerpt(s[:min(len(s), 4*length+4)], length)))
}

func quote(s string) string { return strconv.Quote(text.Excerpt(s, 40)) }

// nodeError is an error of one process. addLogTail adds the end of its log.
type nodeError struct {
	in *instance
	error
}

func (e nodeError) Unwrap() error { return e.error }

// errorf returns an error whose text begins with the name of the node.
func (in *instance) errorf(hint, format string, args ...any) error {
	return nodeError{in, &problem.Error{Hint: hint,
		Text: "node " + in.node.name + fmt.Sprintf(format, args...)}}
}

// lineError returns the error for the line that the process wrote last.
func (in *instance) lineError(m *message, wrong *mistake) error {
	return in.errorf(wrong.hint, ": line %d of its output %s:\n%s", in.lines, wrong.what,
		excerpt(m.line, excerptLength))
}

// endedError describes a process whose output ended at a time.
func (h *host) endedError(in *instance, how string, at time.Duration) error {
	when := "during its setup"
	hint := "a node must keep reading its standard input and writing its standard output until the judge ends it"
	if !strings.HasSuffix(how, "code 0") && len(in.process.LogTail()) > 0 {
		hint = "fix the error in its log; --logs DIR keeps the whole log of every node"
	}
	switch r := in.node.client.waiting; {
	case r != nil && r.call == h.setup.topology:
		when, hint = "before it answered topology", hint+"\n"+otherWorkloadHint
	case !in.isInitialized:
		when = "before it answered init"
	case h.zero > 0:
		when = "at " + history.Time(max(at-h.zero, 0))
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
	for i, line := range e.in.process.LogTail() {
		if i == 0 {
			lines = append(lines, "its log (standard error) ends with:")
		}
		lines = append(lines, "  "+excerpt(strings.ReplaceAll(line, "\t", "    "), excerptLength))
	}
	return &problem.Error{Text: strings.Join(lines, "\n"), Hint: problem.HintOf(err)}
}

// backlogError says who floods the network, or does not read.
func (h *host) backlogError() error {
	sender := slices.MaxFunc(h.nodes, func(a, b *node) int { return a.sent - b.sent })
	limit := text.FormatSize(maxBacklog)
	for _, n := range h.nodes {
		if in := n.instance; in != nil && in.backlog.Load() > maxBacklog/2 {
			return in.errorf("keep reading standard input, and send less: forward only values that are new, and "+
				"wait between retries", " does not read its messages as fast as they arrive: most of a backlog "+
				"of %s waits for it; %s has sent the most, %s", limit, sender.name,
				text.Count(sender.sent, "message"))
		}
	}
	return &problem.Error{Hint: "forward only values that are new to the node, and wait between retries",
		Text: "the nodes flood the network: " + limit + " of messages are undelivered; " +
			sender.name + " has sent the most, " + text.Count(sender.sent, "message")}
}
