package node

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
)

// withUDP gives a node with a membership the UDP port of its address, if that is free.
func withUDP(c *Config) {
	if socket, err := net.ListenPacket("udp", c.Addr); err == nil {
		c.Datagrams, c.Key = socket, []byte("the key of this test")
	}
}

// elsewhere returns the configuration of a node for a new port, with one peer.
func (nw *network) elsewhere(id, peer int) Config {
	cfg := nw.nodes[id].nextConfig(nw.t)
	cfg.Listener = listen(nw.t)
	cfg.Addr, cfg.Peers = cfg.Listener.Addr().String(), []wire.Peer{{ID: peer, Addr: nw.nodes[peer].addr}}
	cfg.JoinsLate = true
	if cfg.Datagrams != nil {
		cfg.Datagrams = nil
		withUDP(&cfg)
	}
	return cfg
}

// eachKindOfPair runs a test with linked nodes 1 and 2, for each membership and transport.
func eachKindOfPair(t *testing.T, test func(t *testing.T, nw *network, log *logText)) {
	run := func(name string, within func(*testing.T, func(*testing.T)), change ...func(*Config)) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			within(t, func(t *testing.T) {
				var log logText
				nw := start(t, map[int][]int{1: {2}, 2: {1}}, append(change, log.config)...)
				test(t, nw, &log)
			})
		})
	}
	run("static", inVirtualTime)
	for _, m := range catalog.Memberships()[1:] {
		run(m.Name, inVirtualTime, asMember(t, m.Name, "20ms"))
		run(m.Name+" with UDP", onRealSockets, asMember(t, m.Name, "20ms"), withUDP)
	}
}

func TestLaterNodeWithTheSameIDEnds(t *testing.T) {
	t.Parallel()
	eachKindOfPair(t, func(t *testing.T, nw *network, log *logText) {
		for _, id := range []int{1, 1, 2} {
			cfg := nw.elsewhere(id, 3-id)
			err := must(New(cfg))(t).Run(ctx(t))
			var got *DuplicateError
			require.ErrorAs(t, err, &got)
			assert.Equal(t, DuplicateError{ID: id, First: nw.nodes[id].addr, Later: cfg.Addr}, *got)
		}
		assert.Equal(t, 1, strings.Count(log.String(), "id=1 first_addr="+nw.nodes[1].addr+" later_addr="))
		nw.publish(1, "from 1")
		nw.publish(2, "from 2")
		nw.holds(2)
	})
}

func TestRestartOnAnotherPortIsNoDuplicate(t *testing.T) {
	t.Parallel()
	eachKindOfPair(t, func(t *testing.T, nw *network, log *logText) {
		cfg := nw.elsewhere(1, 2)
		nw.nodes[1].stop()
		require.NoError(t, <-nw.nodes[1].done)
		nw.run(cfg)
		nw.publish(2, "hello")
		nw.holds(1)
		assert.NotContains(t, log.String(), "duplicate")
	})
}

// Node 2 handles a datagram of node 1's ended process only after it has admitted the next process.
func TestALateDatagramOfAnEndedProcessIsNoDuplicate(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var log logText
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, asMember(t, "swim", "20ms"), log.config)
		ended := process{addr: nw.nodes[1].addr, startedNS: unknownStart}
		cfg := nw.elsewhere(1, 2)
		nw.nodes[1].stop()
		require.NoError(t, <-nw.nodes[1].done)
		nw.run(cfg)
		nw.publish(2, "hello")
		nw.holds(1)

		assert.ErrorContains(t, nw.nodes[2].node.admitProcess(1, ended), "node 1 runs at "+cfg.Addr)
		assert.NotContains(t, log.String(), "duplicate")
	})
}

func TestAnotherNameOfAnAddressIsNoDuplicate(t *testing.T) {
	t.Parallel()
	onRealSockets(t, func(t *testing.T) {
		start(t, map[int][]int{1: {2}, 2: {1}}, func(c *Config) {
			c.Peers[0].Addr = strings.Replace(c.Peers[0].Addr, "127.0.0.1", "localhost", 1)
		})
	})
}

// Node 1 hears from the later of two processes first. The earlier one must still keep the ID.
func TestFirstNodeKeepsItsIDWhereItIsKnownLater(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{1: {}, 2: {}, 3: {}}, asMember(t, "swim", "100ms"))
		first, cfg := nw.nodes[2], nw.elsewhere(2, 1)
		later, ended := must(New(cfg))(t), make(chan error, 1)
		running, stop := context.WithCancel(ctx(t))
		defer stop()
		go func() { ended <- later.Run(running) }()
		nw.believes(1, 2, "alive")

		first.node.do(func(d *driver) {
			require.NoError(t, d.learnAddresses(3, fmt.Appendf(nil, "1=%s", nw.nodes[1].addr)))
			d.reach(1)
		})
		var got *DuplicateError
		require.ErrorAs(t, <-ended, &got)
		assert.Equal(t, DuplicateError{ID: 2, First: first.addr, Later: cfg.Addr}, *got)
	})
}
