package proc

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

// stat is the part of /proc/<pid>/stat that identifies a process.
type stat struct {
	state    byte   // R, S, D, T (stopped), t (traced), Z (zombie), X (dead), ...
	cpuTicks uint64 // the clock ticks used, in user and in kernel mode
	threads  uint64 // the number of threads of the process
	start    uint64 // the start time, in clock ticks since boot
}

// zombie reports whether the process has ended, but its parent has not read its exit status yet. The state is that of
// the first thread, so a process in state Z has not ended while other threads still run.
func (s stat) zombie() bool { return s.state == 'X' || (s.state == 'Z' && s.threads <= 1) }

// readStat reads /proc/<pid>/stat. The state t does not count as suspended, because a process under a debugger enters
// that state briefly, again and again.
func readStat(pid int) (processInfo, error) {
	line, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, unix.ESRCH) {
		return processInfo{}, ErrEnded
	}
	if err != nil {
		return processInfo{}, err
	}

	s, err := parseStat(line)
	return processInfo{start: s.start, suspended: s.state == 'T', zombie: s.zombie(), cpuTicks: s.cpuTicks}, err
}

// parseStat reads fields 3 (state), 14 and 15 (utime, stime), 20 (num_threads) and 22 (starttime). They
// are counted from the last parenthesis, because field 2, the command name, may contain spaces and
// parentheses.
func parseStat(line []byte) (stat, error) {
	const (
		firstField = 3  // the number of the first field after the command name
		lastField  = 22 // the number of the last field that is needed
	)
	rest := line[bytes.LastIndexByte(line, ')')+1:]
	fields := bytes.Fields(rest)
	if len(fields) <= lastField-firstField || len(fields[0]) != 1 { // the state is one letter
		return stat{}, fmt.Errorf("cannot read a process status from %q", line)
	}

	var numbers [4]uint64
	for i, field := range [...]int{14, 15, 20, 22} {
		var err error
		if numbers[i], err = strconv.ParseUint(string(fields[field-firstField]), 10, 64); err != nil {
			return stat{}, fmt.Errorf("read a process status: %w", err)
		}
	}

	utime, stime, threads, start := numbers[0], numbers[1], numbers[2], numbers[3]
	return stat{state: fields[0][0], cpuTicks: utime + stime, threads: threads, start: start}, nil
}
