package problem

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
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
	Err  error  // the cause, or nil; the Error method appends it to Text

	// What to do next; see Advice.
	Hint     string
	Commands []Command
	Missing  []string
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

// WithAdvice replaces the advice, and returns the error.
func (e *Error) WithAdvice(a Advice) *Error {
	e.Hint, e.Commands, e.Missing = a.Hint, a.Commands, a.Missing
	return e
}

// WithHint replaces the advice by a hint, and returns the error.
func (e *Error) WithHint(hint string) *Error { return e.WithAdvice(Advice{Hint: hint}) }

// WithCommand adds commands to the advice, and returns the error.
func (e *Error) WithCommand(commands ...Command) *Error {
	e.Commands = slices.Concat(e.Commands, commands)
	return e
}

// Offer calls WithCommand with the result of NewCommand.
func (e *Error) Offer(purpose string, words ...any) *Error {
	return e.WithCommand(NewCommand(purpose, words...))
}

// Lacking says which flags would correct the command line, and returns the error. The hint must name them too.
func (e *Error) Lacking(flags ...string) *Error {
	e.Missing = flags
	return e
}

// Newf returns an error with a formatted text.
func Newf(kind Kind, format string, args ...any) *Error {
	return &Error{Kind: kind, Text: fmt.Sprintf(format, args...)}
}

// Usagef returns an error about a wrong request. Without a hint, users are pointed to the help of the
// command.
func Usagef(format string, args ...any) *Error { return Newf(Invalid, format, args...) }

// AsUsage converts an error to the kind Invalid, and keeps its text and advice. It returns nil for nil.
func AsUsage(err error) error {
	if err == nil {
		return nil
	}
	return Usagef("%v", err).WithAdvice(AdviceOf(err))
}

// Wrap prefixes err with a description of what failed, and keeps the kind and the advice of err.
func Wrap(err error, format string, args ...any) *Error {
	wrapped := &Error{Kind: KindOf(err), Text: fmt.Sprintf(format, args...), Err: err}
	return wrapped.WithAdvice(AdviceOf(err))
}

// WithHint returns an error with the kind and the text of err, and with a hint in place of its advice.
func WithHint(err error, hint string) *Error {
	return &Error{Kind: KindOf(err), Hint: hint, Err: err}
}

// WithAdvice is like WithHint, for a whole advice.
func WithAdvice(err error, a Advice) *Error { return WithHint(err, "").WithAdvice(a) }

// Flatten returns an Error that has the full text of err and no cause, so that JSON can carry it to another process.
// It returns nil for nil.
func Flatten(err error) *Error {
	if err == nil {
		return nil
	}
	return Newf(KindOf(err), "%v", err).WithAdvice(AdviceOf(err))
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
