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
	if err != nil {
		return nil, problem.Wrap(err, "prepare to spawn nodes")
	}
	defer read.Close() // the Lifeline gets a copy

	nonblockingRead, err := nonblockingCopy(read)
	if err != nil {
		write.Close()
		return nil, problem.Wrap(err, "prepare to spawn nodes")
	}
	return &Lifeline{read: nonblockingRead, write: write}, nil
}

// nonblockingCopy returns a duplicate of one end of a pipe. A child inherits the duplicate in non-blocking mode, and so
// can wait for its byte without blocking a thread. The child would inherit the original in blocking mode:
// os.StartProcess switches a file from os.Pipe to that mode, but does not touch a file from os.NewFile.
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

// Close closes the pipe. The nodes that still wait for their byte then act as if the starter had died. Close does
// nothing if l is nil.
func (l *Lifeline) Close() {
	if l != nil {
		l.read.Close()
		l.write.Close()
	}
}
