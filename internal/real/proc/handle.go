package proc

import (
	"context"
	"errors"
	"os"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
)

// A Handle sends signals to one process. On Linux it never refers to another process that got the same ID. The owner
// of a Handle must close it.
type Handle struct {
	Process
	system *os.Process
}

// Find returns a handle on the process. Process IDs are reused, so Find needs proof that p.PID still belongs to p. The
// proof is the start time. If the start time is unknown, hasIdentifiedItself serves as the proof: it says that the node
// has just reported this process ID over its port. If the process has ended, the error is ErrEnded.
func (p Process) Find(hasIdentifiedItself bool) (*Handle, error) {
	// Get the handle before the check. If the check then succeeds, the handle refers to the right process.
	system, err := os.FindProcess(p.PID)
	if err != nil {
		return nil, err
	}

	_, err = p.read()
	if err == nil || (err == errNoStartTime && hasIdentifiedItself) {
		return &Handle{Process: p, system: system}, nil
	}

	_ = system.Release()
	if err == errNoStartTime && !p.Inspect().Alive {
		return nil, ErrEnded
	}
	return nil, err
}

// Adopt returns a handle on a child that was just started for a node. It kills a child that it cannot
// identify.
func Adopt(child *os.Process, node int, addr string) (*Handle, error) {
	start, err := StartTime(child.Pid)
	if err != nil {
		killErr := child.Kill()
		if killErr == nil {
			_, _ = child.Wait()
		}
		return nil, errors.Join(problem.Wrap(err, "identify the process of node %d", node), killErr)
	}

	process := Process{Node: node, PID: child.Pid, StartTime: start, Addr: addr}
	return &Handle{Process: process, system: child}, nil
}

// Wait returns nil once the process has ended. If ctx ends first, Wait returns the context's cause.
func (h *Handle) Wait(ctx context.Context) error {
	return wait.Until(ctx, func() bool {
		// Polling the pidfd is a cheap first test, which matters because hundreds of nodes may be ending at once.
		// On a system without pidfds, WithHandle does not call the function.
		mayHaveEnded := true
		_ = h.system.WithHandle(func(pidfd uintptr) {
			ready, _ := unix.Poll([]unix.PollFd{{Fd: int32(pidfd), Events: unix.POLLIN}}, 0)
			mayHaveEnded = ready != 0
		})
		return mayHaveEnded && h.HasEnded()
	})
}

// Signal sends a signal. If the process has ended, the error is ErrEnded.
func (h *Handle) Signal(sig os.Signal) error {
	if h.HasEnded() {
		return ErrEnded
	}
	err := h.system.Signal(sig)
	if errors.Is(err, os.ErrProcessDone) {
		return ErrEnded
	}
	return err
}

// Close releases the handle. The process keeps running.
func (h *Handle) Close() { _ = h.system.Release() }
