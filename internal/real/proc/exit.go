package proc

import (
	"fmt"
	"sync"

	"golang.org/x/sys/unix"
)

// exits holds the exit statuses of the children of this process, by process ID. The system reports a status only once,
// to whichever goroutine first inspects the ended child, and another goroutine may need it for an error message.
var exits = struct {
	sync.Mutex
	byPID map[int]unix.WaitStatus
}{byPID: make(map[int]unix.WaitStatus)}

// reap collects the exit status of a child of this process, if the child has ended.
func reap(pid int) {
	exits.Lock()
	defer exits.Unlock()

	var status unix.WaitStatus
	got, err := unix.Wait4(pid, &status, unix.WNOHANG, nil)
	if err == nil && got == pid {
		exits.byPID[pid] = status
	}
}

// HowEnded says how a child of this process has ended, as in "exited with status 1". Call it only after HasEnded or
// Inspect has reported the end.
func (p Process) HowEnded() string {
	exits.Lock()
	defer exits.Unlock()

	status, isKnown := exits.byPID[p.PID]
	switch {
	case !isKnown:
		return "has ended"
	case status.Signaled():
		return "was killed by " + unix.SignalName(status.Signal())
	}
	return fmt.Sprintf("exited with status %d", status.ExitStatus())
}
