package node

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.uber.org/goleak"

	"gossip/internal/core/wire"
	"gossip/internal/real/client"
	"gossip/internal/test/testenv"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// testConfig returns the defaults for a node that serves the plain connections of a test on any system.
func testConfig() Config {
	cfg := DefaultConfig()
	cfg.Open = !testenv.IsLinux
	cfg.Seed = 1
	return cfg
}

// nodeConfig returns the configuration of a node without peers on the transport of a test.
func nodeConfig(t *testing.T, id int, l net.Listener) Config {
	cfg := testConfig()
	cfg.ID, cfg.Listener, cfg.Addr = id, l, l.Addr().String()
	cfg.Network, cfg.StartID, cfg.Log = "test", "run-1", slog.New(slog.DiscardHandler)
	transportOf(t).configure(&cfg)
	return cfg
}

// network is a network of nodes in this process.
type network struct {
	t     *testing.T
	nodes map[int]*running
	peers map[int][]int
}

type running struct {
	node *Node
	addr string
	stop context.CancelFunc
	done chan error
}

// start runs a node for every key of peers and waits until all links are up.
func start(t *testing.T, peers map[int][]int, change ...func(*Config)) *network {
	t.Helper()
	nw := launch(t, peers, change...)
	nw.linked()
	return nw
}

// linked waits until all links are up.
func (nw *network) linked() {
	nw.t.Helper()
	for id, r := range nw.nodes {
		require.Empty(nw.t, r.node.Ready(ctx(nw.t)), "node %d has no link to these", id)
	}
}

// launch runs a node for every key of peers. The test plays the other peers. Their ids must be lower, so that
// they dial.
func launch(t *testing.T, peers map[int][]int, change ...func(*Config)) *network {
	t.Helper()
	nw := &network{t: t, nodes: map[int]*running{}, peers: peers}
	listeners := map[int]net.Listener{}
	for id := range peers {
		listeners[id] = listen(t)
	}
	t.Cleanup(nw.stop)
	for id, list := range peers {
		cfg := nodeConfig(t, id, listeners[id])
		for _, p := range list {
			addr := "127.0.0.1:1"
			if l := listeners[p]; l != nil {
				addr = l.Addr().String()
			}
			cfg.Peers = append(cfg.Peers, wire.Peer{ID: p, Addr: addr})
		}
		for _, f := range change {
			f(&cfg)
		}
		nw.run(cfg)
	}
	return nw
}

func (nw *network) run(cfg Config) *running {
	nw.t.Helper()
	n, err := New(cfg)
	require.NoError(nw.t, err)
	run, cancel := context.WithCancel(context.Background())
	r := &running{node: n, addr: cfg.Addr, stop: cancel, done: make(chan error, 1)}
	go func() { r.done <- n.Run(run) }()
	nw.nodes[cfg.ID] = r
	return r
}

// nextConfig returns the configuration for another process of a node. The caller must replace the listener.
func (r *running) nextConfig(t *testing.T) Config {
	// Processes are told apart by their start times, and the virtual clock advances only during a wait.
	if _, isVirtual := transportOf(t).(*memory); isVirtual {
		time.Sleep(time.Millisecond)
	}

	cfg := r.node.cfg
	cfg.Seed++
	return cfg
}

// stop stops all nodes. None hands on its messages, because the whole network ends.
func (nw *network) stop() {
	var draining sync.WaitGroup
	for _, r := range nw.nodes {
		draining.Go(func() { r.node.drain(departure{wholeNetwork: true}); r.stop() })
	}
	draining.Wait()
	for _, r := range nw.nodes {
		if err := <-r.done; err != nil {
			nw.t.Errorf("node %d: %v", r.node.cfg.ID, err)
		}
	}
}

func (nw *network) client(id int) *client.Client {
	nw.t.Helper()
	conn, err := transportOf(nw.t).Dial(ctx(nw.t), nw.nodes[id].addr)
	require.NoError(nw.t, err)
	c, err := client.Open(ctx(nw.t), conn)
	require.NoError(nw.t, err)
	nw.t.Cleanup(func() { _ = c.Close() })
	return c
}

// testTimeout is how long a test waits for anything. It is enough for a busy machine with the race detector.
const testTimeout = 2 * time.Minute

// ctx returns a context that ends after testTimeout.
func ctx(t *testing.T) context.Context {
	c, cancel := context.WithTimeout(context.Background(), testTimeout)
	t.Cleanup(cancel)
	return c
}

// arrivals waits until every node has exactly the wanted number of paths of each message.
func (nw *network) arrivals(wanted func(id int, m wire.StoredMessage) int, messages int) {
	nw.t.Helper()
	for _, id := range nw.ids() {
		c := nw.client(id)
		testenv.Until(nw.t, func() error {
			have, err := c.Messages(ctx(nw.t), wire.All)
			if err != nil {
				return err
			}
			if len(have) != messages {
				return fmt.Errorf("node %d holds %d messages, not %d", id, len(have), messages)
			}
			for _, m := range have {
				if want := wanted(id, m); len(m.Paths) != want {
					return fmt.Errorf("node %d recorded %d paths of %q, not %d", id, len(m.Paths), m.ID, want)
				}
			}
			return nil
		})
	}
}

// holds waits until every node has the given number of messages.
func (nw *network) holds(messages int) {
	nw.t.Helper()
	for _, id := range nw.ids() {
		a, err := nw.client(id).Await(ctx(nw.t), wire.AwaitRequest{
			Messages: messages, TimeoutMS: testTimeout.Milliseconds(),
		})
		require.NoError(nw.t, err)
		require.True(nw.t, a.Held, "node %d holds %d messages, not %d", id, a.Messages, messages)
		require.Equal(nw.t, messages, a.Messages, "node %d", id)
	}
}

func (nw *network) ids() []int {
	var ids []int
	for id := range nw.nodes {
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return ids
}

// withLatency gives all links a latency of 1 ms. The time in a message ID is rounded up by about a microsecond, so in
// virtual time a message would otherwise arrive before its own time.
func withLatency(c *Config) {
	for i := range c.Peers {
		c.Peers[i].Latency = "1ms"
	}
}

// ringOf returns a ring of n nodes. The peers of each are the next two and the last two.
func ringOf(n int) map[int][]int {
	peers := map[int][]int{}
	for i := range n {
		for _, step := range []int{1, 2} {
			j := (i + step) % n
			peers[i+1] = append(peers[i+1], j+1)
			peers[j+1] = append(peers[j+1], i+1)
		}
	}
	return peers
}
