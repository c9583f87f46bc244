package program

import (
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"

	"gossip/internal/real/proc"
)

// A mark identifies a copy and all its descendants, also those that have left its process group or lost their
// parent. It is a large random value of the soft limit on file locks, RLIMIT_LOCKS: Linux has not enforced that
// limit since version 2.4.25, but every process inherits it, and other processes of the user can read it.
//
// A variable in the environment would be visible to the program and is easily lost. A child subreaper adopts
// orphans without learning which child they came from, and not after it was killed.
type mark uint64

const marksPerGroup = 1_000_000

// marks hands out the marks of a Group, which differ only in their last six digits.
type marks struct{ prefix, count uint64 }

func newMarks() marks { return marks{prefix: 1e12 + rand.Uint64N(8e12)} }

func (m *marks) next() mark {
	m.count++
	return mark(m.prefix*marksPerGroup + m.count%marksPerGroup)
}

// pattern returns a regular expression for grep that finds any of the marks in /proc/PID/limits.
func (m *marks) pattern() string { return fmt.Sprintf(`^Max file locks  *%d[0-9]\{6\} `, m.prefix) }

// startMarked starts a process with a mark.
func startMarked(path string, args []string, attributes syscall.ProcAttr, m mark) (pid int, err error) {
	// A set-user-ID program would run without its privileges if it were traced.
	if info, err := os.Stat(path); err == nil && info.Mode()&(os.ModeSetuid|os.ModeSetgid) == 0 {
		if pid, ok := startTraced(path, args, attributes, m); ok {
			return pid, nil
		}
	}
	// Where tracing is forbidden, a process that the copy starts in its first moment may miss the mark.
	if pid, err = syscall.ForkExec(path, args, &attributes); err == nil {
		m.putOn(pid)
	}
	return pid, err
}

// startTraced sets the mark before the first instruction of the program, at which a traced process stops, and
// then ends the tracing. If it fails, the program has not run.
func startTraced(path string, args []string, attributes syscall.ProcAttr, m mark) (pid int, ok bool) {
	runtime.LockOSThread() // the tracer is a thread
	defer runtime.UnlockOSThread()
	traced := *attributes.Sys
	traced.Ptrace = true
	attributes.Sys = &traced
	pid, err := syscall.ForkExec(path, args, &attributes)
	if err != nil {
		return 0, false
	}
	if status, err := waitFor(pid); err != nil || !status.Stopped() {
		return 0, false
	}
	m.putOn(pid)
	if unix.PtraceDetach(pid) != nil {
		_ = unix.Kill(pid, unix.SIGKILL)
		_, _ = waitFor(pid)
		return 0, false
	}
	return pid, true
}

// putOn marks a process if the system allows it. Without the mark, signals still reach its process group.
func (m mark) putOn(pid int) {
	var limit unix.Rlimit
	if unix.Prlimit(pid, unix.RLIMIT_LOCKS, nil, &limit) == nil {
		limit.Cur = uint64(m)
		_ = unix.Prlimit(pid, unix.RLIMIT_LOCKS, &limit, nil)
	}
}

func (m mark) isOn(pid int) bool {
	var limit unix.Rlimit
	return unix.Prlimit(pid, unix.RLIMIT_LOCKS, nil, &limit) == nil && limit.Cur == uint64(m)
}

// signal sends a signal to the live processes with the mark, except the copy itself, and returns their number.
// A listed process may start another and exit before its turn, as a daemon does. So the processes are listed
// again until there is no new one, or maxListings times on a machine that starts processes without pause.
func (m mark) signal(sig unix.Signal, copyPID int) (count int) {
	const maxListings = 10
	seen := map[int]bool{copyPID: true}
	for range maxListings {
		before := len(seen)
		for _, pid := range processIDs() {
			if !seen[pid] && m.signalOne(sig, pid) {
				count++
			}
			seen[pid] = true
		}
		if len(seen) == before {
			break
		}
	}
	return count
}

// signalOne sends a signal to a process if it is alive and has the mark, and reports whether it did.
func (m mark) signalOne(sig unix.Signal, pid int) bool {
	if !m.isOn(pid) {
		return false
	}
	start, err := proc.StartTime(pid)
	if err != nil {
		return false
	}
	handle, err := proc.Process{PID: pid, StartTime: start}.Find(false)
	if err != nil {
		return false
	}
	defer handle.Close()
	// Only a check after Find shows that the handle refers to the marked process.
	return m.isOn(pid) && handle.Signal(sig) == nil
}

func processIDs() []int {
	dir, err := os.Open("/proc")
	if err != nil {
		return nil
	}
	defer dir.Close()
	names, _ := dir.Readdirnames(0)
	var pids []int
	for _, name := range names {
		if pid, err := strconv.Atoi(name); err == nil {
			pids = append(pids, pid)
		}
	}
	return pids
}
