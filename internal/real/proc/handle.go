package proc

import (
	"context"
	"errors"
	"os"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
)

// A Handle allows signals to one process. On Linux it never refers to another process that got the same ID.
// Its owner closes it.
type Handle struct {
	Process
	system *os.Process
}

// Find returns a handle on the process if the one that has its ID is provably the same: by its start time or,
// where that is unknown, because the node has just reported this ID over its port (hasIdentifiedItself). If
// the process has ended, the error is ErrEnded.
func (p Process) Find(hasIdentifiedItself bool) (*Handle, error) {
	// The handle comes first: if the check succeeds afterwards, the handle refers to the right process.
	system, err := os.FindProcess(p.PID)
	if err != nil {
		return nil, err
	}
	if _, err := p.read(); err != nil && (err != errNoStartTime || !hasIdentifiedItself) {
		_ = system.Release()
		if err == errNoStartTime && !p.Inspect().Alive {
			err = ErrEnded
		}
		return nil, err
	}
	return &Handle{Process: p, system: system}, nil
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
	return &Handle{Process: Process{Node: node, PID: child.Pid, StartTime: start, Addr: addr}, system: child}, nil
}

// Wait returns nil once the process has ended, or the cause of the end of ctx.
func (h *Handle) Wait(ctx context.Context) error {
	return wait.Until(ctx, func() bool {
		// Polling the handle is a cheap first test: hundreds of nodes may be ending at once.
		ready := 1
		_ = h.system.WithHandle(func(handle uintptr) {
			ready, _ = unix.Poll([]unix.PollFd{{Fd: int32(handle), Events: unix.POLLIN}}, 0)
		})
		return ready != 0 && h.HasEnded()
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

// Close releases the handle. The process runs on.
func (h *Handle) Close() { _ = h.system.Release() }
