package e2e

import (
	"fmt"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

// survivors is the number of nodes in these tests.
const survivors = 12

// ordeal is a network under load in which things go wrong.
type ordeal struct {
	*ledger
	network *cluster.Network
	clients map[int]*client.Client // of all nodes
	load    traffic
}

// begin starts a network, and publishes at three of its nodes.
func begin(t *testing.T, what traffic, nodeArgs ...string) *ordeal {
	t.Helper()
	network := startReal(t, topology.Spec{Kind: topology.Random, N: survivors, Seed: 7}, nodeArgs...)
	o := &ordeal{ledger: newLedger(), network: network, clients: map[int]*client.Client{}, load: what}
	for _, n := range network.Record().Nodes {
		o.clients[n.ID] = dialNode(t, network, n.ID)
	}
	for _, e := range o.links(t) {
		o.joined(e[0], e[1])
	}
	for _, id := range []int{1, 6, 10} {
		o.stream(t, network, id, what)
	}
	return o
}

// speaking returns the arguments of a node for a protocol, with intervals that are short enough for a test.
func speaking(row gossip.ProtocolInfo) []string {
	args := []string{"--protocol", row.Name}
	quick := map[string]string{"interval": "20ms", "max_interval": "200ms", "backstop_interval": "100ms",
		"backstop_max_interval": "500ms", "event_interval": "20ms", "event_sync": "200ms"}
	for _, p := range row.AllParams() {
		if value, ok := quick[p.Name]; ok {
			args = append(args, "--param", p.Name+"="+value)
		}
	}
	return args
}

// reliableProtocols returns the protocols that guarantee delivery.
func reliableProtocols() []gossip.ProtocolInfo {
	var rows []gossip.ProtocolInfo
	for _, row := range catalog.Protocols() {
		if row.Reliable {
			rows = append(rows, row)
		}
	}
	return rows
}

// links returns the edges as the nodes have them now, each once.
func (o *ordeal) links(t *testing.T) (edges [][2]int) {
	t.Helper()
	nodes, err := o.network.Nodes(testenv.Patience(t))
	require.NoError(t, err)
	for _, n := range nodes {
		require.Equal(t, cluster.NodeRunning, n.State, "node %d", n.ID)
		for _, p := range n.Peers {
			if n.ID < p {
				edges = append(edges, [2]int{n.ID, p})
			}
		}
	}
	return edges
}

// process returns the process of a node.
func (o *ordeal) process(t *testing.T, id int) *os.Process {
	t.Helper()
	for _, n := range o.network.Record().Nodes {
		if n.ID == id {
			p, err := os.FindProcess(n.PID)
			require.NoError(t, err)
			return p
		}
	}
	require.Fail(t, "no such node", "%d", id)
	return nil
}

// reach publishes at a node, and waits until all nodes but one have the message.
func (o *ordeal) reach(t *testing.T, from, but int) {
	t.Helper()
	key, err := o.publish(testenv.Patience(t), o.clients[from])
	require.NoError(t, err)
	for node, c := range o.clients {
		if node == but {
			continue
		}
		a, err := c.Await(testenv.Patience(t),
			wire.AwaitRequest{Origin: from, TimeNS: key.Time, TimeoutMS: 60_000})
		require.NoError(t, err)
		require.True(t, a.Held, "node %d does not get %v while node %d is away", node, key, but)
	}
}

// stall suspends a node while a function runs.
func (o *ordeal) stall(t *testing.T, id int, busy func()) {
	t.Helper()
	p := o.process(t, id)
	require.NoError(t, p.Signal(syscall.SIGSTOP))
	defer func() { _ = p.Signal(syscall.SIGCONT) }()
	busy()
}

// goOn publishes at each node but one in turn, until the time is over. Each message must reach all the
// others.
func (o *ordeal) goOn(t *testing.T, but int, enough time.Duration) {
	t.Helper()
	begin := time.Now()
	for from := 1; time.Since(begin) < enough; from = from%survivors + 1 {
		if from != but {
			o.reach(t, from, but)
		}
	}
}

// kill kills a node under load, and starts an empty one in its place.
func (o *ordeal) kill(t *testing.T, id int) {
	t.Helper()
	require.NoError(t, o.process(t, id).Kill())
	for _, s := range o.streams {
		if s.node == id {
			s.mortal = true
			s.stop()
		}
	}
	o.goOn(t, id, 1)
	_, err := o.network.RestartNode(testenv.Patience(t), id)
	require.NoError(t, err)
	o.clients[id] = dialNode(t, o.network, id)
	o.stream(t, o.network, id, o.load)
}

// cut splits the network in two, publishes in both parts, and joins them again.
func (o *ordeal) cut(t *testing.T) {
	t.Helper()
	var across [][2]int
	for _, e := range o.links(t) {
		if (e[0] <= survivors/2) != (e[1] <= survivors/2) {
			across = append(across, e)
		}
	}
	split := false
	for _, e := range across {
		report, err := o.network.Disconnect(testenv.Patience(t), e[0], e[1])
		require.NoError(t, err)
		split = split || report.Split
	}
	require.True(t, split)
	for _, s := range o.streams {
		if s.load != (traffic{}) && !s.mortal {
			goal := s.count() + 25
			testenv.Until(t, func() error {
				if n := s.count(); n < goal {
					return fmt.Errorf("node %d has accepted %d messages, not %d", s.node, n, goal)
				}
				return nil
			})
		}
	}
	for _, e := range across {
		_, err := o.network.Connect(testenv.Patience(t), e[0], e[1])
		require.NoError(t, err)
	}
}

// join adds a node.
func (o *ordeal) join(t *testing.T) {
	t.Helper()
	report, err := o.network.AddNode(testenv.Patience(t), cluster.AddOptions{})
	require.NoError(t, err)
	for _, p := range report.Peers {
		o.joined(report.Node.ID, p)
	}
	o.clients[report.Node.ID] = dialNode(t, o.network, report.Node.ID)
	o.reach(t, report.Node.ID, 0)
}

// TestLongNothingIsLost disturbs a network under load, for each protocol that guarantees delivery. Afterwards
// every node has every accepted message.
func TestLongNothingIsLost(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, row := range reliableProtocols() {
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel() // much of it is waiting
			o := begin(t, traffic{every: 20 * time.Millisecond, size: 64}, speaking(row)...)
			o.stall(t, 5, func() { o.goOn(t, 5, 2*time.Second) })
			o.kill(t, 10)
			o.cut(t)
			o.join(t)
			o.settle(t, o.network)
		})
	}
}
