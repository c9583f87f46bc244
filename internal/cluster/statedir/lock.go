package statedir

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/wait"
)

const lockFile = "lock"

// How long a command waits for another one that changes the same network. Starting a thousand nodes takes
// seconds. A stop waits longer, because the other command may be stopping the network already.
const (
	LockWait     = 5 * time.Second
	StopLockWait = 15 * time.Second
)

// Lock is the lock of a network. A command shares the lock with the nodes that it starts. So if the command is killed,
// the lock stays held until each of these nodes has either decided to keep running or has ended.
type Lock struct{ *os.File }

// Close releases the lock, also for the nodes that share it.
func (l *Lock) Close() error {
	unlockErr := unix.Flock(int(l.Fd()), unix.LOCK_UN)
	return errors.Join(unlockErr, l.File.Close())
}

// Lock takes the lock of a network, and holds it until the Lock is closed or the process ends. It creates the
// network's directory if it is missing. If the lock is not free in time, the error is Busy.
func (d NetworkDir) Lock(ctx context.Context, timeout time.Duration) (held *Lock, err error) {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	_ = wait.Until(waiting, func() bool { // flock itself has no timeout
		held, err = d.TryLock()
		return held != nil || err != nil
	})

	switch {
	case held != nil || err != nil:
		return held, err
	case ctx.Err() != nil:
		return nil, problem.Wrap(context.Cause(ctx), "wait for the lock of network %q", d.Network)
	}
	return nil, d.LockedError()
}

// TryLock returns the lock without waiting. If another command holds the lock, or is just removing the directory, it
// returns nil and no error, and the caller may try again.
func (d NetworkDir) TryLock() (*Lock, error) {
	path := filepath.Join(d.Path(), lockFile)
	if err := d.checkForeignKey(); err != nil {
		return nil, err
	}

	var file *os.File
	err := d.create()
	if err == nil {
		file, err = os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	}
	// MkdirAll returns ErrExist if the directory was removed while MkdirAll was examining it.
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, fs.ErrExist) {
		return nil, nil // another command is removing the directory: try again
	}
	if err != nil {
		return nil, WrapError(err, "open the lock of network %q", d.Network)
	}

	if err := unix.Flock(int(file.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil {
		file.Close()
		if errors.Is(err, unix.EWOULDBLOCK) {
			return nil, nil
		}
		return nil, WrapError(err, "lock network %q", d.Network)
	}
	if !sameFile(file, path) {
		file.Close() // the file was removed after we opened it, so its lock excludes nobody
		return nil, nil
	}

	if file.Truncate(0) == nil { // leave the process ID for lockHolder
		fmt.Fprintf(file, "%d\n", os.Getpid())
	}
	return &Lock{file}, nil
}

// IsLocked reports whether a command holds the lock of a network. It creates nothing.
func (d NetworkDir) IsLocked() bool {
	file, err := os.Open(filepath.Join(d.Path(), lockFile))
	if err != nil {
		return false
	}
	defer file.Close()
	err = unix.Flock(int(file.Fd()), unix.LOCK_SH|unix.LOCK_NB)
	return errors.Is(err, unix.EWOULDBLOCK)
}

// sameFile reports whether path still names this open file.
func sameFile(file *os.File, path string) bool {
	opened, _ := file.Stat()
	named, _ := os.Stat(path)
	return os.SameFile(opened, named) // false if either is nil
}

// lockHolder returns the process that has taken the lock last; 0 if that is unknown.
func (d NetworkDir) lockHolder() int {
	text, _ := os.ReadFile(filepath.Join(d.Path(), lockFile))
	pid, _ := strconv.Atoi(string(bytes.TrimSpace(text)))
	return pid
}

// IsBeingChanged reports whether a running command holds the lock. If the command was killed, its nodes may hold the
// lock a little longer. IsBeingChanged then waits up to timeout, and reports true only if they still hold the lock.
func (d NetworkDir) IsBeingChanged(timeout time.Duration) (locked bool) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()

	_ = wait.Until(ctx, func() bool {
		locked = d.IsLocked()
		if !locked {
			return true
		}
		isHolderAlive := unix.Kill(d.lockHolder(), 0) != unix.ESRCH
		return isHolderAlive
	})
	return locked
}

// LockedError returns the Busy error for a network whose lock another command holds.
func (d NetworkDir) LockedError() error {
	holder := ""
	if pid := d.lockHolder(); pid != 0 {
		holder = fmt.Sprintf(" (process %d)", pid)
	}
	return &problem.Error{Kind: problem.Busy,
		Text: fmt.Sprintf("another command%s is changing network %q", holder, d.Network),
		Hint: "try again when that command has finished"}
}
