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

// watchdogScript keeps a list of process groups, and kills them when its input ends. Then it kills the
// processes whose limits match the pattern in $1, in several rounds because they may be starting others.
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

// A watchdog is a shell that kills the copies if this process dies, even by SIGKILL: that closes the pipe to
// the shell. It has a session of its own, so a signal to our process group or from the terminal misses it.
type watchdog struct {
	shell *exec.Cmd // nil on a system without a shell, such as a minimal container
	input io.WriteCloser
}

// startWatchdog starts a watchdog for the marks that match a pattern, which may be empty.
func startWatchdog(markPattern string) (*watchdog, error) {
	shell := exec.Command("/bin/sh", "-c", watchdogScript, "watchdog", markPattern)
	shell.Dir, shell.Env = "/", []string{"PATH=/usr/bin:/bin:" + os.Getenv("PATH")}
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

// remove must be called before the ID of the group can be used again.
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
