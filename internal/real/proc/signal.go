package proc

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
)

const (
	// KillWait limits the wait after SIGKILL. Only a process that hangs inside the kernel needs longer than a
	// moment.
	KillWait = 5 * time.Second
	// termGrace is the default of EndOptions.Grace.
	termGrace = 3 * time.Second
)

const blockedHint = "inspect the process with ps; it may be blocked in the kernel, or held by a debugger"

// SignalAndWait sends a signal and waits for its effect: the process has ended after SIGKILL, is suspended after
// SIGSTOP, or runs after SIGCONT. Signal 0 only checks that signals can be sent. It returns nil
// if the process has already ended.
func (p Process) SignalAndWait(sig unix.Signal) error {
	h, err := p.Find(false)
	if err != nil {
		return p.signalError(err)
	}
	defer h.Close()
	if err := h.Signal(sig); err != nil {
		return p.signalError(err)
	}
	if sig == 0 {
		return nil // there is no effect to wait for
	}

	ctx, cancel := context.WithTimeout(context.Background(), KillWait)
	defer cancel()
	if err := wait.Until(ctx, func() bool { return p.hasReactedTo(sig) }); err == nil {
		return nil
	}
	return &problem.Error{
		Kind: problem.TimedOut,
		Text: fmt.Sprintf("node %d (process %d) did not react to %s within %v",
			p.Node, p.PID, unix.SignalName(sig), KillWait),
		Hint: blockedHint,
	}
}

// hasReactedTo reports whether a signal has taken effect, or the process has ended.
func (p Process) hasReactedTo(sig unix.Signal) bool {
	switch {
	case p.HasEnded():
		return true
	case sig == unix.SIGKILL:
		return false
	case sig == unix.SIGSTOP:
		return p.Inspect().Suspended
	default:
		return !p.Inspect().Suspended
	}
}

// EndOptions say how End asks a process to exit before sending signals. With the zero value, End does not ask.
type EndOptions struct {
	HasIdentifiedItself bool // see Find
	// Request, unless nil, asks the node to exit, and reports whether the node has accepted the request. It needs
	// a timeout of its own.
	Request func(ctx context.Context) (isAccepted bool)
	// Grace is how long the exit may take after an accepted request, or after SIGTERM.
	Grace time.Duration
}

// End ends the process and waits until it is gone. It first calls o.Request, then sends SIGTERM, and finally SIGKILL.
// It omits SIGTERM if the process has accepted the request or is suspended. It returns nil if the process has already
// ended.
func (p Process) End(ctx context.Context, o EndOptions) error {
	h, err := p.Find(o.HasIdentifiedItself)
	if errors.Is(err, ErrEnded) {
		return nil
	}
	if err != nil {
		return problem.Wrap(err, "stop node %d (process %d)", p.Node, p.PID)
	}
	defer h.Close()
	if ctx.Err() != nil { // send no signal, because the node may not have had the time to reply
		return problem.Wrap(context.Cause(ctx), "stop node %d", p.Node)
	}

	grace := cmp.Or(o.Grace, termGrace)
	isAccepted := o.Request != nil && o.Request(ctx)
	if isAccepted {
		exiting, cancel := context.WithTimeout(ctx, grace)
		defer cancel()
		if h.Wait(exiting) == nil {
			return nil
		}
	}

	if !isAccepted && !p.Inspect().Suspended {
		hasEnded, err := h.endBy(ctx, unix.SIGTERM, grace)
		if err != nil {
			return err
		}
		if hasEnded {
			return nil
		}
	}

	if ctx.Err() == nil {
		hasEnded, err := h.endBy(ctx, unix.SIGKILL, KillWait)
		if err != nil {
			return err
		}
		if hasEnded {
			return nil
		}
	}

	return &problem.Error{
		Kind: problem.TimedOut,
		Text: fmt.Sprintf("node %d (process %d) did not exit", p.Node, p.PID),
		Hint: blockedHint,
	}
}

// endBy sends the process a signal and reports whether it has ended within the grace period. It fails only if
// the signal cannot be sent.
func (h *Handle) endBy(ctx context.Context, sig unix.Signal, grace time.Duration) (hasEnded bool, _ error) {
	waiting, cancel := context.WithTimeout(ctx, grace)
	defer cancel()
	err := h.Signal(sig)
	if errors.Is(err, ErrEnded) {
		return true, nil
	}
	if err != nil {
		return false, h.signalError(err)
	}
	return h.Wait(waiting) == nil, nil
}

// KillAll sends SIGKILL to all processes, and then waits until they have ended.
func KillAll(handles []*Handle) error {
	var failed error
	for _, h := range handles {
		err := h.Signal(unix.SIGKILL)
		failed = cmp.Or(failed, h.signalError(err))
	}
	if failed != nil {
		return failed
	}

	ctx, cancel := context.WithTimeout(context.Background(), KillWait)
	defer cancel()
	for _, h := range handles {
		if err := h.Wait(ctx); err != nil {
			return problem.Wrap(err, "wait for node %d (process %d) to exit", h.Node, h.PID)
		}
	}
	return nil
}

// signalError explains why a signal could not be sent. It returns nil if err is nil, or if the process has ended.
func (p Process) signalError(err error) error {
	if err == nil || errors.Is(err, ErrEnded) {
		return nil
	}
	e := problem.Wrap(err, "send a signal to node %d (process %d)", p.Node, p.PID)
	if errors.Is(err, unix.EPERM) {
		e.Hint = "run the command as the user who started the node"
	}
	return e
}
