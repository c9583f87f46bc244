// Package blame turns a panic or an endless loop in a user's protocol into an error that names the protocol, the cause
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
	return &problem.Error{Text: fmt.Sprintf("protocol %s panicked: %v", protocolName, cause), Hint: PlaceOfPanic()}
}

// PlaceOfPanic returns the user's calls that have led to a panic, or else the whole stack trace. It must be called from
// the deferred function.
func PlaceOfPanic() string {
	stack := string(debug.Stack())
	_, belowPanic, _ := strings.Cut(stack, "\npanic(")
	return cmp.Or(usersCalls(belowPanic), stack)
}

// LogPanic is deferred by a real node. It logs a panic before any client sees its connection close, and lets it go on.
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

// Watchdog runs work that calls a protocol.
type Watchdog struct {
	ProtocolName string
	Limit        time.Duration // for one call of the protocol
	progress     atomic.Int64
}

// Progress tells the watchdog that a call of the protocol has returned.
func (w *Watchdog) Progress() { w.progress.Add(1) }

// Run returns the result of work, or an error if the protocol hangs. Go cannot stop a goroutine, so the work is then
// abandoned with its memory. The work has to end by itself when ctx ends, which only shortens the Limit.
func (w *Watchdog) Run(ctx context.Context, work func() error) error {
	const checks = 20 // counted instead of the time, because the process may be suspended
	headers, done := make(chan string, 1), make(chan error, 1)
	go func() {
		header, _, _ := strings.Cut(string(debug.Stack()), "[") // "goroutine 7 "
		headers <- header
		done <- work()
	}()
	header, ticker := <-headers, time.NewTicker(w.Limit/checks)
	defer ticker.Stop()
	for last, stalled := int64(0), 0; ; {
		select {
		case err := <-done:
			return err
		case <-ticker.C:
		}
		place := ""
		if now := w.progress.Load(); now != last {
			last = now
		} else {
			place = usersCalls(stackOf(header))
		}
		switch stalled++; {
		case place == "":
			stalled = 0
		case ctx.Err() != nil:
			return ctx.Err()
		case stalled == checks:
			return &problem.Error{Hint: place,
				Text: fmt.Sprintf("protocol %s hangs: a method has not returned for %v", w.ProtocolName, w.Limit)}
		}
	}
}

// stackOf returns the stack trace of the goroutine with a header.
func stackOf(header string) string {
	all := make([]byte, 1<<20)
	_, stack, _ := strings.Cut(string(all[:runtime.Stack(all, true)]), "\n"+header)
	stack, _, _ = strings.Cut(stack, "\n\n")
	return stack
}

// frame matches the function and the position of a call in a stack trace.
var frame = lazyre.New(`(?m)^(\S+)\(.*\)\n\t(.+:\d+)`)

// usersCalls lists the calls in a stack trace that lie outside this module, and that the core has led to.
func usersCalls(stack string) string {
	const maxCalls = 8
	var calls []string
	led := 0
	for _, match := range frame().FindAllStringSubmatch(stack, -1) {
		switch function, position := match[1], match[2]; {
		case strings.HasPrefix(function, "runtime."), function == "panic":
		case !strings.HasPrefix(function, "gossip/") || strings.Contains(position, "_test.go:"):
			calls = append(calls, "in "+function+" at "+position)
		case strings.HasPrefix(function, "gossip/internal/core/"), strings.Contains(function, "/plugin/declare."):
			led = len(calls)
		}
	}
	calls = slices.Compact(calls[:led])
	return strings.Join(calls[:min(len(calls), maxCalls)], "\n")
}
