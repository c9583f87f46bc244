//go:build unix && !linux

package cluster

import (
	"errors"
	"math"
	"net"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// Without /proc only the node itself can say, over its port, which process it is.

func bootID() string { return "" }

func startTime(int) (uint64, error) { return 0, nil }

// alive takes a process for the recorded one if its id exists and the node's port is open. The port of a
// suspended process is open, too.
func alive(n NodeState) bool {
	if ended(n) {
		return false
	}
	conn, err := net.DialTimeout("tcp", n.Addr, time.Second)
	if err == nil {
		conn.Close()
	}
	return !errors.Is(err, unix.ECONNREFUSED)
}

// ended reports whether no process has the id.
func ended(n NodeState) bool {
	_, collected := reap(n.PID)
	return collected || errors.Is(unix.Kill(n.PID, 0), unix.ESRCH)
}

func suspended(NodeState) bool { return false }

// inspect knows no processor time here, so every node has only idleTimeout.
func inspect(n NodeState) processState { return processState{Alive: alive(n)} }

func nodeAttributes(bool) *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }

// identify relies on what the node has just said over its port.
func identify(n NodeState, answered bool) error {
	if ended(n) {
		return errProcessEnded
	}
	if !answered {
		return errors.New("its process cannot be identified safely on this system; stop it manually")
	}
	return nil
}

// MemoryOf returns 0: this system does not tell the memory of a process.
func MemoryOf(int) int64 { return 0 }

// MemoryAvailable returns no limit: this system does not tell it without privileges or cgo.
func MemoryAvailable() int64 { return math.MaxInt64 }

// tasksAvailable returns no limit: only that of the user counts.
func tasksAvailable() int { return math.MaxInt }
