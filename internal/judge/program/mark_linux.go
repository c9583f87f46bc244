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

// A mark identifies a copy of the judged program and all its descendants, even those that have left its process group
// or lost their parent. The mark is a large random value of the soft limit on file locks, RLIMIT_LOCKS. Linux has not
// enforced that limit since version 2.4.25, but every process inherits it, and other processes of the user can read it.
//
// The alternatives are worse. An environment variable would be visible to the program, and is easily lost. A child
// subreaper adopts orphans without learning which copy they came from, and stops working if it is killed itself.
type mark uint64

const marksPerGroup = 1_000_000

// marks hands out the marks of a Group, which differ only in their last six digits.
type marks struct{ prefix, count uint64 }

// newMarks draws a random prefix of 13 digits. The prefix is below 9e12, so that a mark of 19 digits fits into 63 bits.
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
	info, err := os.Stat(path)
	canTrace := err == nil && info.Mode()&(os.ModeSetuid|os.ModeSetgid) == 0
	if canTrace {
		if pid, ok := startTraced(path, args, attributes, m); ok {
			return pid, nil
		}
	}

	// Without tracing, the mark is set only after the copy has begun to run. A process that the copy starts before then
	// does not inherit the mark.
	pid, err = syscall.ForkExec(path, args, &attributes)
	if err == nil {
		m.putOn(pid)
	}
	return pid, err
}

// startTraced starts a process under ptrace, which stops it before its first instruction. It then sets the mark, and
// ends the tracing. If startTraced fails, the program has not run.
func startTraced(path string, args []string, attributes syscall.ProcAttr, m mark) (pid int, ok bool) {
	runtime.LockOSThread() // all ptrace calls must come from the thread that started the process
	defer runtime.UnlockOSThread()

	traced := *attributes.Sys // a copy, because the caller uses the attributes again if tracing fails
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
//
// A listed process may start a new one and exit before it gets the signal, as a daemon does. So this method lists the
// processes again until it finds no new one. It stops after maxListings, in case the machine starts processes all the
// time.
func (m mark) signal(sig unix.Signal, copyPID int) (count int) {
	const maxListings = 10
	seen := map[int]bool{copyPID: true}
	for range maxListings {
		before := len(seen)
		for _, pid := range processIDs() {
			if seen[pid] {
				continue
			}
			seen[pid] = true
			if m.signalOne(sig, pid) {
				count++
			}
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
	const hasIdentifiedItself = false // only the start time identifies the process
	handle, err := proc.Process{PID: pid, StartTime: start}.Find(hasIdentifiedItself)
	if err != nil {
		return false
	}
	defer handle.Close()

	// Check the mark again: the PID may have been reused between the first check and Find.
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
