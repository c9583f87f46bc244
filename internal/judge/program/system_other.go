//go:build !linux

package program

import (
	"context"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/wait"
)

// awaitExit waits until a child has exited, and leaves its status to be collected.
func awaitExit(pid int) {
	// Retry until an attempt succeeds. An attempt fails only for lack of descriptors or memory.
	_ = wait.Until(context.Background(), func() bool {
		queue, err := unix.Kqueue()
		if err != nil {
			return false
		}
		defer unix.Close(queue)

		events := []unix.Kevent_t{{Fflags: unix.NOTE_EXIT}}
		unix.SetKevent(&events[0], pid, unix.EVFILT_PROC, unix.EV_ADD)
		if _, err := unix.Kevent(queue, events, nil, nil); err != nil {
			return err == unix.ESRCH // the child has already exited
		}
		_, err = unix.Kevent(queue, nil, events, nil)
		return err == nil
	})
}

// unreadBytes returns 0: this system does not report to the writer how much a pipe holds.
func unreadBytes(*os.File) int { return 0 }

// growPipe does nothing: this system sizes its pipes itself.
func growPipe(fd, bytes int) {}

// addThreadWaits adds nothing: this system does not report how long a thread waits for a CPU.
func addThreadWaits(map[string]time.Duration, int, bool) {}

// On Linux, a mark identifies a copy of the program and all its descendants. This system has no marks, so signals reach
// only the process group of the copy.
type (
	mark  struct{}
	marks struct{}
)

func newMarks() marks                    { return marks{} }
func (*marks) next() mark                { return mark{} }
func (*marks) pattern() string           { return "" }
func (mark) signal(unix.Signal, int) int { return 0 }

func startMarked(path string, args []string, attributes syscall.ProcAttr, _ mark) (pid int, err error) {
	return syscall.ForkExec(path, args, &attributes)
}
