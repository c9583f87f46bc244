package exit

import (
	"context"
	"errors"
	"fmt"
	"io"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/topology"
)

// Report is an error as users see it.
type Report struct {
	Error      string
	Advice     problem.Advice
	Code       int
	Incomplete bool // see MarkIncomplete
}

// jsonReport is the JSON form of a Report, which must not change.
type jsonReport struct {
	Error      string `json:"error"`
	Hint       string `json:"hint"`
	Code       int    `json:"code"`
	Incomplete bool   `json:"incomplete,omitempty"`
}

// MarkIncomplete says that an error may be due to missing state: the node has not fetched the shared state from its
// peers, so it may lack keys or tags that other nodes have.
func MarkIncomplete(err error) error { return incompleteError{err} }

type incompleteError struct{ error }

func (e incompleteError) Unwrap() error { return e.error }

// MarkSettled says that an error is that of a command that has already finished its work. Ctrl-C does not change its
// exit code, because Ctrl-C is also how the user closes the web UI that shows the result.
func MarkSettled(err error) error { return settledError{err} }

// IsSettled reports whether an error comes from MarkSettled.
func IsSettled(err error) bool { return errors.As(err, new(settledError)) }

type settledError struct{ error }

func (e settledError) Unwrap() error { return e.error }

// ReportOf turns an error into a report. The kind of the error decides the exit code.
func ReportOf(err error) Report {
	if errors.Is(err, context.Canceled) {
		return Report{Error: "interrupted", Code: Interrupted}
	}

	kind := problem.KindOf(err)
	// KindOf sees only the outermost kind, but an error that wraps a mistake of the user is a usage error too.
	if errors.Is(err, problem.Invalid) || errors.As(err, new(*topology.ParamError)) {
		kind = problem.Invalid
	}
	return Report{
		Error:      err.Error(),
		Advice:     problem.AdviceOf(err),
		Code:       kind.ExitCode(),
		Incomplete: errors.As(err, new(incompleteError)),
	}
}

// PrintText prints the error and its hint, wrapped for a terminal of the given width. The commands are not wrapped.
func (r Report) PrintText(w io.Writer, target text.Target, width int) {
	text.WriteError(w, r.Error, r.Advice.Hint, width)
	for _, line := range target.Lines(r.Advice.Commands...) {
		fmt.Fprintln(w, "hint:", line)
	}
}

// PrintJSON prints the error as one JSON line.
func (r Report) PrintJSON(w io.Writer, target text.Target) {
	report := jsonReport{Error: r.Error, Hint: target.Hint(r.Advice), Code: r.Code, Incomplete: r.Incomplete}
	line, _ := text.JSONLine(report) // cannot fail: the report has only plain fields
	_, _ = w.Write(line)             // a failure could not be reported either
}
