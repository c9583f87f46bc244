package node

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

const ms = time.Millisecond

// setConditions changes what a node does to its packets to a peer, and leaves the rest as it is.
func (nw *network) setConditions(from, to int, c wire.Conditions) (changed bool) {
	nw.t.Helper()
	one := nw.client(from)
	peers, err := one.Peers(ctx(nw.t))
	require.NoError(nw.t, err)
	for i := range peers {
		if peers[i].ID == to {
			peers[i].Conditions = c
		}
	}
	changed, err = one.SetPeers(ctx(nw.t), peers)
	require.NoError(nw.t, err)
	known, err := one.Peers(ctx(nw.t))
	require.NoError(nw.t, err)
	require.Equal(nw.t, peers, known)
	return changed
}

// setConditions changes the conditions of a peer in the driver.
func (p *peer) setConditions(c wire.Conditions) {
	to := p.Peer
	to.Conditions = c
	p.set(to)
}

// linkOf returns the link of a node to its only peer, nil if it is down.
func (r *running) linkOf() (l *link) {
	r.node.do(func(d *driver) { l = d.peers[0].link })
	return l
}

func TestPacketsTakeTheirLatencyAndKeepTheirOrder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}, func(c *Config) { c.Peers[0].Latency = "30ms..60ms" })
		one := nw.play(1, 9)
		nw.linked()
		c := nw.client(9)
		const messages = 50
		began := make([]time.Time, messages)
		done := make(chan struct{})
		go func() {
			defer close(done)
			for i := range began {
				began[i] = time.Now()
				_, err := c.Publish(ctx(t), fmt.Sprintf("message %d", i), 1)
				assert.NoError(t, err)
			}
		}()
		arrived := make([]time.Time, messages)
		for i := range arrived {
			line := one.line()
			for !strings.HasPrefix(line, wire.VerbRelay) {
				line = one.line()
			}
			arrived[i] = time.Now()
			require.Contains(t, line, fmt.Sprintf(`"message %d_`, i))
		}
		<-done
		for i := range began {
			assert.GreaterOrEqual(t, arrived[i].Sub(began[i]), 30*ms)
			assert.LessOrEqual(t, arrived[i].Sub(began[i]), 60*ms)
		}
	})
}

func TestLatenciesHaveTheirDistribution(t *testing.T) {
	t.Parallel()
	d, _ := threePeers(t, "dedup")
	p := d.peers[0]
	p.set(wire.Peer{Conditions: wire.Conditions{Latency: "300ms..700ms"}})

	const draws = 100_000
	var quarters [4]int
	for range draws {
		latency := d.drawOneWay(p)
		require.True(t, latency >= 300*ms && latency <= 700*ms, latency)
		quarters[min((latency-300*ms)/(100*ms), 3)]++
	}

	// The standard deviation of a count is 137, so no run deviates by 2,000 by chance.
	for _, count := range quarters {
		assert.InDelta(t, draws/4, count, 2000)
	}
}

// carried returns a function that gives a packet to peer 1 of a node at the given time, and one that returns
// what the writer of the link can take at a time.
func carried(t *testing.T) (d *driver, put func(at time.Duration, line string), taken func(time.Duration) string) {
	d, links := threePeers(t, "dedup")
	d.alarm = time.NewTimer(time.Hour)
	put = func(at time.Duration, line string) {
		d.clock.now, d.line = at, []byte(line)
		require.True(t, d.carry(d.peers[0], &gossip.Packet{Kind: gossip.Relay}, gossip.Ordinary, d.cfg.OutboxLimit))
	}
	return d, put, func(at time.Duration) string {
		out := links[0].out
		out.release(at)
		chunk := string(out.next(0))
		out.next(len(chunk))
		return chunk
	}
}

func TestAChangeOfTheLatencyKeepsTheOrder(t *testing.T) {
	t.Parallel()
	d, put, taken := carried(t)
	one := d.peers[0]
	one.setConditions(wire.Conditions{Latency: "100ms"})
	put(0, "a")
	put(10*ms, "b")
	one.setConditions(wire.Conditions{Latency: "20ms"})
	put(20*ms, "c") // behind b, which leaves at 110ms
	one.setConditions(wire.Conditions{})
	put(105*ms, "d")
	assert.Empty(t, taken(100*ms-1))
	assert.Equal(t, "a", taken(100*ms))
	assert.Empty(t, taken(110*ms-1))
	assert.Equal(t, "bcd", taken(110*ms))
	put(111*ms, "e")
	assert.Equal(t, "e", taken(111*ms), "nothing is left of the conditions")

	one.setConditions(wire.Conditions{Latency: "1s"})
	put(time.Second, "f")
	cut := wire.Peer{ID: int(one.id), Addr: one.Addr, Conditions: wire.Conditions{Loss: 1}}
	require.True(t, new(Node).addPeer(d, cut))
	put(time.Second, "g")
	assert.Empty(t, taken(math.MaxInt64), "a cut also loses what is on its way")
}

// The writer sleeps until something is due.
func TestAWriterWakesWhenAPacketIsDue(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		out, began := newOutbox(), time.Now()
		require.True(t, out.hold([]byte("a"), 10, 0, 50*ms))
		<-out.wake
		assert.Equal(t, 50*ms, time.Since(began))
	})
}

func TestPacketsGetLost(t *testing.T) {
	t.Parallel()
	for _, loss := range []float64{0, 0.3, 1} {
		d, _, taken := carried(t)
		d.peers[0].setConditions(wire.Conditions{Loss: loss})
		const packets = 10_000
		for range packets {
			d.send(&gossip.Action{Kind: gossip.Send, Peer: 1, Packet: gossip.Packet{Kind: requestKind}})
		}
		left := strings.Count(taken(0), requestKind.Verb)
		deviation := math.Sqrt(packets * loss * (1 - loss))
		assert.InDelta(t, packets*(1-loss), left, 6*deviation, "loss %g", loss)
		assert.EqualValues(t, packets, d.traffic.ControlSent, "the sender notices nothing")
	}
}

// What is held fills the outbox, but clients do not wait for it.
func TestHeldPacketsCountTowardsTheLimitOnly(t *testing.T) {
	t.Parallel()
	d, put, taken := carried(t)
	d.peers, d.cfg.OutboxLimit = d.peers[:1], 10*highWater
	one := d.peers[0]
	one.setConditions(wire.Conditions{Latency: "10ms"})
	put(0, strings.Repeat("x", d.cfg.OutboxLimit))
	assert.Empty(t, d.congested(false))
	d.send(&gossip.Action{Kind: gossip.Send, Peer: 1, Packet: gossip.Packet{Kind: requestKind}})
	assert.True(t, one.link.dropping)
	d.drained(one.link) // the writer has nothing to do, but the peer has not got everything
	assert.True(t, one.link.dropping)
	assert.EqualValues(t, 1, d.traffic.Overflows)
	assert.NotEmpty(t, taken(10*ms))
	takeAll(one.link)
	d.drained(one.link)
	assert.False(t, one.link.dropping)
}

func TestWhatDoesNotFitBehindHeldPacketsComesByReconciliation(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) {
			c.Protocol, c.OutboxLimit, c.StallTime = protocolOf("dedup", nil), 200_000, time.Hour
			c.Peers[0].Latency = "20ms"
		})
		up := nw.nodes[1].linkOf()
		const messages = 50
		nw.nodes[1].accept(t, messages, strings.Repeat("x", 20_000))
		s, err := nw.client(1).Status(ctx(t))
		require.NoError(t, err)
		assert.Positive(t, s.Traffic.Overflows)
		nw.holds(messages)
		assert.Same(t, up, nw.nodes[1].linkOf(), "the link stayed up")
	})
}

func TestANodeThatStopsHandsOnWhatItHeld(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, func(c *Config) {
			c.StopTimeout = testTimeout / 2
			if c.ID == 1 {
				c.Peers[0].Latency = "1h"
			}
		})
		nw.nodes[1].accept(t, 10, "x")
		stopped := nw.nodes[1].node.drain(departure{})
		assert.Zero(t, stopped.Unsent)
		assert.True(t, stopped.HandedOn, "its peer has all messages")
	})
}

func TestBadConditionsAreRefused(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{1: {}})
		for bad, why := range map[string]string{
			`"loss":1.1`:       "the loss 1.1 is",
			`"loss":-1`:        "the loss -1 is",
			`"latency":"fast"`: `invalid latency: "fast" is not a duration`,
		} {
			answer := talk(t, nw.nodes[1].addr, `/CONNECT:{"id":7,"addr":"127.0.0.1:1",`+bad+"}\n")
			assert.Contains(t, failure(t, answer), "peer 7: "+why)
		}
		nan := wire.Peer{ID: 7, Addr: "127.0.0.1:1", Conditions: wire.Conditions{Loss: math.NaN()}}
		_, err := DefaultConfig().checkPeers([]wire.Peer{nan})
		require.ErrorContains(t, err, "peer 7: the loss NaN is")
	})
}

var requestKind = &gossip.PacketKind{Name: "request", Verb: "/REQUEST"}
