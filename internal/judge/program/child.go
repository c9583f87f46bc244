package program

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"

	"gossip/internal/base/wait"
	"gossip/internal/real/proc"
)

// A child is one running copy of the user's program, called "the copy" below. It implements Process.
type child struct {
	pid    int // also the ID of its process group
	mark   mark
	input  *os.File
	output *output
	log    *log

	mu        sync.Mutex
	hasExited bool // the process has exited, so it must get no more signals

	released chan struct{} // closed by release, once the field ending is set
	ending   string        // how the process ended; see Process.Wait
}

// startChild starts a copy, and connects its standard error to the log stderr.
func startChild(path string, args []string, m mark, stderr *log) (*child, error) {
	p, err := openPipes()
	if err != nil {
		return nil, err
	}
	defer closeFiles(p.theirs[:]...)

	attributes := syscall.ProcAttr{Env: environment(), Sys: &syscall.SysProcAttr{Setpgid: true}}
	for _, end := range p.theirs {
		attributes.Files = append(attributes.Files, end.Fd()) // Fd also makes that end blocking
	}

	// An executable cannot be run while any process has it open for writing, so retry for a moment after ETXTBSY.
	const busyTimeout = 100 * wait.Interval
	ctx, cancel := context.WithTimeout(context.Background(), busyTimeout)
	defer cancel()
	var pid int
	_ = wait.Until(ctx, func() bool {
		pid, err = startMarked(path, args, attributes, m)
		return err != unix.ETXTBSY
	})
	if err != nil {
		p.closeOurs()
		return nil, err
	}

	stderr.pipe = p.log
	return &child{
		pid:      pid,
		mark:     m,
		input:    p.input,
		output:   &output{pipe: p.output},
		log:      stderr,
		released: make(chan struct{}),
	}, nil
}

// environment returns the environment of this process without PYTHONUNBUFFERED. If that variable were inherited, a
// node that never flushes would pass on one machine and fail on the next.
func environment() []string {
	return slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "PYTHONUNBUFFERED=") })
}

func (c *child) Read(b []byte) (int, error)  { return c.output.Read(b) }
func (c *child) Write(b []byte) (int, error) { return c.input.Write(b) }
func (c *child) CloseInput()                 { _ = c.input.Close() }
func (c *child) UnreadInput() int            { return unreadBytes(c.input) }
func (c *child) LogTail() []string           { return c.log.tail() }
func (c *child) StackTrace() string          { return c.log.stackTrace() }
func (c *child) Pause()                      { c.signal(unix.SIGSTOP) }
func (c *child) Resume()                     { c.signal(unix.SIGCONT) }

func (c *child) Kill() {
	c.signal(unix.SIGKILL)
	c.CloseInput()
	c.output.interrupt()
}

func (c *child) Wait() string {
	<-c.released
	return c.ending
}

// signal sends a signal to the copy and its descendants, unless the copy has exited.
func (c *child) signal(sig unix.Signal) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.hasExited {
		return
	}

	_ = unix.Kill(-c.pid, sig) // a negative ID stands for the process group
	_ = unix.Kill(c.pid, sig)  // the copy may have joined another process group

	// Signal the descendants that have left the process group. SIGKILL is left to endDescendants, which runs once the
	// copy has exited.
	if sig != unix.SIGKILL {
		c.mark.signal(sig, c.pid)
	}
}

// endDescendants kills all processes that a copy has left behind, and waits until those that carry c.mark have ended.
// The copy must have exited, but its exit status must not have been collected yet.
func (c *child) endDescendants() {
	c.mu.Lock()
	c.hasExited = true
	c.mu.Unlock()

	_ = unix.Kill(-c.pid, unix.SIGKILL)
	ctx, cancel := context.WithTimeout(context.Background(), proc.KillWait)
	defer cancel()
	_ = wait.Until(ctx, func() bool {
		stillAlive := c.mark.signal(unix.SIGKILL, c.pid)
		return stillAlive == 0
	})
}

// release collects the exit status, and closes the pipes.
func (c *child) release() {
	status, err := waitFor(c.pid)
	switch {
	case err != nil:
		c.ending = "exited"
	case status.Signaled():
		name := cmp.Or(unix.SignalName(status.Signal()), fmt.Sprintf("signal %d", status.Signal()))
		c.ending = "was killed by " + name
	default:
		c.ending = fmt.Sprintf("exited with code %d", status.ExitStatus())
	}

	c.CloseInput()
	c.output.close()
	c.log.close()
	close(c.released)
}

// waitFor waits until a child has exited, or has stopped while it is traced.
func waitFor(pid int) (status unix.WaitStatus, err error) {
	for {
		if _, err = unix.Wait4(pid, &status, 0, nil); err != unix.EINTR {
			return status, err
		}
	}
}
