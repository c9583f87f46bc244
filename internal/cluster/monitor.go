package cluster

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/real/proc"
)

// A Monitor finds the nodes that have ended or are suspended, although their Network has not crashed or paused
// them. Any goroutine may use it, also while the Network applies faults.
type Monitor struct {
	dir statedir.NetworkDir

	mu    sync.Mutex
	nodes []monitoredNode // the nodes, in the order of the record
}

// monitoredNode is the current process of a node, and what the Network has done to it.
type monitoredNode struct {
	proc.Process
	isCrashed, isPaused bool
}

// Monitor begins to monitor a network that this process has started on this machine. The Monitor follows the faults
// of n and n.Kill. It does not follow other changes, or those of another Network.
func (n *Network) Monitor() *Monitor {
	n.monitor = &Monitor{dir: n.dir}
	for _, node := range n.record.Nodes {
		n.monitor.nodes = append(n.monitor.nodes, monitoredNode{Process: statedir.ProcessOf(node)})
	}
	return n.monitor
}

// Check fails if a node has ended or is suspended without a fault. The error names the first such node and the cause.
func (m *Monitor) Check() error {
	for i := range m.nodes {
		if err := m.checkNode(i); err != nil {
			return err
		}
	}
	return nil
}

// checkNode checks m.nodes[i]. It locks for one node at a time, so that a check of many nodes does not delay a fault.
func (m *Monitor) checkNode(i int) error {
	m.mu.Lock()
	defer m.mu.Unlock()

	node := m.nodes[i]
	if node.isCrashed {
		return nil
	}

	status := node.Inspect()
	switch {
	case !status.Alive:
		return m.endedError(node.Process)
	case status.Suspended && !node.isPaused:
		return &problem.Error{
			Kind: problem.TimedOut,
			Text: fmt.Sprintf("node %d was suspended from outside (SIGSTOP)", node.Node),
			Hint: "repeat the command; to study pauses, give gossip run a fault like 'pause 3'",
		}
	}
	return nil
}

func (m *Monitor) endedError(p proc.Process) error {
	err := &problem.Error{
		Kind: problem.Failed,
		Text: fmt.Sprintf("node %d %s", p.Node, p.HowEnded()),
		Hint: "no fault caused this; repeat the command, with fewer nodes if memory is short",
	}

	log, _ := os.ReadFile(m.dir.LogPath(p.Node)) // the error is useful without the log, too
	if entry := lastEntry(string(log)); entry != "" {
		const maxLength = 200
		err.Text += "\nits log ends with: " + text.Excerpt(entry, maxLength)
	}
	return err
}

// lastEntry returns the line of a node's log that best explains why the node has ended, or "" if no line does. If the
// log ends with plain text, such as an error or a stack trace, that is the first line of the text.
func lastEntry(log string) string {
	lines := strings.Split(strings.TrimSpace(log), "\n")
	plain := ""
	for _, line := range slices.Backward(lines) {
		if strings.HasPrefix(line, "time=") {
			break
		}
		if line != "" {
			plain = line
		}
	}
	if plain != "" {
		return plain
	}

	// Other entries, such as a warning of a lost link, would suggest a cause where there is none.
	_, entry, _ := strings.Cut(lines[len(lines)-1], " ") // cuts off the time
	if strings.HasPrefix(entry, "level=ERROR") || strings.Contains(entry, `msg="node stopped"`) {
		return entry
	}
	return ""
}

// expect notes the state into which a signal puts some nodes. m may be nil.
func (m *Monitor) expect(ids []int, sig unix.Signal) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	for i := range m.nodes {
		node := &m.nodes[i]
		if !slices.Contains(ids, node.Node) {
			continue
		}
		switch sig {
		case unix.SIGKILL, unix.SIGTERM:
			node.isCrashed = true
		case unix.SIGSTOP:
			node.isPaused = true
		case unix.SIGCONT:
			node.isPaused = false
		}
	}
}

// followRestarts monitors the new processes in a record instead of those that they replace. m may be nil.
func (m *Monitor) followRestarts(rec *record.Network) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()

	for i, old := range m.nodes {
		node, err := rec.Node(old.Node)
		if err == nil && statedir.ProcessOf(node) != old.Process {
			m.nodes[i] = monitoredNode{Process: statedir.ProcessOf(node)}
		}
	}
}
