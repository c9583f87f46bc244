// Package blame turns a panic or an endless loop in a user's code into an error that names the culprit, the cause
// and the place.
package blame

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"gossip/internal/base/lazyre"
	"gossip/internal/base/problem"
)

// Panic returns the error for the result of recover. It must be called from the deferred function.
func Panic(protocolName string, cause any) *problem.Error {
	if mistake, isBlamed := cause.(Mistake); isBlamed {
		return mistake.Err
	}
	return &problem.Error{Text: fmt.Sprintf("protocol %s panicked: %v", protocolName, cause), Hint: PlaceOfPanic()}
}

// PlaceOfPanic returns the calls in the user's code that have led to a panic, or the whole stack trace if there are
// none. It must be called from the deferred function.
func PlaceOfPanic() string {
	stack := string(debug.Stack())
	_, belowPanic, _ := strings.Cut(stack, "\npanic(") // skips the deferred calls, which come first in the trace
	return cmp.Or(usersCalls(belowPanic), stack)
}

// LogPanic logs a panic, and then panics again. A real node defers it, so that the panic is in the log before any
// client sees its connection close.
func LogPanic(log *slog.Logger, protocolName string) {
	if cause := recover(); cause != nil {
		err := Panic(protocolName, cause)
		log.Error("panic", "err", err.Text, "place", err.Hint)
		panic(cause)
	}
}

var loggedPanic = lazyre.New(`(?m)^time=\S+ level=ERROR msg=panic err=(".*") place=(".*")$`)

// PanicInLog returns the first error that LogPanic has written to a log in slog's text format, or nil.
func PanicInLog(log []byte) error {
	match := loggedPanic().FindSubmatch(log)
	if match == nil {
		return nil
	}
	text, _ := strconv.Unquote(string(match[1]))
	place, _ := strconv.Unquote(string(match[2]))
	return &problem.Error{Text: text, Hint: place}
}

// Watchdog runs work that calls a user's code, and detects when that code hangs.
type Watchdog struct {
	Subject    string        // what is blamed for a hang, such as "protocol mine" or "observer spy"
	Membership string        // the name of the membership that is blamed instead for a hang in CallMembership
	Limit      time.Duration // how long one call of the user's code may take
	progress   atomic.Int64  // the number of calls that have returned
}

// Progress tells the watchdog that a call of the user's code has returned.
func (w *Watchdog) Progress() { w.progress.Add(1) }

// Run returns the result of work, or an error if it hangs. Go cannot stop a goroutine, so hanging work is
// abandoned, and its memory is never freed.
//
// When ctx ends, work must return, and Run waits for it. But if Run then finds the work stalled, it returns the
// error of ctx at once, instead of waiting for the whole Limit.
func (w *Watchdog) Run(ctx context.Context, work func() error) error {
	// The goroutine of the work reports the header of its stack trace, by which stackOf finds it later.
	headers := make(chan string, 1)
	done := make(chan error, 1)
	go func() {
		header, _, _ := strings.Cut(string(debug.Stack()), "[") // "goroutine 7 "
		headers <- header
		done <- work()
	}()
	header := <-headers

	// Run counts checks instead of measuring the time, so that a suspension of the process does not look like a hang.
	const checksPerLimit = 20
	ticker := time.NewTicker(w.Limit / checksPerLimit)
	defer ticker.Stop()

	var lastProgress int64
	stalledChecks := 0
	for {
		select {
		case err := <-done:
			return err
		case <-ticker.C:
		}

		if progress := w.progress.Load(); progress != lastProgress {
			lastProgress = progress
			stalledChecks = 0
			continue
		}
		stack := stackOf(header)
		if usersCalls(stack) == "" { // the work is not in the user's code
			stalledChecks = 0
			continue
		}

		if ctx.Err() != nil {
			return ctx.Err()
		}
		stalledChecks++
		if stalledChecks == checksPerLimit {
			return w.hangError(stack)
		}
	}
}

// hangError returns the error for work that hangs with the given stack trace.
func (w *Watchdog) hangError(stack string) error {
	culprit := w.Subject
	if isInMembership(stack) {
		culprit = "membership " + w.Membership
	}
	text := fmt.Sprintf("%s hangs: a method has not returned for %v", culprit, w.Limit)
	return &problem.Error{Text: text, Hint: usersCalls(stack)}
}

// stackOf returns the stack trace of the goroutine whose trace begins with header.
func stackOf(header string) string {
	all := make([]byte, 1<<20)
	size := runtime.Stack(all, true)
	_, stack, _ := strings.Cut(string(all[:size]), "\n"+header)
	stack, _, _ = strings.Cut(stack, "\n\n")
	return stack
}

// frame matches the function and the position of a call in a stack trace.
var frame = lazyre.New(`(?m)^(\S+)\(.*\)\n\t(.+:\d+)`)

// usersCalls lists the calls of the user's code in a stack trace, innermost first. The user's code is the code outside
// this module, and the code in tests. A call counts only if the core has made it, directly or indirectly. That leaves
// out the user's main function, for example.
func usersCalls(stack string) string {
	// The trace lists callees before their callers. So the calls that the core has made are those listed before the
	// outermost call of the core: calls[:calledByCore].
	var calls []string
	calledByCore := 0
	for _, match := range frame().FindAllStringSubmatch(stack, -1) {
		function, position := match[1], match[2]
		isRuntime := strings.HasPrefix(function, "runtime.") || function == "panic"
		isUsers := !strings.HasPrefix(function, "gossip/") || strings.Contains(position, "_test.go:")
		isCore := strings.HasPrefix(function, "gossip/internal/core/") || strings.Contains(function, "/plugin/declare.")

		switch {
		case isRuntime:
			continue
		case isUsers:
			calls = append(calls, "in "+function+" at "+position)
		case isCore:
			calledByCore = len(calls)
		}
	}

	const maxCalls = 8
	calls = slices.Compact(calls[:calledByCore]) // a recursion repeats the same call
	return strings.Join(calls[:min(len(calls), maxCalls)], "\n")
}
