package judge

import (
	"bufio"
	"bytes"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"gossip/internal/judge/program"
)

// pipes is the standard input and output of a process. Any goroutine may use it.
type pipes struct {
	process program.Process
	killed  chan struct{} // closed by kill
	kill    func()        // kills the process; it may be called repeatedly
	ended   chan struct{} // closed when all output has been read
	wake    chan struct{} // has a value if there may be new input

	// backlog is the total size of the packets that are queued or being written to the process. Sizes are counted as
	// for maxBacklog; see packet.cost.
	backlog atomic.Int64

	mu         sync.Mutex
	input      []string // the queued input, as parts of lines
	inputCost  int64    // the part of backlog that is due to the packets in input
	unfinished unfinishedLine
	listener   func(message) // set by examine; if not nil, messages go to this function and not to the host
}

// unfinishedLine is output that no newline has ended yet.
type unfinishedLine struct {
	start string // the first bytes of the output; "" if there is no such output
	since time.Time
}

const (
	bufferSize = 16 << 10
	// exitGrace is how long a process may take to exit after it has closed its output, or after shutDown has closed
	// its input.
	exitGrace = time.Second
)

func newPipes(process program.Process) *pipes {
	p := &pipes{
		process: process,
		killed:  make(chan struct{}),
		ended:   make(chan struct{}),
		wake:    make(chan struct{}, 1),
	}
	p.kill = sync.OnceFunc(func() {
		close(p.killed)
		process.Kill()
	})
	return p
}

// write queues the parts of a line for the process, and adds cost to its backlog. It never blocks.
func (p *pipes) write(cost int64, parts ...string) {
	p.backlog.Add(cost)

	p.mu.Lock()
	p.input = append(p.input, parts...)
	p.inputCost += cost
	p.mu.Unlock()

	select {
	case p.wake <- struct{}{}:
	default:
	}
}

// writeInput passes the queued lines to the process, until the process is killed. If the process has closed its
// input, the lines are discarded.
func (h *host) writeInput(in *instance) {
	out := bufio.NewWriterSize(in.process, bufferSize)
	var parts []string
	// After a kill, the loop makes one last pass, which removes the remaining input from the backlog.
	for isKilled := false; !isKilled; {
		select {
		case <-in.wake:
		case <-in.killed:
			isKilled = true
		}

		in.mu.Lock()
		parts, in.input = in.input, parts[:0] // take the queued input, and leave the old buffer for reuse
		cost := in.inputCost
		in.inputCost = 0
		in.mu.Unlock()

		for _, part := range parts {
			// Errors are ignored. If the process has exited, readOutput reports that. If it only stops replying, the
			// clients report that.
			_, _ = out.WriteString(part)
		}
		_ = out.Flush()
		clear(parts)

		in.backlog.Add(-cost)
		h.network.backlog.Add(-cost)
	}
}

// readOutput passes the lines of a process to the host, and then reports its end.
func (h *host) readOutput(in *instance) {
	limit := min(maxLineSize, maxUnfinishedSize/len(h.nodes))
	buffer := make([]byte, 0, bufferSize)
	var messages []message

	for {
		// The buffer begins with the unfinished line of the previous read. Make room to read more after it.
		buffer = slices.Grow(buffer, bufferSize/2)
		kept := len(buffer)
		n, err := in.process.Read(buffer[kept:cap(buffer)])
		buffer = buffer[:kept+n]

		// Parse the complete lines, and move the unfinished rest to the front of the buffer.
		if i := bytes.LastIndexByte(buffer[kept:], '\n'); i >= 0 {
			end := kept + i + 1
			for line := range bytes.Lines(buffer[:end]) {
				messages = append(messages, h.parse(string(line)))
			}
			buffer = append(buffer[:0], buffer[end:]...)
		}

		in.noteUnfinished(buffer, len(messages) > 0)
		isTooLong := len(buffer) > limit
		if isTooLong {
			messages = append(messages, tooLongMessage(buffer, limit))
		}

		h.pass(in, messages)
		clear(messages)
		messages = messages[:0]
		if err != nil || isTooLong {
			break
		}
	}

	close(in.ended)
	h.reportEnd(in)
}

// noteUnfinished records rest, the output after the last newline. isNewLine says that a line has ended since the last
// call, so that rest does not continue the previous unfinished line.
func (p *pipes) noteUnfinished(rest []byte, isNewLine bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if isNewLine || p.unfinished.start == "" {
		p.unfinished.since = time.Now()
	}
	p.unfinished.start = strings.TrimSpace(string(rest[:min(len(rest), bufferSize)]))
}

// pass hands the messages of a process to its listener, or else to the host.
func (h *host) pass(in *instance, messages []message) {
	in.mu.Lock()
	listener := in.listener
	in.mu.Unlock()
	if listener != nil {
		for _, m := range messages {
			listener(m)
		}
		return
	}

	// A process that a fault has taken down is ignored, except that a leaving process may still send packets.
	h.do(func() {
		for i := 0; i < len(messages) && h.err == nil; i++ {
			m := &messages[i]
			isCurrent := in.node.instance == in
			isValidPacket := m.mistake == nil && m.dest.kind != clientAddress
			if isCurrent || (in.isLeaving && isValidPacket) {
				h.tick()
				h.receive(in, m)
			}
		}
	})
}

// reportEnd is called when the output of a process has ended. It fails the run, unless a fault has taken the process
// down.
func (h *host) reportEnd(in *instance) {
	at := time.Since(h.began)
	exited := make(chan string, 1)
	h.tasks.Go(func() { exited <- in.process.Wait() })

	how := "closed its standard output"
	select {
	case how = <-exited:
	case <-time.After(exitGrace):
	}

	h.do(func() {
		if in.node.instance == in { // the process is still the node's current one
			h.hasExit = true
			h.fail(h.endedError(in, how, at))
		}
	})
}
