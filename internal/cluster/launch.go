package cluster

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"gossip/internal/human"
	"gossip/internal/problem"
	"gossip/internal/wire"

	"golang.org/x/sys/unix"
)

// killWait limits the wait after SIGKILL. Only a process that hangs inside the kernel needs longer than a
// moment.
const killWait = 5 * time.Second

// A launch is a set of node processes that are being started. They notice if the starter dies, because only
// it holds the other end of their lifeline.
type launch struct {
	*Network
	next         *State   // of the network; spawn records the processes in it
	null         *os.File // standard input of the nodes
	gate         *os.File // closed when all nodes are ready
	gateRead     *os.File // its other end, for the nodes
	ready        *os.File // the nodes report here that they are ready
	readyWrite   *os.File // its other end, for the nodes
	lifelineRead *os.File // the end of the lifeline that the nodes read
	children     []*process
}

// launch starts processes for nodes of next: do has to spawn them, to wait until they are ready, and to save
// the state. Afterwards they run on if the state file has them; else they are killed.
func (n *Network) launch(next *State, do func(l *launch) error) (err error) {
	next.BootNS = max(next.BootNS, time.Now().UnixNano()-int64(uptime()))
	l := &launch{Network: n, next: next}
	var lifeline *os.File
	defer func() {
		for _, f := range []*os.File{l.null, l.gate, l.gateRead, l.ready, l.readyWrite, l.lifelineRead} {
			f.Close() // does nothing if f is nil
		}
		for _, c := range l.children {
			c.close()
		}
	}()
	if l.null, err = os.Open(os.DevNull); err == nil {
		l.gateRead, l.gate, err = os.Pipe()
	}
	if err == nil {
		l.ready, l.readyWrite, err = os.Pipe()
	}
	if err == nil {
		l.lifelineRead, lifeline, err = os.Pipe()
	}
	if err != nil {
		return problem.Wrap(err, "prepare to spawn nodes")
	}
	switch err = do(l); {
	case err != nil && !l.isRecorded():
		err = errors.Join(err, l.killAll())
	case n.endWithParent:
		n.lifelines = append(n.lifelines, lifeline)
		return err
	default:
		// A node that gets no byte reads the state file, which takes longer.
		_ = lifeline.SetWriteDeadline(time.Now().Add(killWait))
		_, _ = lifeline.Write(make([]byte, len(l.children)))
	}
	lifeline.Close()
	return err
}

func (l *launch) isRecorded() bool {
	if len(l.children) == 0 {
		return false
	}
	first := l.children[0].node // all are recorded at once
	return l.dir.stateWith(l.next.Network, first.ID, first.PID) != nil
}

// spawn starts the process of one node on its bound port. It closes the port here, so that the port is
// free when the node has died. The node has a session of its own, so that Ctrl-C in the starter's terminal
// does not reach it. It gets none of the starter's streams, so that nobody who reads them waits for the
// node.
func (l *launch) spawn(node *NodeState, p port, peers []wire.Peer) error {
	defer p.close()
	program := l.dir.Executable
	if program == "" {
		var err error
		if program, err = os.Executable(); err != nil {
			return problem.Wrap(err, "find the gossip program")
		}
	}
	// A restarted node appends to the old log, which may tell why the old process ended.
	path := l.dir.logPath(l.next.Network, node.ID)
	log, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return problem.Wrap(err, "open the log of node %d", node.ID)
	}
	defer log.Close()
	info := wire.AppendJSON(nil, spawnInfo{l.dir, l.next.Network, *node, l.next.BootNS, l.endWithParent})
	line := l.next.commandLine(program, *node, peers)
	if l.next.Durable {
		line = append(line, "--durable", l.journalDir())
	}
	files := []*os.File{l.null, log, log, p.file, l.readyWrite, l.lifelineRead, l.lock.File}
	if l.next.HasMembership() {
		contacts, err := l.contactsFile(node.ID)
		if err != nil {
			return stateFailed(err, "write the contacts of node %d", node.ID)
		}
		defer contacts.Close()
		line, files = append(line, "--key-file", l.keyPath()), append(files, p.udp, contacts, l.gateRead)
	}
	started, err := os.StartProcess(program, line, &os.ProcAttr{
		Dir:   "/", // so that other file systems can be unmounted
		Env:   append(environment(os.Environ()), handoverVariable+"="+string(info)),
		Files: files,
		Sys:   &syscall.SysProcAttr{Setsid: true},
	})
	if err != nil {
		return problem.Wrap(err, "spawn node %d", node.ID)
	}
	node.PID = started.Pid
	if node.StartTime, err = startTime(node.PID); err != nil {
		_ = started.Kill()
		_, _ = started.Wait()
		return problem.Wrap(err, "identify the process of node %d", node.ID)
	}
	l.children = append(l.children, &process{node: *node, handle: started})
	return nil
}

// environment returns the environment of a node. The nodes run in parallel already, so each uses one
// processor unless GOMAXPROCS is set: 16 nodes on two cores then need a fifth less memory, and messages
// arrive everywhere sooner.
func environment(own []string) []string {
	const processors = "GOMAXPROCS="
	if slices.ContainsFunc(own, func(entry string) bool { return strings.HasPrefix(entry, processors) }) {
		return own
	}
	return append(slices.Clone(own), processors+"1")
}

func (s *State) commandLine(program string, node NodeState, peers []wire.Peer) []string {
	line := []string{program, "node", "--inherit", "--id", strconv.Itoa(node.ID), "--listen", node.Addr,
		"--network", s.Network, "--run", s.StartID, "--max-nodes", strconv.Itoa(s.MaxNodes),
		"--num-nodes", strconv.Itoa(s.StartNodes)}
	if s.Protocol != "" {
		line = append(line, "--protocol", s.Protocol)
	}
	for _, name := range slices.Sorted(maps.Keys(s.Params)) {
		line = append(line, "--param", name+"="+s.Params[name])
	}
	line = append(line, s.NodeArgs...)
	if s.HasMembership() {
		return append(line, "--membership", s.Membership)
	}
	for _, p := range peers {
		word := fmt.Sprintf("%d=%s", p.ID, p.Addr)
		if p.Weight != 0 {
			word += "@" + strconv.FormatFloat(p.Weight, 'f', -1, 64)
		}
		line = append(line, "--peer", word)
	}
	return line
}

// waitReady waits for "ready <id>" from every node. It fails when one ends or reports
// "fail <id> <reason>". progress may be nil.
func (l *launch) waitReady(ctx context.Context, timeout time.Duration,
	progress func(ready, total int)) error {
	l.readyWrite.Close() // the nodes hold the other ends
	waiting := make(map[int]bool, len(l.children))
	for _, c := range l.children {
		waiting[c.node.ID] = true
	}
	reports := bufio.NewReader(l.ready)
	line := ""          // the beginning of a report
	ended, how := 0, "" // a node whose process has ended
	for deadline := time.Now().Add(timeout); len(waiting) > 0; {
		if ctx.Err() != nil {
			return problem.Wrap(context.Cause(ctx), "wait until the nodes are ready")
		}
		if time.Now().After(deadline) {
			ids := slices.Sorted(maps.Keys(waiting))
			return &problem.Error{Kind: problem.TimedOut,
				Text: fmt.Sprintf("%d of %s were not ready after %v: %s%s", len(ids),
					human.Count(len(l.children), "node"), timeout, human.Ranges(ids), l.logTail(ids[0])),
				Hint: "nothing new was left running; on a busy machine, start fewer nodes"}
		}
		_ = l.ready.SetReadDeadline(time.Now().Add(pollEvery))
		piece, err := reports.ReadString('\n')
		line += piece
		switch {
		case err == nil:
			verb, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
			digits, reason, _ := strings.Cut(rest, " ")
			id, _ := strconv.Atoi(digits)
			line = ""
			switch verb { // a node that reports anything else times out
			case "fail":
				return l.startError(id, human.Printable(reason))
			case "ready":
				delete(waiting, id)
				if progress != nil {
					progress(len(l.children)-len(waiting), len(l.children))
				}
			}
		case ended != 0: // its last report has been read
			return l.startError(ended, how)
		default:
			ended, how = l.firstEnded()
			if err == io.EOF { // all nodes have closed the pipe
				time.Sleep(pollEvery)
			}
		}
	}
	return l.gate.Close()
}

func (l *launch) startError(id int, reason string) error {
	return &problem.Error{Kind: problem.Failed,
		Text: fmt.Sprintf("node %d did not start: %s%s", id, reason, l.logTail(id)),
		Hint: "nothing new was left running"}
}

// firstEnded returns a node whose process has ended, and how it ended; 0 if there is none.
func (l *launch) firstEnded() (id int, how string) {
	for _, c := range l.children {
		status, ended := reap(c.node.PID)
		switch {
		case !ended:
		case status.Signaled():
			return c.node.ID, fmt.Sprintf("it was ended by a signal (%s)", status.Signal())
		default:
			return c.node.ID, fmt.Sprintf("it ended with exit status %d", status.ExitStatus())
		}
	}
	return 0, ""
}

// logTail returns the last lines of a node's log, to be added to an error.
func (l *launch) logTail(id int) string {
	const maxLines, maxBytes = 6, 4096
	log, err := os.Open(l.dir.logPath(l.next.Network, id))
	if err != nil {
		return ""
	}
	defer log.Close()
	_, _ = log.Seek(-maxBytes, io.SeekEnd) // fails if the log is shorter: then all of it is read
	end, _ := io.ReadAll(log)
	lines := strings.Split(strings.TrimSpace(string(end)), "\n")
	if lines[0] == "" {
		return ""
	}
	text := fmt.Sprintf("; the end of the log of node %d:", id)
	for _, line := range lines[max(0, len(lines)-maxLines):] {
		text += "\n  " + human.Printable(line)
	}
	return text
}

func (l *launch) killAll() error {
	for _, c := range l.children {
		_ = c.signal(unix.SIGKILL)
	}
	ctx, cancel := context.WithTimeout(context.Background(), killWait)
	defer cancel()
	for _, c := range l.children {
		if err := c.wait(ctx); err != nil {
			return problem.Wrap(err, "wait for the end of node %d (process %d)", c.node.ID, c.node.PID)
		}
	}
	return nil
}
