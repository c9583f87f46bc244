package problem

import (
	"context"
	"errors"
	"fmt"
	"os"
)

// Kind is the kind of an Error. It is an error itself, so that errors.Is(err, problem.NotRunning) works.
type Kind int

const (
	Failed       Kind = iota // any other failure
	NotRunning               // no network of this name is running
	Busy                     // a port, a lock or a name is taken
	NoSuchNode               // the network has no such node, or no such message
	TimedOut                 // a node did not reply in time, or a lock was not released
	Invalid                  // the command line or the request is wrong
	Missed                   // a goal was not met, such as a coverage
	Inconclusive             // the machine was frozen, or too loaded for a verdict
)

func (k Kind) Error() string {
	return [...]string{
		Failed:       "failed",
		NotRunning:   "network not running",
		Busy:         "busy",
		NoSuchNode:   "no such node",
		TimedOut:     "timed out",
		Invalid:      "invalid request",
		Missed:       "goal not met",
		Inconclusive: "inconclusive",
	}[k]
}

// ExitCode returns the exit code of a program that fails with this kind of error.
func (k Kind) ExitCode() int {
	return [...]int{
		Failed:       1,
		Invalid:      2,
		Missed:       3,
		TimedOut:     4,
		Inconclusive: 5,
		NotRunning:   10,
		Busy:         11,
		NoSuchNode:   12,
	}[k]
}

// Error says what went wrong and why, and what to do next.
type Error struct {
	Kind Kind
	Text string // what went wrong and why, in lower case and without a period
	Hint string // what to do next, one or more lines; may be empty
	Err  error  // the cause, or nil; the Error method appends it to Text
}

func (e *Error) Error() string {
	switch {
	case e.Err == nil:
		return e.Text
	case e.Text == "":
		return e.Err.Error()
	}
	return e.Text + ": " + e.Err.Error()
}

func (e *Error) Unwrap() error { return e.Err }

// Is makes errors.Is(err, Busy) work.
func (e *Error) Is(target error) bool {
	kind, ok := target.(Kind)
	return ok && kind == e.Kind
}

// WithHint sets the hint, and returns the error.
func (e *Error) WithHint(hint string) *Error {
	e.Hint = hint
	return e
}

// Usagef returns an error about a wrong request. Without a hint, users are pointed to the help of the
// command.
func Usagef(format string, args ...any) *Error {
	return &Error{Kind: Invalid, Text: fmt.Sprintf(format, args...)}
}

// AsUsage converts an error to the kind Invalid, and keeps its text and hint. It returns nil for nil.
func AsUsage(err error) error {
	if err == nil {
		return nil
	}
	return &Error{Kind: Invalid, Text: err.Error(), Hint: HintOf(err)}
}

// Wrap prefixes err with a description of what failed, and keeps the kind and the hint of err.
func Wrap(err error, format string, args ...any) *Error {
	return &Error{Kind: KindOf(err), Text: fmt.Sprintf(format, args...), Hint: HintOf(err), Err: err}
}

// WithHint adds a hint to an error, and keeps its kind and text.
func WithHint(err error, hint string) error {
	return &Error{Kind: KindOf(err), Hint: hint, Err: err}
}

// Flatten returns an Error that has the full text of err and no cause, so that JSON can carry it to another process.
// It returns nil for nil.
func Flatten(err error) *Error {
	if err == nil {
		return nil
	}
	return &Error{Kind: KindOf(err), Text: err.Error(), Hint: HintOf(err)}
}

// HintOf returns the hint of an error, or "".
func HintOf(err error) string {
	if e, ok := errors.AsType[*Error](err); ok && e.Hint != "" {
		return e.Hint
	}

	// Errors of other types may provide a hint through a method.
	type hinter interface {
		error
		Hint() string
	}
	if h, ok := errors.AsType[hinter](err); ok {
		return h.Hint()
	}
	return ""
}

// KindOf returns the kind of an error. An expired deadline is TimedOut. Contexts and sockets have different errors for
// that, and KindOf recognizes both.
func KindOf(err error) Kind {
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Kind
	}
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, os.ErrDeadlineExceeded) {
		return TimedOut
	}
	return Failed
}
