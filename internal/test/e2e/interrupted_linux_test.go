package e2e

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/base/problem"
	"gossip/internal/cluster"
	"gossip/internal/test/testenv"
)

// picture describes the network as the next command finds it. It numbers the nodes from 0, so that a node
// that was removed and added again looks the same.
func (l *lab) picture() string {
	network, err := cluster.StateDir{Path: l.dir}.Open(l.name)
	if errors.Is(err, problem.NotRunning) {
		return fmt.Sprint(l.processes(), " processes")
	}
	require.NoError(l, err)
	nodes, err := network.Nodes(testenv.Patience(l.T))
	require.NoError(l, err)
	text := fmt.Sprint(l.processes(), " processes, ", len(network.Record().Faults), " faults")
	for _, node := range nodes {
		text += "; " + string(node.State)
		for _, p := range node.Status.Peers {
			rank := slices.IndexFunc(nodes, func(n cluster.NodeInfo) bool { return n.ID == p.ID })
			text += fmt.Sprint(" ", rank, p.Conditions)
		}
	}
	return text
}

func (l *lab) processes() (count int) {
	paths, _ := filepath.Glob("/proc/[0-9]*")
	for _, path := range paths {
		if line, _ := os.ReadFile(path + "/cmdline"); bytes.Contains(line, []byte("--network\x00"+l.name)) {
			count++
		}
	}
	return count
}

// change is a command for a ring of 4 nodes, and the commands that must come before it, or undo it. LAST is
// the node with the highest id.
type change struct{ before, line, undo string }

func changes() []change {
	const start, add = "start-network circular -n 4 --ports-origin 0", "add-node --peers 1,3 --port 0"
	const resume = "start-network --resume --ports-origin 0"
	return []change{
		{"stop-network", start, "stop-network"},
		{"stop-network", resume, "stop-network"},
		{"", "stop-network", resume},
		{"", add, "remove-node LAST"},
		{add, "remove-node LAST --rewire", "disconnect 1 3;" + add},
		{"", "restart-node 2", ""},
		{"", "connect 1 3", "disconnect 1 3"},
		{"", "disconnect 1 2", "connect 1 2"},
		{"", "restructure-network star", "restructure-network circular"},
		{"", "fault crash 2", "heal"},
		{"fault crash 2;fault pause 3;fault partition 1", "heal",
			"fault crash 2;fault pause 3;fault partition 1"},
	}
}

func (l *lab) expand(line string) string {
	if !strings.Contains(line, "LAST") {
		return line
	}
	nodes := l.network().Record().Nodes
	return strings.Replace(line, "LAST", strconv.Itoa(nodes[len(nodes)-1].ID), 1)
}

func (l *lab) doAll(lines string) {
	for line := range strings.FieldsFuncSeq(lines, func(r rune) bool { return r == ';' }) {
		l.do(l.expand(line))
	}
}

// try runs a change once, and returns the pictures before and after, and how long it took. Then it undoes it.
func (l *lab) try(c change) (before, after string, took time.Duration) {
	l.start("circular -n 4 --durable")
	l.do("send-message 1 hello --wait")
	l.doAll(c.before)
	before, began := l.picture(), time.Now()
	l.doAll(c.line)
	took, after = time.Since(began), l.picture()
	l.doAll(c.undo)
	return before, after, took
}

// requireOldOrNew fails unless a change was made completely or not at all, and then restores the old state.
func (l *lab) requireOldOrNew(c change, before, after string, output fmt.Stringer, failure error) {
	if now := l.picture(); now != before || failure == nil {
		require.NotContains(l, output.String(), "nothing was changed")
		require.Equal(l, after, now, "before: %s\nthe command said: %s", before, output)
		l.doAll(c.undo)
	}
}

func (l *lab) commandsAreInterrupted() {
	for _, c := range changes() {
		sub(l.T, c.line, func(l *lab) {
			before, after, took := l.try(c)
			for i := range 100 {
				random := rand.New(rand.NewPCG(1, uint64(i)))
				cmd, output := l.command(l.expand(c.line)), new(strings.Builder)
				cmd.Stderr = output
				require.NoError(l, cmd.Start())
				signal, began := []os.Signal{os.Kill, os.Kill, os.Interrupt}[i%3], time.Now()
				timer := time.AfterFunc(time.Duration(random.Int64N(int64(took))),
					func() { _ = cmd.Process.Signal(signal) })
				err := cmd.Wait()
				if timer.Stop() { // too late: aim better
					require.NoError(l, err, "%s", output)
					took = time.Since(began)
				}
				l.requireOldOrNew(c, before, after, output, err)
			}
			if !strings.Contains(c.line, "start-network circular") { // a new network has no messages
				l.doAll(c.line)
				if c.line == "stop-network" {
					l.doAll(c.undo)
				}
				l.await("get-messages 4", "hello")
			}
		})
	}
}

// fillDisk leaves so many pages free. It returns the function that makes room again.
func (l *lab) fillDisk(free int) func() {
	path := filepath.Join(l.dir, "filler")
	require.ErrorIs(l, os.WriteFile(path, make([]byte, 1<<20), 0o600), unix.ENOSPC)
	info, err := os.Stat(path)
	require.NoError(l, err)
	require.NoError(l, os.Truncate(path, info.Size()-int64(free*os.Getpagesize())))
	return func() { require.NoError(l, os.Remove(path)) }
}

func (l *lab) mountSmallDisk() {
	l.needRoot()
	err := unix.Mount("tmpfs", l.dir, "tmpfs", 0, "size=1m")
	if err == unix.EPERM {
		l.Skip("root may not mount here, as in most containers")
	}
	require.NoError(l, err)
	l.Cleanup(func() { assert.NoError(l, unix.Unmount(l.dir, unix.MNT_DETACH)) })
}

func (l *lab) diskIsFull() {
	for _, c := range changes() {
		sub(l.T, c.line, func(l *lab) {
			l.mountSmallDisk()
			before, after, _ := l.try(c)
			for free := range 4 {
				makeRoom := l.fillDisk(free)
				output, err := l.command(l.expand(c.line)).CombinedOutput()
				makeRoom()
				l.requireOldOrNew(c, before, after, bytes.NewBuffer(output), err)
			}
		})
	}
	sub(l.T, "send-message", func(l *lab) {
		l.mountSmallDisk()
		l.start("line -n 1 --durable")
		makeRoom := l.fillDisk(0)
		assert.Contains(l, l.say(1, "/NEW:1|"+strings.Repeat("x", 100_000)), "no space left")
		assert.Contains(l, l.say(1, "/NEW:1|refused"), "no space left")
		makeRoom()
		l.do("send-message 1 later")
		l.kill(1)
		assert.NotContains(l, l.do("start-network --resume --seed 1"), "damaged")
		assert.Equal(l, 2, l.status(1).Messages)
	})
}
