package program

import (
	"bytes"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"golang.org/x/sys/unix"
)

// Each running copy of the program has a log. Logs are read in rounds, so that their cost does not depend on the
// number of lines. Each round reads at most one batch from each copy, which makes about 5 MB per second. A copy that
// writes faster has to wait.
const (
	logInterval   = 50 * time.Millisecond
	logBatchBytes = 256 << 10

	// maxLogRate limits the bytes per second that are read from all copies together.
	maxLogRate = 128 << 20

	// maxLargeLogPipes is how many copies get a pipe that holds a whole batch. The number is limited, because once the
	// pipes of a user hold more than 64 MiB together, Linux makes all further pipes tiny.
	maxLargeLogPipes = 64
)

// The limits of Process.LogTail.
const (
	tailLines = 15
	tailBytes = 4 << 10
)

// pauseAfterLogs returns the time until the next round, given the number of bytes that the last round has read.
func pauseAfterLogs(bytes int) time.Duration {
	return max(logInterval, time.Duration(bytes)*time.Second/maxLogRate)
}

// A log is the standard error of a copy.
type log struct {
	file *logFile          // nil if logs are not kept
	echo func(line string) // may be nil

	mu       sync.Mutex
	pipe     int // a non-blocking file descriptor
	isClosed bool

	// end holds the last tailBytes+1 bytes of the log: the tail, and the byte before it. That byte shows whether the
	// tail begins at the start of a line.
	end []byte

	unechoed []byte // the beginning of a line that has not been passed to echo yet

	// trace holds the part of the log that begins with the first stack trace, and has at most stackTraceBytes. It is
	// empty until the program writes a stack trace.
	trace []byte
}

// collect reads from the pipe once, and returns the number of bytes.
func (l *log) collect(buffer []byte) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isClosed {
		return 0
	}
	n := readAvailable(l.pipe, buffer)
	l.add(buffer[:n])
	return n
}

// add passes new output to the file and to echo, and updates l.trace and l.end. The caller holds l.mu.
func (l *log) add(b []byte) {
	if len(b) == 0 {
		return
	}
	if l.file != nil {
		l.file.write(b)
	}
	if l.echo != nil {
		l.echoLines(b)
	}
	l.noteStackTrace(b)

	const endBytes = tailBytes + 1
	l.end = append(l.end, lastBytes(b, endBytes)...)
	l.end = lastBytes(l.end, endBytes)
}

// noteStackTrace adds new output to l.trace, if the first stack trace begins in it or has begun before.
func (l *log) noteStackTrace(b []byte) {
	if len(l.trace) == 0 {
		b = fromStackTrace(slices.Concat(l.end, b)) // its first line may have begun in an earlier batch
	}

	room := stackTraceBytes - len(l.trace)
	l.trace = append(l.trace, b[:min(len(b), room)]...)
}

// echoLines echoes each line that ends in b. A very long line is echoed in pieces.
func (l *log) echoLines(b []byte) {
	for line := range bytes.Lines(b) {
		l.unechoed = append(l.unechoed, line...)
		isComplete := line[len(line)-1] == '\n'
		if isComplete || len(l.unechoed) > logBatchBytes {
			l.echo(strings.TrimRight(string(l.unechoed), "\r\n"))
			l.unechoed = l.unechoed[:0]
		}
	}
}

// tail returns the last lines, without their line ends. It includes what is still in the pipe.
func (l *log) tail() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.catchUp()
	return lastLines(l.end)
}

// stackTrace describes the first stack trace. It includes what is still in the pipe.
func (l *log) stackTrace() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.catchUp()
	return DescribeStackTrace(l.trace)
}

// catchUp adds what is in the pipe. The caller holds l.mu.
func (l *log) catchUp() {
	if !l.isClosed {
		l.add(readRest(l.pipe))
	}
}

// close reads the rest of the log, and closes the pipe.
func (l *log) close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.add(readRest(l.pipe))
	if len(l.unechoed) > 0 {
		l.echo(string(l.unechoed))
	}
	_ = unix.Close(l.pipe)
	l.isClosed = true
}

// lastLines returns at most tailLines lines from the last tailBytes of a log. A line that begins before these
// bytes starts with "...".
func lastLines(log []byte) []string {
	if len(log) == 0 {
		return nil
	}

	kept := lastBytes(log, tailBytes)
	omitted := len(log) - len(kept)
	ellipsis := ""
	if omitted > 0 && log[omitted-1] != '\n' {
		ellipsis = "..."
		// The cut may have split a UTF-8 character, so skip its remaining bytes.
		for i := 1; i < utf8.UTFMax && !utf8.RuneStart(kept[0]); i++ {
			kept = kept[1:]
		}
	}

	kept = bytes.TrimSuffix(kept, []byte("\n"))
	lines := strings.Split(ellipsis+string(kept), "\n")
	lines = lines[max(0, len(lines)-tailLines):]
	for i := range lines {
		lines[i] = strings.TrimSuffix(lines[i], "\r")
	}
	return lines
}

func lastBytes(b []byte, n int) []byte { return b[max(0, len(b)-n):] }
