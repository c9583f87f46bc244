package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
)

// TestSavedLists checks that durable nodes keep what clients have changed. TestModel mixes this with other steps.
func TestSavedLists(t *testing.T) {
	t.Parallel()
	for name, test := range testenv.SampleByName(5, map[string]func(*lab){
		"all get SIGTERM":            func(l *lab) { l.allGetSignal(unix.SIGTERM) },
		"all get SIGKILL":            func(l *lab) { l.allGetSignal(unix.SIGKILL) },
		"one is killed":              (*lab).changedNodeIsKilled,
		"it restarts meanwhile":      (*lab).clientSubscribesDuringRestart,
		"a resume fails":             (*lab).resumeFailsAfterChanges,
		"the nodes run on slices":    (*lab).changedNodesRunOnSlices,
		"a file is damaged":          (*lab).savedFileIsDamaged,
		"a file is of an old run":    (*lab).savedFileIsOutdated,
		"the file cannot be written": (*lab).savedFileCannotBeWritten,
	}) {
		sub(t, name, test)
	}
}

// startAndChange starts a durable line of three nodes, in which clients then move node 1 and its subscription.
func (l *lab) startAndChange() {
	l.start("line -n 3 --durable --subscribe old")
	ctx := testenv.Patience(l.T)
	one, two, three := l.client(1), l.client(2), l.client(3)

	require.NoError(l, one.Unsubscribe(ctx, []string{"old"}))
	require.NoError(l, one.Subscribe(ctx, []string{"new"}))
	require.NoError(l, one.RemovePeer(ctx, 2))
	require.NoError(l, two.RemovePeer(ctx, 1))
	_, err := one.AddPeer(ctx, wire.Peer{ID: 3, Addr: l.node(3).Addr})
	require.NoError(l, err)
	_, err = three.AddPeer(ctx, wire.Peer{ID: 1, Addr: l.node(1).Addr})
	require.NoError(l, err)
}

func (l *lab) client(id int) *client.Client {
	c := dialNode(l.T, l.network(), id)
	l.Cleanup(func() { _ = c.Close() })
	return c
}

func (l *lab) assertChanged() {
	l.Helper()
	assert.Equal(l, "[3],[3],[1,2]", l.field("list-nodes", "nodes.*.peers"))
	assert.Equal(l, "new,old,old", l.field("list-nodes", "nodes.*.topics.0"))
}

func (l *lab) savedFile(id int) string {
	journals := filepath.Dir(l.network().JournalPath(id))
	return filepath.Join(journals, fmt.Sprintf("node-%d.json", id))
}

func (l *lab) allGetSignal(signal unix.Signal) {
	l.startAndChange()
	l.end(signal, 1, 2, 3)
	l.do("start-network --resume --ports-origin 0")
	l.assertChanged()
}

// A command's change at the dead node is newer than the node's file.
func (l *lab) changedNodeIsKilled() {
	l.startAndChange()
	l.kill(1)
	assert.Equal(l, "[1],[2,3]", l.field("list-topics", "topics.*.subscribers"))
	l.do("restart-node 1")
	l.assertChanged()

	l.kill(1)
	l.do("unsubscribe 1 new")
	l.do("restart-node 1")
	assert.Empty(l, l.status(1).Topics)
}

// The client subscribes until the old process refuses, which is long after the command has asked that process.
func (l *lab) clientSubscribesDuringRestart() {
	l.start("line -n 2 --durable")
	c := l.client(1)
	restart := l.command("restart-node 1")
	require.NoError(l, restart.Start())

	var acknowledged []string
	for i := range gossip.MaxTopics {
		topic := fmt.Sprint("topic-", i)
		if c.Subscribe(testenv.Patience(l.T), []string{topic}) != nil {
			break
		}
		acknowledged = append(acknowledged, topic)
	}

	require.NoError(l, restart.Wait())
	assert.Subset(l, l.status(1).Topics, acknowledged)
}

// The processes of the failed resume have replaced the files.
func (l *lab) resumeFailsAfterChanges() {
	l.startAndChange()
	journal := l.network().JournalPath(3)
	l.do("stop-network")

	require.NoError(l, os.Remove(journal))
	require.NoError(l, os.Mkdir(journal, 0o700))
	l.fails(1, "start-network --resume --ports-origin 0")

	require.NoError(l, os.Remove(journal))
	l.do("start-network --resume --ports-origin 0")
	l.assertChanged()
}

func (l *lab) changedNodesRunOnSlices() {
	l.useSlices()
	l.startAndChange()
	l.kill(1)
	l.do("restart-node 1")
	l.assertChanged()

	require.NoError(l, l.client(2).Subscribe(testenv.Patience(l.T), []string{"other"}))
	l.do("stop-network")
	l.do("start-network --resume --ports-origin 0")
	l.assertChanged()
	assert.Equal(l, []string{"old", "other"}, l.status(2).Topics)
}

func (l *lab) savedFileIsDamaged() {
	l.startAndChange()
	path := l.savedFile(1)
	l.kill(1, 2, 3) // a stop would ask the nodes, and so not depend on the file

	require.NoError(l, os.Truncate(path, 20))
	assert.Contains(l, l.do("start-network --resume --ports-origin 0"), "warning: cannot use "+path+": it is damaged")
	assert.Equal(l, []string{"old"}, l.status(1).Topics)
}

// A release that saves nothing leaves the file of an earlier process in place.
func (l *lab) savedFileIsOutdated() {
	l.startAndChange()
	path := l.savedFile(1)
	outdated, err := os.ReadFile(path)
	require.NoError(l, err)

	l.do("restart-node 1")
	l.do("subscribe 1 newer")
	l.do("stop-network")
	require.NoError(l, os.WriteFile(path, outdated, 0o600))

	l.do("start-network --resume --ports-origin 0")
	assert.Equal(l, []string{"new", "newer"}, l.status(1).Topics)
}

func (l *lab) savedFileCannotBeWritten() {
	l.start("line -n 2 --durable")
	obstacle := filepath.Join(l.savedFile(1)+".new", "obstacle")
	require.NoError(l, os.MkdirAll(obstacle, 0o700))

	const request = `/SUBSCRIBE {"topics":["news"]}` + "\n"
	for range 2 { // the second request changes nothing, but the subscription is still not saved
		assert.Contains(l, l.say(1, request), "the change applies, but is not saved")
	}

	require.NoError(l, os.Remove(obstacle))
	require.NoError(l, os.Remove(filepath.Dir(obstacle)))
	assert.Contains(l, l.say(1, request), `"changed":false`)
	l.kill(1)
	l.do("restart-node 1")
	assert.Equal(l, []string{"news"}, l.status(1).Topics)
}

func TestAResumeKeepsItsPortsWhileTheyAreFree(t *testing.T) {
	t.Parallel()
	l := newLab(t)
	l.start("line -n 2 --durable")
	first := l.node(2).Addr

	l.do("stop-network")
	assert.NotContains(t, l.do("start-network --resume --ports-origin 0"), "note")
	assert.Equal(t, first, l.node(2).Addr)

	l.do("stop-network")
	defer testenv.Listen(t, first).Close()
	assert.Contains(t, l.do("start-network --resume --ports-origin 0"), "the saved ports are not all free")
	assert.NotEqual(t, first, l.node(2).Addr)
	l.do("send-message 1 hello --wait")
}
