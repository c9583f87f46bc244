package proc

import (
	"errors"
	"net"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

var (
	// ErrEnded means that the process does not run any more. Another process may have its ID.
	ErrEnded       = errors.New("process is gone")
	errNoStartTime = errors.New("the state file has no start time by which to identify the process; " +
		"stop the network and start it again")
)

// A Process identifies the process of a node on this machine. It may have ended.
type Process struct {
	Node      int // the ID of the node, for error messages
	PID       int
	StartTime uint64 // see the function StartTime; 0 where unknown
	Addr      string // the node's address, which identifies the process if the start time cannot
}

// Status describes a process at one moment. Slices (package cluster/slice) send it as JSON, so do not rename its
// fields.
type Status struct {
	Alive     bool
	Suspended bool
	CPUTicks  uint64 // grows while the process uses a processor; 0 where unknown
}

// Inspect returns the status of the process. A process that cannot be identified counts as alive if its port is open.
func (p Process) Inspect() Status {
	info, err := p.read()
	if err == ErrEnded {
		return Status{}
	}
	if err != nil {
		return Status{Alive: !refusesConnections(p.Addr)}
	}
	return Status{Alive: true, Suspended: info.suspended, CPUTicks: info.cpuTicks}
}

// HasEnded reports whether the system says that the process has ended.
func (p Process) HasEnded() bool {
	_, err := p.read()
	return err == ErrEnded
}

// Each operating system has its own version of these functions:
//
//	BootID() string                        identifies this boot of the machine; "" where unknown
//	readProcess(pid) (processInfo, error)  returns ErrEnded if no process has the ID

// processInfo is what the system reports about a process.
type processInfo struct {
	start     uint64 // the start time in a system-specific unit; it differs between processes that get the same ID
	suspended bool   // the process is stopped by SIGSTOP
	zombie    bool   // the process has ended, but its parent has not read its exit status yet
	command   string // the command line, on systems where setting the clock changes start; otherwise ""
	cpuTicks  uint64 // grows while the process uses a processor; 0 where unknown
}

// read asks the system about the process. If the process has ended, read collects its exit status and returns
// ErrEnded. After any other error, the process may still be running.
func (p Process) read() (processInfo, error) {
	info, err := readProcess(p.PID)
	if err != nil {
		return info, err
	}

	hasStartTime := p.StartTime != 0 || startTimesAlwaysRecorded
	startDiffers := hasStartTime && info.start != p.StartTime
	// On some systems, setting the clock changes the start time. There the command line still identifies the node.
	hasNodeCommand := strings.Contains(info.command, " --listen "+p.Addr+" ")
	switch {
	case startDiffers && !hasNodeCommand:
		return processInfo{}, ErrEnded // another process has the ID
	case info.zombie:
		p.reap()
		return info, ErrEnded
	case !hasStartTime:
		return info, errNoStartTime
	}
	return info, nil
}

func refusesConnections(addr string) bool {
	conn, err := net.DialTimeout("tcp", addr, time.Second)
	if err == nil {
		conn.Close()
	}
	return errors.Is(err, unix.ECONNREFUSED)
}

// StartTime returns when a process started, in a system-specific unit. The value differs between processes that get
// the same ID.
func StartTime(pid int) (uint64, error) {
	info, err := readProcess(pid)
	return info.start, err
}

// Uptime returns the time since the machine booted. Setting the clock does not change it.
func Uptime() time.Duration {
	var t unix.Timespec
	_ = unix.ClockGettime(unix.CLOCK_MONOTONIC, &t) // every system has this clock
	return time.Duration(t.Nano())
}

// BootTimeNS returns when the machine booted, in Unix ns by the current setting of its clock.
func BootTimeNS() int64 {
	now := time.Now().UnixNano()
	return now - int64(Uptime())
}
