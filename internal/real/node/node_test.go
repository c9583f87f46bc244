package node

import (
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/real/keytls"
)

// This is the basic exchange among nodes over real TCP.
func TestEveryNodeRecordsRelayLimitTimesDegreePaths(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		nw := start(t, ringOf(9))
		for r := 1; r <= 3; r++ {
			_, err := nw.client(r).Publish(ctx(t), fmt.Sprintf("message with relay limit %d", r), r)
			require.NoError(t, err)
		}
		nw.arrivals(func(id int, m wire.StoredMessage) int {
			want := m.Relays * len(nw.peers[id])
			if id == m.Origin {
				want++
			}
			return want
		}, 3)
	})
}

// A node must not say that it is ready before it knows its peers.
func TestReadyMeansReady(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for range 20 {
			nw := start(t, ringOf(5))
			for _, id := range nw.ids() {
				s, err := nw.client(id).Status(ctx(t))
				require.NoError(t, err)
				require.Len(t, s.Peers, 4)
				for _, p := range s.Peers {
					require.Equal(t, wire.LinkUp, p.Link, "node %d, peer %d", id, p.ID)
				}
			}
		}
	})
}

// A start is faster if it makes only one core.
func TestNewMakesOneCore(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	cfg := testConfig()
	cfg.ID, cfg.Listener, cfg.Log = 1, l, slog.New(slog.DiscardHandler)
	core := testing.AllocsPerRun(100, func() {
		protocol, err := catalog.NewProtocol("", nil)
		require.NoError(t, err)
		_, err = gossip.New(gossip.Config{
			ID: 1, Peers: new(gossip.PeerList), Protocol: protocol, Rand: rand.New(rand.NewPCG(1, 2)),
		})
		require.NoError(t, err)
	})
	all := testing.AllocsPerRun(100, func() {
		_, err := New(cfg)
		require.NoError(t, err)
	})
	assert.Less(t, all, 2*core, "%v allocations, and a protocol and a core take %v", all, core)
}

// The alarm can go off while the node ends, and get the lock only afterwards.
func TestALateAlarmSetsNoOther(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {}}, func(c *Config) { c.Protocol = protocolOf("antientropy", nil) })
		r := nw.nodes[9]
		r.end(t)
		delete(nw.nodes, 9)
		r.node.do((*driver).fireTimers)
		assert.False(t, r.node.driver.alarm.Stop(), "an alarm is set")
	})
}

func TestRunSaysThatTheListenerFailed(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {}})
		r := nw.nodes[9]
		delete(nw.nodes, 9)
		require.NoError(t, r.node.cfg.Listener.Close())
		require.ErrorIs(t, <-r.done, net.ErrClosed)
	})
}

// /REPLACE also removes the weight of a peer.
func TestReplacePeers(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}})
		c := nw.client(1)
		peers, err := c.Peers(ctx(t))
		require.NoError(t, err)
		for _, step := range []struct {
			weight  float64
			changed bool
		}{{2.5, true}, {2.5, false}, {0, true}, {0, false}} {
			peers[0].Weight = step.weight
			changed, err := c.SetPeers(ctx(t), peers)
			require.NoError(t, err)
			require.Equal(t, step.changed, changed, "weight %g", step.weight)
			known, err := c.Peers(ctx(t))
			require.NoError(t, err)
			require.Equal(t, peers, known)
		}
	})
}

// /CONNECT changes only one peer. Without a weight in the request, the peer keeps its own.
func TestConnectOnePeer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}})
		for _, step := range []struct{ weight, changed string }{
			{`,"weight":2.5`, "true"}, {`,"weight":2.5`, "false"}, {"", "false"},
		} {
			answer := talk(t, nw.nodes[1].addr, `/CONNECT:{"id":9,"addr":"127.0.0.1:1"`+step.weight+"}\n")
			require.JSONEq(t, `{"node":1,"changed":`+step.changed+`}`, answer, "weight %q", step.weight)
		}
		peers, err := nw.client(1).Peers(ctx(t))
		require.NoError(t, err)
		require.Len(t, peers, 2)
		require.Equal(t, wire.Peer{ID: 9, Addr: "127.0.0.1:1", Weight: 2.5}, peers[1])
	})
}

// The node would otherwise open its links without the key.
func TestADialFunctionCannotBypassTLS(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := nodeConfig(t, 1, listen(t))
		cfg.Open, cfg.TLS = false, new(keytls.Key)
		assert.EqualError(t, cfg.Validate(), "TLS cannot be combined with a dial function")
	})
}
