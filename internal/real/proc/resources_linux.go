//go:build !portable

package proc

import (
	"fmt"
	"math"
	"runtime"
	"runtime/debug"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// TasksPerNode is how much one node counts against the limits on processes. Linux counts each of its 7 to 9 threads.
const TasksPerNode = 9

// NodeAttributes returns the attributes with which to start a node's process. With endWithParent, a suspended node is
// resumed when its parent dies, so that it notices the death and ends too.
func NodeAttributes(endWithParent bool) *syscall.SysProcAttr {
	if endWithParent {
		return &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGCONT}
	}
	return &syscall.SysProcAttr{Setsid: true}
}

// MemoryOf returns the memory of a process in bytes, as its proportional set size (PSS). It returns 0 where unknown.
func MemoryOf(pid int) int64 {
	kib, _ := readEntry(fmt.Sprintf("/proc/%d/smaps_rollup", pid), "Pss:")
	return kib << 10
}

// ProcessorTime returns the processor time of a process, or 0 if the process has ended or the system does not report
// the time. It reads the CPU clock of the process, because /proc counts in steps of 10 ms, too coarse for a short run.
func ProcessorTime(pid int) time.Duration {
	const schedClock = 2 // CPUCLOCK_SCHED: user and system time, as the scheduler saw it
	// This is the kernel's encoding of the ID of a process's CPU clock.
	clockID := ((^pid) << 3) | schedClock

	var used unix.Timespec
	if err := unix.ClockGettime(int32(clockID), &used); err != nil {
		return 0
	}
	return time.Duration(used.Nano())
}

// MemoryAvailable returns how many bytes this process can use without swapping, within the memory of the machine and
// the limit of its control group.
func MemoryAvailable() int64 {
	available := ownCgroups().memoryLeft()
	if kib, ok := readEntry("/proc/meminfo", "MemAvailable:"); ok {
		available = min(available, kib<<10)
	}
	return available
}

// LimitHeap returns how many more bytes this process can allocate: MemoryAvailable, or less under ulimit -v or -d.
// Exceeding either ulimit is fatal, so LimitHeap also sets Go's memory limit below the ulimits.
func LimitHeap() int64 {
	unmapped := bytesBelowUlimits()
	if unmapped == math.MaxInt64 {
		return MemoryAvailable()
	}

	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	idleHeap := int64(stats.HeapIdle) // the ulimits count these bytes as used, but Go can allocate them again
	inUse := int64(stats.Sys - stats.HeapIdle)

	allocatable := (unmapped + idleHeap) / 4 * 3 // the last quarter is reserved for fragmentation
	debug.SetMemoryLimit(allocatable + inUse)
	return min(allocatable, MemoryAvailable())
}

// bytesBelowUlimits returns how many more bytes this process can map before it reaches ulimit -v or -d. It returns
// math.MaxInt64 if neither limit is set.
func bytesBelowUlimits() int64 {
	left := int64(math.MaxInt64)
	usageEntries := map[int]string{unix.RLIMIT_AS: "VmSize:", unix.RLIMIT_DATA: "VmData:"}
	for resource, entry := range usageEntries {
		var limit unix.Rlimit
		if err := unix.Getrlimit(resource, &limit); err != nil || limit.Cur >= math.MaxInt64 {
			continue
		}
		usedKiB, _ := readEntry("/proc/self/status", entry)
		unused := int64(limit.Cur) - (usedKiB << 10)
		left = min(left, max(unused, 0))
	}
	return left
}

// TasksAvailable returns how many processes and threads the kernel and the control group allow.
func TasksAvailable() int {
	tasks := ownCgroups().tasksLeft()
	for _, path := range []string{"/proc/sys/kernel/pid_max", "/proc/sys/kernel/threads-max"} {
		if limit, ok := readNumber(path); ok {
			tasks = min(tasks, limit)
		}
	}
	return int(min(tasks, math.MaxInt))
}

// FilesPerProcess returns math.MaxInt, because only the hard resource limit applies on this system.
func FilesPerProcess() int { return math.MaxInt }

// CoreQuota returns the CPU quota of the control group in cores, rounded up.
func CoreQuota() int {
	cores := ownCgroups().cores()
	return int(min(cores, math.MaxInt))
}
