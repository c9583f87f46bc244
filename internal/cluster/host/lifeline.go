package host

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
)

// A Lifeline is a pipe from which each new node reads one byte. Only the starter holds the write end, so the nodes
// notice if the starter dies.
type Lifeline struct{ read, write *os.File }

// NewLifeline returns an open Lifeline.
func NewLifeline() (*Lifeline, error) {
	read, write, err := os.Pipe()
	if err == nil {
		defer read.Close()
		read, err = nonblockingCopy(read)
		if err != nil {
			write.Close()
		}
	}
	if err != nil {
		return nil, problem.Wrap(err, "prepare to spawn nodes")
	}
	return &Lifeline{read: read, write: write}, nil
}

// nonblockingCopy returns a duplicate of a pipe that a child inherits in non-blocking mode, so that the child
// needs no thread to wait for it. os.StartProcess makes the files of os.Pipe blocking, but not those of
// os.NewFile.
func nonblockingCopy(pipe *os.File) (*os.File, error) {
	fd, err := unix.FcntlInt(pipe.Fd(), unix.F_DUPFD_CLOEXEC, 0)
	if err != nil {
		return nil, err
	}
	if err := unix.SetNonblock(fd, true); err != nil {
		return nil, errors.Join(err, unix.Close(fd))
	}
	return os.NewFile(uintptr(fd), pipe.Name()), nil
}

// Close ends the nodes that still wait for their byte. It does nothing if l is nil.
func (l *Lifeline) Close() {
	if l != nil {
		l.read.Close()
		l.write.Close()
	}
}
