package proc

import (
	"fmt"
	"slices"
	"sync"

	"golang.org/x/sys/unix"
)

// exits holds the latest exit statuses of the children of this process. The system reports a status only once, to
// whichever goroutine first inspects the ended child, and another goroutine may need it for an error message.
var exits exitLog

// maxExits limits an exitLog, because a sweep or the web UI can start any number of children.
const maxExits = 4096

type exitLog struct {
	sync.Mutex
	latest []exit // the oldest comes first
}

// exit is the exit status of a process. The start time tells apart the processes that have had the same ID.
type exit struct {
	pid       int
	startTime uint64
	status    unix.WaitStatus
}

// add records an exit status. The caller must hold the lock.
func (l *exitLog) add(p Process, status unix.WaitStatus) {
	if len(l.latest) == maxExits {
		l.latest = l.latest[1:]
	}
	l.latest = append(l.latest, exit{pid: p.PID, startTime: p.StartTime, status: status})
}

// statusOf looks up an exit status. The caller must hold the lock.
func (l *exitLog) statusOf(p Process) (status unix.WaitStatus, isKnown bool) {
	for _, e := range slices.Backward(l.latest) {
		if e.pid == p.PID && e.startTime == p.StartTime {
			return e.status, true
		}
	}
	return 0, false
}

// reap collects the exit status of a child of this process, if the child has ended.
func (p Process) reap() {
	exits.Lock()
	defer exits.Unlock()

	var status unix.WaitStatus
	got, err := unix.Wait4(p.PID, &status, unix.WNOHANG, nil)
	if err == nil && got == p.PID {
		exits.add(p, status)
	}
}

// HowEnded says how a child of this process has ended, as in "exited with status 1". Call it only after HasEnded or
// Inspect has reported the end.
func (p Process) HowEnded() string {
	exits.Lock()
	defer exits.Unlock()

	status, isKnown := exits.statusOf(p)
	switch {
	case !isKnown:
		return "has ended"
	case status.Signaled():
		return "was killed by " + unix.SignalName(status.Signal())
	}
	return fmt.Sprintf("exited with status %d", status.ExitStatus())
}
