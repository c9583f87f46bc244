package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"

	"golang.org/x/sys/unix"
)

// bootID names this boot of the machine. After a reboot no recorded process can be alive.
func bootID() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(id))
}

// stat is the part of /proc/<pid>/stat that identifies a process.
type stat struct {
	state    byte   // R, S, D, T (stopped), t (traced), Z (zombie), X (dead), ...
	cpuTicks uint64 // clock ticks used, in its own code and in the kernel
	threads  uint64 // of the whole process
	start    uint64 // clock ticks since boot
}

// zombie reports whether the process has ended, but its parent has not read its exit status yet. The state
// is that of the first thread; while others run, the process has not ended.
func (s stat) zombie() bool { return s.state == 'X' || s.state == 'Z' && s.threads <= 1 }

func readStat(pid int) (stat, error) {
	line, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return stat{}, err
	}
	return parseStat(line)
}

// parseStat reads fields 3 (state), 14 and 15 (utime, stime), 20 (num_threads) and 22 (starttime). They
// are counted from the last parenthesis, because field 2, the command name, may contain spaces and
// parentheses.
func parseStat(line []byte) (stat, error) {
	rest := line[bytes.LastIndexByte(line, ')')+1:]
	fields := bytes.Fields(rest)
	if len(fields) < 20 || len(fields[0]) != 1 {
		return stat{}, fmt.Errorf("cannot read a process status from %q", line)
	}
	var numbers [4]uint64
	for i, at := range [...]int{11, 12, 17, 19} {
		var err error
		if numbers[i], err = strconv.ParseUint(string(fields[at]), 10, 64); err != nil {
			return stat{}, fmt.Errorf("read a process status: %w", err)
		}
	}
	return stat{state: fields[0][0], cpuTicks: numbers[0] + numbers[1],
		threads: numbers[2], start: numbers[3]}, nil
}

func startTime(pid int) (uint64, error) {
	s, err := readStat(pid)
	return s.start, err
}

// recordedStat returns the stat of the recorded process. If that has ended, the error is errProcessEnded;
// after any other error it may still run.
func recordedStat(n NodeState) (stat, error) {
	s, err := readStat(n.PID)
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, unix.ESRCH):
		return s, errProcessEnded
	case err != nil:
		return s, err
	case s.start != n.StartTime: // another process has the id now
		return stat{}, errProcessEnded
	case s.zombie():
		reap(n.PID)
		return s, errProcessEnded
	}
	return s, nil
}

func alive(n NodeState) bool { return identify(n, false) == nil }

func ended(n NodeState) bool { return identify(n, false) == errProcessEnded }

func identify(n NodeState, _ bool) error {
	_, err := recordedStat(n)
	return err
}

// inspect ignores the state t: a process under a debugger is in it for moments, again and again.
func inspect(n NodeState) processState {
	s, err := recordedStat(n)
	return processState{Alive: err == nil, Suspended: err == nil && s.state == 'T', CPUTicks: s.cpuTicks}
}

func suspended(n NodeState) bool { return inspect(n).Suspended }

// nodeAttributes lets a suspended node go on when its parent dies, so that it notices and ends, too.
func nodeAttributes(endWithParent bool) *syscall.SysProcAttr {
	if endWithParent {
		return &syscall.SysProcAttr{Setsid: true, Pdeathsig: syscall.SIGCONT}
	}
	return &syscall.SysProcAttr{Setsid: true}
}

// MemoryOf returns the memory of a process in bytes, shared pages in proportion (PSS). It is 0 where
// unknown.
func MemoryOf(pid int) int64 {
	kib, _ := readEntry(fmt.Sprintf("/proc/%d/smaps_rollup", pid), "Pss:")
	return kib << 10
}

// MemoryAvailable returns how many bytes the machine, or the control group of this process, can give
// without swapping.
func MemoryAvailable() int64 {
	available := int64(math.MaxInt64)
	if kib, ok := readEntry("/proc/meminfo", "MemAvailable:"); ok {
		available = kib << 10
	}
	return min(available, cgroupRemaining("memory.max", func(dir string) int64 {
		used, _ := readNumber(filepath.Join(dir, "memory.current"))
		cached, _ := readEntry(filepath.Join(dir, "memory.stat"), "file")
		return used - cached // cached files make room when memory is short
	}))
}

// tasksAvailable returns how many processes and threads the kernel and the control group allow.
func tasksAvailable() int {
	tasks := cgroupRemaining("pids.max", func(dir string) int64 {
		used, _ := readNumber(filepath.Join(dir, "pids.current"))
		return used
	})
	for _, path := range []string{"/proc/sys/kernel/pid_max", "/proc/sys/kernel/threads-max"} {
		if limit, ok := readNumber(path); ok {
			tasks = min(tasks, limit)
		}
	}
	return int(min(tasks, math.MaxInt))
}

// cgroupRemaining returns what the control group of this process (version 2) and the groups above it leave
// of a resource. Containers and logins under systemd are limited in this way.
func cgroupRemaining(limitFile string, used func(dir string) int64) int64 {
	const root = "/sys/fs/cgroup"
	left := int64(math.MaxInt64)
	groups, _ := os.ReadFile("/proc/self/cgroup")
	for line := range strings.Lines(string(groups)) {
		path, ok := strings.CutPrefix(strings.TrimSpace(line), "0::")
		if !ok {
			continue
		}
		for dir := filepath.Join(root, path); strings.HasPrefix(dir, root); dir = filepath.Dir(dir) {
			if limit, ok := readNumber(filepath.Join(dir, limitFile)); ok {
				left = min(left, max(0, limit-used(dir)))
			}
		}
	}
	return left
}

// readNumber reads a file that holds one number. It returns false for "max".
func readNumber(path string) (int64, bool) {
	text, _ := os.ReadFile(path)
	n, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	return n, err == nil
}

// readEntry reads the number after a name from a file with one name on each line.
func readEntry(path, name string) (int64, bool) {
	text, _ := os.ReadFile(path)
	for line := range bytes.Lines(text) {
		if fields := bytes.Fields(line); len(fields) >= 2 && string(fields[0]) == name {
			n, err := strconv.ParseInt(string(fields[1]), 10, 64)
			return n, err == nil
		}
	}
	return 0, false
}
