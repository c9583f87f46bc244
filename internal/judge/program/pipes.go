package program

import (
	"bytes"
	"errors"
	"os"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// maxPipeBytes is the most that a pipe holds, unless a privileged program has enlarged it.
const maxPipeBytes = 1 << 20

// pipes are the standard streams of a copy, which is one process of the user's program.
type pipes struct {
	input, output *os.File // our ends of standard input and standard output

	// log is our end of standard error, as a plain non-blocking descriptor. As an os.File, it would wake the poller
	// of the runtime for each line that the program writes, even while no goroutine reads it.
	log int

	theirs [3]*os.File // the copy's ends, indexed by their descriptor in the copy
}

func openPipes() (p pipes, err error) {
	p.log = -1 // not open yet; see closeOurs
	p.theirs[0], p.input, err = os.Pipe()
	if err == nil {
		p.output, p.theirs[1], err = os.Pipe()
	}
	if err == nil {
		p.log, p.theirs[2], err = openLogPipe()
	}
	if err != nil {
		p.closeOurs()
		closeFiles(p.theirs[:]...)
	}
	return p, err
}

// openLogPipe opens the pipe for standard error. Our end is a duplicate of the descriptor that os.Pipe returns, so that
// no os.File owns it; see pipes.log. Even after an error, the caller must close each end that is not -1 or nil.
func openLogPipe() (ours int, theirs *os.File, err error) {
	reader, theirs, err := os.Pipe()
	if err != nil {
		return -1, nil, err
	}
	defer reader.Close()
	if ours, err = unix.FcntlInt(reader.Fd(), unix.F_DUPFD_CLOEXEC, 0); err != nil {
		return -1, theirs, err
	}
	return ours, theirs, syscall.SetNonblock(ours, true)
}

func (p pipes) closeOurs() {
	closeFiles(p.input, p.output)
	if p.log >= 0 {
		_ = unix.Close(p.log)
	}
}

// closeFiles closes files, which may be nil.
func closeFiles(files ...*os.File) {
	for _, file := range files {
		_ = file.Close()
	}
}

// output is the standard output of a copy. It can be made to return io.EOF even if a descendant of the copy keeps the
// pipe open.
type output struct {
	pipe *os.File

	mu   sync.Mutex    // held during a Read
	rest *bytes.Reader // what was in the pipe when it was closed; nil while it is open
}

func (o *output) Read(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.rest == nil {
		n, err := o.pipe.Read(b)
		isInterrupted := errors.Is(err, os.ErrDeadlineExceeded) // only interrupt sets a deadline
		if !isInterrupted {
			return n, err
		}
		o.keepRest()
	}
	return o.rest.Read(b)
}

// interrupt makes Read return what is in the pipe and then io.EOF, without waiting for more.
func (o *output) interrupt() {
	past := time.Unix(1, 0)
	_ = o.pipe.SetReadDeadline(past)
}

// close closes the pipe. What was in it can still be read.
func (o *output) close() {
	o.interrupt()
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.rest == nil {
		o.keepRest()
	}
}

// keepRest moves the contents of the pipe to o.rest, and closes the pipe.
func (o *output) keepRest() {
	var rest []byte
	withDescriptor(o.pipe, func(fd int) { rest = readRest(fd) })
	_ = o.pipe.Close()
	o.rest = bytes.NewReader(rest)
}

// withDescriptor calls use unless the file is closed. Unlike File.Fd, it leaves the file non-blocking.
func withDescriptor(file *os.File, use func(fd int)) {
	if raw, err := file.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { use(int(fd)) })
	}
}

// readRest returns what is in a non-blocking pipe. It stops after maxPipeBytes, in case a writer keeps filling the
// pipe.
func readRest(fd int) []byte {
	var rest []byte
	buffer := make([]byte, 16<<10)
	for len(rest) < maxPipeBytes {
		n := readAvailable(fd, buffer)
		if n == 0 {
			break
		}
		rest = append(rest, buffer[:n]...)
	}
	return rest
}

// readAvailable reads from a non-blocking pipe once. It returns 0 if the pipe is empty.
func readAvailable(fd int, buffer []byte) int {
	for {
		if n, err := unix.Read(fd, buffer); err != unix.EINTR {
			return max(n, 0)
		}
	}
}
