//go:build !linux || portable

package proc

import (
	"math"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// TasksPerNode is how much one node counts against the limit on processes. This system does not count threads.
const TasksPerNode = 1

// NodeAttributes returns the attributes with which to start a node's process. Normally the node gets a session of its
// own. With endWithParent, it stays in its parent's session and gets only a process group of its own. Then even a
// suspended node ends when its parent dies, because POSIX sends SIGHUP and SIGCONT to an orphaned process group that
// has a suspended member.
func NodeAttributes(endWithParent bool) *syscall.SysProcAttr {
	return &syscall.SysProcAttr{Setpgid: endWithParent, Setsid: !endWithParent}
}

// MemoryOf returns 0, because this system does not report the memory of a process.
func MemoryOf(int) int64 { return 0 }

// ProcessorTime returns the processor time of this process. For any other process it returns 0, because this system
// does not report the time.
func ProcessorTime(pid int) time.Duration {
	if pid != os.Getpid() {
		return 0
	}
	var used unix.Rusage
	if err := unix.Getrusage(unix.RUSAGE_SELF, &used); err != nil {
		return 0
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

// MemoryAvailable returns all memory of the machine, because the part that is in use is not known here.
func MemoryAvailable() int64 { return installedMemory() }

// LimitHeap returns MemoryAvailable.
func LimitHeap() int64 { return MemoryAvailable() }

// TasksAvailable returns math.MaxInt, because only the user's resource limit applies on this system.
func TasksAvailable() int { return math.MaxInt }

// CoreQuota returns math.MaxInt, which means that there is no quota.
func CoreQuota() int { return math.MaxInt }
