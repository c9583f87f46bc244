package cluster

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

var (
	// errProcessEnded means that the recorded process does not run any more. Another process may have its id.
	errProcessEnded = errors.New("process is gone")
	errNoStartTime  = errors.New("the state file has no start time by which to identify the process; " +
		"stop the network and start it again")
)

// Each operating system has its own version of these functions (process_linux.go, process_darwin.go,
// process_other.go). The build tag "portable" selects the last on Linux, so that it can be tested.
//
//	bootID() string                        names this boot of the machine; "" where unknown
//	readProcess(pid) (processInfo, error)  errProcessEnded if no process has the id

// processInfo is what the system tells about a process.
type processInfo struct {
	start     uint64 // in a unit of the system; differs between processes that get the same id
	suspended bool   // by SIGSTOP
	zombie    bool   // it has ended, but its parent has not read its exit status yet
	command   string // its command line, on systems where setting the clock changes start; else ""
	cpuTicks  uint64 // grows while the process uses a processor; 0 where unknown
}

func startTime(pid int) (uint64, error) {
	p, err := readProcess(pid)
	return p.start, err
}

// readRecorded reads the recorded process of a node. If that has ended, the error is errProcessEnded, and its
// exit status is collected; after any other error it may still run.
func readRecorded(n NodeState) (processInfo, error) {
	p, err := readProcess(n.PID)
	switch isRecorded := n.StartTime != 0 || startTimesAlwaysRecorded; {
	case err != nil:
		return p, err
	case isRecorded && p.start != n.StartTime && !strings.Contains(p.command, " --listen "+n.Addr+" "):
		return processInfo{}, errProcessEnded // another process has the id now
	case p.zombie:
		reap(n.PID)
		return p, errProcessEnded
	case !isRecorded:
		return p, errNoStartTime
	}
	return p, nil
}

// inspect says how the recorded process is. One that cannot be identified is alive if its port is open.
func inspect(n NodeState) processState {
	p, err := readRecorded(n)
	if err != nil {
		return processState{Alive: err != errProcessEnded && !refusesConnections(n.Addr)}
	}
	return processState{Alive: true, Suspended: p.suspended, CPUTicks: p.cpuTicks}
}

func refusesConnections(addr string) bool {
	conn, err := net.DialTimeout("tcp", addr, time.Second)
	if err == nil {
		conn.Close()
	}
	return errors.Is(err, unix.ECONNREFUSED)
}

func alive(n NodeState) bool { return inspect(n).Alive }

func suspended(n NodeState) bool { return inspect(n).Suspended }

func ended(n NodeState) bool {
	_, err := readRecorded(n)
	return err == errProcessEnded
}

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
	if _, err := readRecorded(n); err != nil && (err != errNoStartTime || !answered) {
		_ = handle.Release()
		if err == errNoStartTime && !alive(n) {
			err = errProcessEnded
		}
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
