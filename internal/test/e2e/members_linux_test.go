package e2e

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// TestMemberships lets real processes lose their peers and find others.
func TestMemberships(t *testing.T) {
	t.Parallel()
	memberships := catalog.Memberships()[1:]
	// Each has two tests. swim comes first: it is the quickest.
	first := slices.IndexFunc(memberships, func(m gossip.MembershipInfo) bool { return m.Name == "swim" })
	memberships = slices.Concat(memberships[first:], memberships[:first])
	for _, i := range testenv.Cases(t, 1, 2*len(memberships)) {
		m := memberships[i/2]
		args := "line --param interval=200ms --param reconnect=200ms --membership " + m.Name
		if m.Name == "phi" {
			args = "line --param interval=100ms --param threshold=4 --membership phi"
		}
		if i%2 == 0 {
			sub(t, m.Name+": a partition heals", func(l *lab) { l.partitionHeals(args) })
		} else {
			sub(t, m.Name+": half are killed", func(l *lab) { l.halfAreKilled(args) })
		}
	}
}

// awaitNodes waits until all running nodes have so many messages, and form so many parts.
func (l *lab) awaitNodes(messages, parts int) {
	l.Helper()
	testenv.Until(l.T, func() error {
		nodes, err := l.network().Nodes(l.Context())
		require.NoError(l, err)
		graph, _, err := l.network().Graph(l.Context())
		require.NoError(l, err)
		lacks := func(n cluster.NodeInfo) bool {
			return n.State != cluster.NodeDead && n.Messages != messages
		}
		if have := topology.Components(graph); len(have) != parts || slices.ContainsFunc(nodes, lacks) {
			return fmt.Errorf("parts %v of\n%s", have, l.do("list-nodes"))
		}
		return nil
	})
}

// No survivor has a live neighbor in the line.
func (l *lab) halfAreKilled(args string) {
	l.start(args + " -n 24")
	l.do("send-message 1 before")
	l.kill(2, 4, 6, 8, 10, 12, 14, 16, 18, 20, 22, 24)
	l.do("send-message 23 after")
	l.awaitNodes(2, 1)
	l.await("trace after", "dead by")

	l.kill(3, 5)
	l.do("restart-node 4")
	l.do("add-node --port 0")
	l.do("send-message 25 new")
	l.awaitNodes(3, 1)
}

func (l *lab) partitionHeals(args string) {
	l.start(args + " -n 12 --durable")
	l.do("fault partition 1..6")
	l.do("send-message 1 left")
	l.do("send-message 12 right")
	l.awaitNodes(1, 2)
	l.await("list-nodes", "dead by")
	l.do("heal")
	l.awaitNodes(2, 1)

	l.do("remove-node 6")
	l.do("stop-network")
	l.do("start-network --resume --seed 1")
	l.do("send-message 1 resumed")
	l.awaitNodes(3, 1)
}

func (l *lab) keyStaysSecret() {
	shown := l.start("line -n 2 --membership swim --param interval=1h -o json")
	path := filepath.Join(l.dir, l.name, "key")
	info, err := os.Stat(path)
	require.NoError(l, err)
	assert.Equal(l, os.FileMode(0o600), info.Mode())

	conn, err := net.Dial("udp", l.node(1).Addr)
	require.NoError(l, err)
	defer conn.Close()
	fmt.Fprintf(conn, "/FROM:2,9000000000000000000,%064d\n/AT:\n/NEWS:[0,[2,3,0,0]]\n", 0)
	l.await("logs 1", "datagram refused")
	assert.Equal(l, 1, l.status(1).Members.Alive)

	read := func(path string) string {
		content, err := os.ReadFile(path)
		require.NoError(l, err)
		return string(content)
	}
	process := fmt.Sprint("/proc/", l.node(1).PID)
	shown += read(process+"/cmdline") + read(process+"/environ") + l.do("logs") + l.say(1, "/STATUS:\n")
	assert.NotContains(l, shown, read(path))
}
