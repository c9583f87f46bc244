package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/test/testenv"
)

// Each case changes a durable network, and leaves the files of its nodes in another condition.
func TestAnOrderlyStopKeepsWhatTheNodesReport(t *testing.T) {
	t.Parallel()
	for name, change := range testenv.SampleByName(4, map[string]func(*lab){
		"the files are current": (*lab).changeEverything,
		"the files are missing": func(l *lab) {
			l.changeEverything()
			l.forSavedFiles(os.Remove)
		},
		"the files are damaged": func(l *lab) {
			l.changeEverything()
			l.forSavedFiles(func(path string) error { return os.Truncate(path, 20) })
		},
		"the files are outdated, because the disk was full": func(l *lab) {
			l.forSavedFiles(func(path string) error { return os.MkdirAll(path+".new/obstacle", 0o700) })
			l.changeAsClient()
			l.forSavedFiles(func(path string) error { return os.RemoveAll(path + ".new") })
		},
	}) {
		sub(t, name, func(l *lab) {
			l.start(ringToChange)
			change(l)
			l.checkStopAndResume()
		})
	}
}

// The nodes of release 0.3.0 save no peers and subscriptions, so only the stop can keep them.
func TestLongAnUpgradeKeepsWhatTheNodesReport(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	earlier := buildCommit(t, "fa9cdf75506e58263d5f1a66326136b63d0e2024")
	l := newLab(t)
	current := l.program

	l.program = earlier
	l.start(ringToChange)
	l.changeEverything()
	require.Equal(t, "0.3.0", l.status(1).Version)

	l.program = current
	l.checkStopAndResume()
	assert.NotEqual(t, "0.3.0", l.status(1).Version)
}

// buildCommit builds the programs of a commit, and returns the path of gossip. It skips the test if the repository's
// history lacks the commit.
func buildCommit(t *testing.T, commit string) string {
	dir := t.TempDir()
	archive := exec.Command("git", "archive", "--output", filepath.Join(dir, "source.tar"), commit)
	archive.Dir = testenv.ProjectPath(".")
	if out, err := archive.CombinedOutput(); err != nil {
		t.Skipf("this test needs git and the commit %s: %v\n%s", commit, err, out)
	}

	build := exec.Command("sh", "-c", "tar -xf source.tar && go build -buildvcs=false -o bin/ ./cmd/...")
	build.Dir = dir
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return filepath.Join(dir, "bin", "gossip")
}

const ringToChange = "circular -n 5 --durable --subscribe old"

// changeEverything changes ringToChange in every way that has to outlast a stop. The clients come last, because a
// command records what they have changed before.
func (l *lab) changeEverything() {
	l.do("send-message 1 hello --wait")
	l.do("set color red --node 3")
	l.do("remove-node 5")
	l.do("subscribe 4 typed")
	l.changeAsClient()
}

// changeAsClient adds and removes a subscription and a link of ringToChange.
func (l *lab) changeAsClient() {
	l.say(1, `/UNSUBSCRIBE {"topics":["old"]}`+"\n")
	l.say(2, `/SUBSCRIBE {"topics":["new"]}`+"\n")
	l.say(3, "/REMOVE 4\n")
	l.say(4, "/REMOVE 3\n")
	l.say(1, `/CONNECT {"id":4,"addr":"`+l.node(4).Addr+`"}`+"\n")
	l.say(4, `/CONNECT {"id":1,"addr":"`+l.node(1).Addr+`"}`+"\n")

	require.Empty(l, l.status(1).Topics)
	require.Equal(l, []string{"new", "old"}, l.status(2).Topics)
	require.Equal(l, "[2]", l.field("list-nodes", "nodes.2.peers"))
	require.Equal(l, "1", l.field("list-nodes", "nodes.3.peers.0"))
}

// forSavedFiles calls change with the path of each node's saved peers and subscriptions.
func (l *lab) forSavedFiles(change func(path string) error) {
	rec := l.network().Record()
	for _, id := range rec.IDs() {
		require.NoError(l, change(l.savedFile(id)))
	}
}

// checkStopAndResume checks that the nodes report the same before a stop and after the resume.
func (l *lab) checkStopAndResume() {
	report := func() map[string]string {
		return map[string]string{
			"peers":    l.field("list-nodes", "nodes.*.peers"),
			"topics":   l.field("list-nodes", "nodes.*.topics"),
			"messages": l.field("list-nodes", "nodes.*.messages"),
			"state":    l.say(3, "/READ\n"),
		}
	}

	before := report()
	l.do("stop-network")
	l.do("start-network --resume")
	assert.Equal(l, before, report())
}
