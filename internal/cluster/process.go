package cluster

import (
	"context"
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// errProcessEnded means that the recorded process does not run any more. Another process may have its id.
var errProcessEnded = errors.New("process is gone")

// Each operating system has its own version of these functions (process_linux.go, process_other.go):
//
//	bootID() string                        names this boot of the machine; "" where unknown
//	startTime(pid) (uint64, error)         when the process started, in ticks; 0 where unknown
//	alive(NodeState) bool                  the recorded process runs; a zombie does not
//	ended(NodeState) bool                  the process is gone; its exit status is collected
//	suspended(NodeState) bool              it is stopped by SIGSTOP and cannot answer
//	identify(NodeState, answered) error    nil if the process is provably the recorded one
//	inspect(NodeState) processState        alive, suspended and more, at once
//	nodeAttributes(endWithParent)          how a node is spawned
//	MemoryOf(pid) int64                    its share of the memory, in bytes

// A process is a handle on the process of a node. On Linux it never means another process that got the
// same id.
type process struct {
	node   NodeState
	handle *os.Process
}

// find returns a handle on the process of a node if this is provably the recorded one: by its start time
// or, where that is unknown, because the node has just identified itself over its port (answered). Never
// signal a process that others have started without such a handle.
func find(n NodeState, answered bool) (*process, error) {
	// The handle comes first: if the check succeeds afterwards, the handle means the right process.
	handle, err := os.FindProcess(n.PID)
	if err != nil {
		return nil, err
	}
	if err := identify(n, answered); err != nil {
		_ = handle.Release()
		return nil, err
	}
	return &process{node: n, handle: handle}, nil
}

// wait returns nil once the process has ended, or the error of the context.
func (p *process) wait(ctx context.Context) error {
	return pollUntil(ctx, func() bool {
		// Polling the handle is a cheap first test: hundreds of nodes may be ending at once.
		ready := 1
		_ = p.handle.WithHandle(func(handle uintptr) {
			ready, _ = unix.Poll([]unix.PollFd{{Fd: int32(handle), Events: unix.POLLIN}}, 0)
		})
		return ready != 0 && ended(p.node)
	})
}

func (p *process) signal(sig os.Signal) error {
	if ended(p.node) {
		return errProcessEnded
	}
	err := p.handle.Signal(sig)
	if errors.Is(err, os.ErrProcessDone) {
		return errProcessEnded
	}
	return err
}

func (p *process) close() { _ = p.handle.Release() }

// pollEvery is the time from one check of pollUntil to the next.
const pollEvery = 10 * time.Millisecond

// pollUntil returns nil once done returns true, or the error of the context.
func pollUntil(ctx context.Context, done func() bool) error {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		if done() {
			return nil
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-tick.C:
		}
	}
}

// reap collects the exit status of a process that has ended, if this process started it (a network in the
// foreground).
func reap(pid int) (status unix.WaitStatus, ended bool) {
	got, err := unix.Wait4(pid, &status, unix.WNOHANG, nil)
	return status, err == nil && got == pid
}

// uptime returns the time since the machine booted. Nobody can set it.
func uptime() time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &t) // every system has this clock
	return time.Duration(t.Nano())
}

// ProcessorTime returns the processor time of a process; 0 if it has ended, or the system does not tell.
// It reads the clock of the process, because /proc counts in steps of 10 ms, too large for a short run.
func ProcessorTime(pid int) time.Duration {
	const schedClock = 2 // CPUCLOCK_SCHED of Linux: user and system time, as the scheduler saw it
	var used unix.Timespec
	if unix.ClockGettime(int32(^pid<<3|schedClock), &used) != nil {
		return 0
	}
	return time.Duration(used.Nano())
}
