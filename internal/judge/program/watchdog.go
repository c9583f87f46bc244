package program

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"syscall"
)

// watchdogScript reads lines of the form "ID running" or "ID ended" about process groups, and keeps the latest state of
// each group in the variable state_ID. When its input ends, it kills the groups that are still running. Then it kills
// the processes that have a mark (see the type mark): their file /proc/PID/limits matches the pattern in $1. It does
// this last step three times, because the marked processes may be starting others.
const watchdogScript = `trap '' HUP INT QUIT TERM
while read -r id state; do
	[ "$state" = running ] && groups="$groups $id"
	eval "state_$id=$state"
done
for id in $groups; do
	eval "state=\$state_$id"
	[ "$state" = running ] && kill -s KILL -- "-$id"
done
[ -n "$1" ] && for round in 1 2 3; do
	for file in $(grep -ls "$1" /proc/[0-9]*/limits); do
		file=${file#/proc/}
		kill -s KILL "${file%/limits}"
	done
done`

// A watchdog is a shell that kills the copies of the program if our process dies. The shell notices even a death by
// SIGKILL, because its input pipe closes. It has a session of its own, so signals from the terminal or for our process
// group do not reach it.
type watchdog struct {
	shell *exec.Cmd // nil on a system without a shell, such as a minimal container
	input io.WriteCloser
}

// startWatchdog starts a watchdog for the marks that match a pattern, which may be empty.
func startWatchdog(markPattern string) (*watchdog, error) {
	shell := exec.Command("/bin/sh", "-c", watchdogScript, "watchdog", markPattern)
	shell.Dir = "/"
	shell.Env = []string{"PATH=/usr/bin:/bin:" + os.Getenv("PATH")}
	shell.SysProcAttr = &syscall.SysProcAttr{Setsid: true}

	input, err := shell.StdinPipe()
	if err == nil {
		err = shell.Start()
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &watchdog{}, nil
	case err != nil:
		return nil, fmt.Errorf("start the process that cleans up after the program: %w", err)
	}
	return &watchdog{shell, input}, nil
}

func (w *watchdog) add(group int) { w.report(group, "running") }

// remove makes the watchdog forget a process group. It must be called before the system can reuse the group's ID.
func (w *watchdog) remove(group int) { w.report(group, "ended") }

func (w *watchdog) report(group int, state string) {
	if w.shell != nil {
		_, _ = fmt.Fprintln(w.input, group, state) // if somebody has killed the shell, the run can go on
	}
}

// stop ends the watchdog, which then kills nothing.
func (w *watchdog) stop() {
	if w.shell != nil {
		_ = w.shell.Process.Kill()
		_ = w.shell.Wait()
	}
}
