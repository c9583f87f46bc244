//go:build (!linux && !darwin) || (linux && portable)

package proc

import (
	"errors"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// askPS implements readProcess for any Unix by running ps. It reports the start time in seconds. That time changes
// when the clock is set.
func askPS(pid int) (processInfo, error) {
	isGone := func() bool { return pid <= 0 || errors.Is(unix.Kill(pid, 0), unix.ESRCH) }
	if isGone() {
		return processInfo{}, ErrEnded
	}

	ps := exec.Command("ps", "-ww", "-o", "stat=", "-o", "lstart=", "-o", "args=", "-p", strconv.Itoa(pid))
	ps.Env = []string{"LC_ALL=C", "TZ=UTC0"}
	line, err := ps.Output()
	if err != nil && isGone() {
		return processInfo{}, ErrEnded
	}
	if err != nil {
		return processInfo{}, fmt.Errorf("ask ps about process %d: %w", pid, err)
	}

	// The line begins with one word for the state and five for the start time. The empty words that are appended make
	// a short line fail to parse, instead of causing a panic.
	const leadingWords = 1 + 5
	words := append(strings.Fields(string(line)), make([]string, leadingWords)...)
	state := words[0]
	start, err := time.Parse("Mon Jan 2 15:04:05 2006", strings.Join(words[1:leadingWords], " "))
	if err != nil {
		return processInfo{}, fmt.Errorf("cannot read the start time of process %d from %q", pid, line)
	}

	// The state Zl is not a zombie: the first thread has ended, but other threads still run.
	return processInfo{
		start:     uint64(start.Unix()),
		suspended: state[0] == 'T',
		zombie:    state[0] == 'Z' && !strings.Contains(state, "l"),
		command:   string(line),
	}, nil
}
