package e2e

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/test/testenv"
)

// A nodeWait is a command that waits for nodes, in a network that makes it wait for seconds or forever.
type nodeWait struct {
	flags string // the flags of a complete graph of 3 nodes; "" if the command starts the network
	setup string // commands that follow the start, separated by ";"
	line  string // the waiting command

	hasBegun  func(*waitingCommand, record.Network) bool
	holdsLock bool // stop-network waits for the command, which may then succeed

	victim       int    // the node to kill
	codeForDeath int    // the exit code after its death
	textForDeath string // the report of its death
}

// nodeWaits lists every command that waits for nodes, once for each thing that it waits for. The other commands await
// single replies, or follow a network until it ends.
func nodeWaits() []nodeWait {
	const mesh, slow = "--protocol gossipsub", "fault --latency=6s"
	const data = "send-message 1 hello --wait;" + slow
	const notCounted = "note: node 3 is dead and not counted"

	// started is for a command that starts the process of the victim, and bystander for any other change.
	started := func(victim int, w nodeWait) nodeWait {
		w.victim = victim
		w.codeForDeath = exitFailed
		w.textForDeath = fmt.Sprintf("error: .*node %d (died|is dead|does not answer)", victim)
		return w
	}
	bystander := func(w nodeWait) nodeWait {
		w.flags = mesh
		w.victim = 3
		w.textForDeath = "warning: node 3 died"
		return w
	}

	return []nodeWait{
		{flags: "--protocol flood", setup: "fault partition 3", line: "send-message 1 hello --wait --timeout 5m",
			hasBegun: hasPrinted("waiting up to"), victim: 3, textForDeath: notCounted},
		started(3, nodeWait{line: "start-network full -n 3 --ports-origin 0 --latency 6s " + mesh, hasBegun: isRunning}),
		{flags: "--protocol flood", setup: "fault partition 3", line: "send-message 1 - --wait --timeout 5m",
			hasBegun: hasPrinted("waiting up to"), victim: 3, textForDeath: notCounted},
		started(3, nodeWait{flags: mesh + " --durable", setup: slow + ";stop-network", line: "start-network --resume",
			hasBegun: isRunning}),

		started(4, nodeWait{flags: mesh, setup: slow, line: "add-node --peers 1", hasBegun: hasLinks(4, 1),
			holdsLock: true}),
		started(4, nodeWait{flags: "--protocol flood", setup: data, line: "add-node --peers 1",
			hasBegun: hasLinks(4, 1), holdsLock: true}),
		started(3, nodeWait{flags: mesh, setup: slow + ";fault crash 3", line: "restart-node 3",
			hasBegun: hasLinks(3, 2), holdsLock: true}),
		started(3, nodeWait{flags: "--protocol flood", setup: data + ";fault crash 3", line: "restart-node 3",
			hasBegun: hasLinks(3, 2), holdsLock: true}),
		started(3, nodeWait{flags: mesh, setup: slow + ";fault crash 3", line: "heal", hasBegun: hasLinks(3, 2)}),
		started(3, nodeWait{flags: "--protocol flood", setup: data + ";fault crash 3", line: "heal",
			hasBegun: hasLinks(3, 2)}),
		started(3, nodeWait{flags: "--protocol flood", setup: data + ";fault crash 3", line: "fault restart 3",
			hasBegun: hasLinks(3, 2)}),

		bystander(nodeWait{setup: slow, line: "fault reset 1", hasBegun: hasPrinted("reset")}),
		bystander(nodeWait{setup: slow, line: "remove-node 2", hasBegun: hasLinks(1, 1), holdsLock: true}),
		bystander(nodeWait{setup: "disconnect 1 2;" + slow, line: "connect 1 2", hasBegun: hasLinks(1, 2),
			holdsLock: true}),
		bystander(nodeWait{setup: slow, line: "disconnect 1 2", hasBegun: hasLinks(1, 1), holdsLock: true}),
		bystander(nodeWait{setup: slow, line: "restructure-network star", hasBegun: hasLinks(2, 1), holdsLock: true}),
		bystander(nodeWait{setup: slow, line: "subscribe 1 news", hasBegun: hasTopics("news")}),
		bystander(nodeWait{setup: "subscribe 1 news;" + slow, line: "unsubscribe 1 news", hasBegun: hasTopics("")}),

		{flags: "--preset cassandra --param interval=50ms",
			setup: "locate --wait;fault partition 3;add-node --peers 1;locate --wait --node 1,2,4",
			line:  "locate --wait --timeout 5m", hasBegun: hasPrinted("node"),
			victim: 3, textForDeath: "No answer from node 3 .crashed"},
		{flags: "--protocol flood", setup: "fault partition 3", line: "bench --from 1 --messages 1 --timeout 5m",
			hasBegun: hasMessage, victim: 3, textForDeath: "warning: node 3 exited"},
		{line: "run full -n 3 --latency 6s --from 1", hasBegun: hasMessage,
			victim: 3, codeForDeath: exitFailed, textForDeath: "node 3 was killed"},
		{line: "compare full -n 3 --latency 6s", hasBegun: hasMessage,
			victim: 3, codeForDeath: exitFailed, textForDeath: "node 3 was killed"},
	}
}

func TestLongWaits(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	t.Run("all", TestADisturbedWaitReportsWhatHappened)
}

func TestADisturbedWaitReportsWhatHappened(t *testing.T) {
	t.Parallel()
	waits := nodeWaits()
	for _, number := range testenv.Cases(t, 2, len(waits)) {
		w := waits[number]
		name := w.line + " with " + w.flags

		sub(t, name+": stop", func(l *lab) {
			cmd := l.beginWait(w)
			wanted := []int{exitNotRunning}
			if w.holdsLock {
				wanted = append(wanted, 0)
			}
			if w.hasOwnNetwork() {
				wanted = append(wanted, exitFailed)
			}

			_ = l.command("stop-network").Run() // fails as busy if the command holds the lock for too long
			assert.Contains(l, wanted, cmd.exitCode(), cmd.output())
			assert.NotContains(l, cmd.output(), "100%)")
		})

		sub(t, name+": kill", func(l *lab) {
			cmd := l.beginWait(w)
			l.kill(w.victim)
			assert.Equal(l, w.codeForDeath, cmd.exitCode(), cmd.output())
			assert.Regexp(l, w.textForDeath, cmd.output())
		})

		sub(t, name+": interrupt", func(l *lab) {
			cmd := l.beginWait(w)
			require.NoError(l, cmd.Process.Signal(os.Interrupt))
			assert.Equal(l, exitInterrupted, cmd.exitCode(), cmd.output())
			if strings.HasPrefix(w.line, "start-network") {
				assert.Contains(l, cmd.output(), "the network is running")
				assert.Equal(l, "running,running,running", l.field("list-nodes", "nodes.*.state"))
			}
		})
	}
}

func TestLongInterruptedRestartNamesTheRemainingNodes(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	cmd := newLab(t).beginWait(nodeWait{flags: "--protocol gossipsub", setup: "fault --latency=6s;fault crash 3",
		line: "restart-node all", hasBegun: hasLinks(3, 2)})

	require.NoError(t, cmd.Process.Signal(os.Interrupt))
	assert.Equal(t, exitInterrupted, cmd.exitCode())
	assert.Contains(t, cmd.output(), "interrupted before the restart of nodes 1, 2")
}

// hasOwnNetwork reports whether the command runs a network in a temporary directory.
func (w nodeWait) hasOwnNetwork() bool {
	return slices.Contains([]string{"run", "compare"}, strings.Fields(w.line)[0])
}

// waitingCommand is a command that runs in the background.
type waitingCommand struct {
	*exec.Cmd
	lab  *lab
	path string // the file with its output
}

// beginWait prepares the network, starts the command, and returns when the command waits.
func (l *lab) beginWait(w nodeWait) *waitingCommand {
	if w.flags != "" {
		l.start("full -n 3 " + w.flags)
	}
	l.doAll(w.setup)

	temp := l.TempDir()
	cmd := &waitingCommand{Cmd: l.command(w.line), lab: l, path: filepath.Join(temp, "output")}
	out, err := os.Create(cmd.path)
	require.NoError(l, err)
	defer out.Close()

	cmd.Env = append(cmd.Env, "TMPDIR="+temp)
	cmd.Stdin = strings.NewReader("a\nb\n")
	cmd.Stdout = out
	cmd.Stderr = out
	require.NoError(l, cmd.Start())
	l.Cleanup(func() { _ = cmd.Process.Kill() })

	testenv.Until(l.T, func() error {
		if own, _ := filepath.Glob(filepath.Join(temp, "gossip-run-*")); own != nil {
			l.dir = own[0]
			l.name = "run"
		}

		network, err := cluster.StateDir{Path: l.dir}.Open(l.name)
		if err == nil && w.hasBegun(cmd, network.Record()) {
			return nil
		}
		return errors.Join(err, errors.New("the command does not wait: "+cmd.output()))
	})
	return cmd
}

func (c *waitingCommand) output() string {
	out, _ := os.ReadFile(c.path)
	return string(out)
}

// exitCode waits for the end of the command.
func (c *waitingCommand) exitCode() int {
	_ = c.Wait()
	return c.ProcessState.ExitCode()
}

func isRunning(*waitingCommand, record.Network) bool { return true }

func hasMessage(c *waitingCommand, _ record.Network) bool { return c.lab.status(1).Messages > 0 }

func hasPrinted(text string) func(*waitingCommand, record.Network) bool {
	return func(c *waitingCommand, _ record.Network) bool { return strings.Contains(c.output(), text) }
}

func hasTopics(topics string) func(*waitingCommand, record.Network) bool {
	return func(_ *waitingCommand, rec record.Network) bool {
		return rec.Nodes[0].Topics == topics && !rec.Changing
	}
}

// hasLinks waits for a node that has a number of peers, and a link to each.
func hasLinks(id, peers int) func(*waitingCommand, record.Network) bool {
	return func(c *waitingCommand, _ record.Network) bool {
		return slices.ContainsFunc(c.lab.network().Survey(c.lab.Context()), func(node cluster.NodeInfo) bool {
			return node.ID == id && len(node.Peers) == peers && len(node.Down) == 0
		})
	}
}
