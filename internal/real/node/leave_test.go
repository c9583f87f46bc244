package node

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// accept makes a node accept messages at once. Each text is a number and the padding.
func (r *running) accept(t *testing.T, messages int, padding string) {
	t.Helper()
	r.node.do(func(d *driver) {
		for i := range messages {
			_, _ = d.publish(wire.PostRequest{Text: fmt.Sprint(i, padding), Relays: 1}) // some protocols refuse it
		}
	})
}

// A node that stops hands on all messages that it accepted before it had a link. Its peer once got only the
// first reply of the reconciliation.
func TestANodeThatStopsWhileAPeerPullsHandsOnTheRest(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, row gossip.ProtocolInfo, use func(*Config)) {
		nw := launch(t, map[int][]int{1: {}, 2: {}}, use, withoutCycles(row))
		const messages = 1500 // more than two replies of a reconciliation
		nw.nodes[1].accept(t, messages, strings.Repeat("x", 200))
		_, err := nw.client(2).SetPeers(ctx(t), []wire.Peer{{ID: 1, Addr: nw.nodes[1].addr}})
		require.NoError(t, err)
		_, err = nw.client(1).SetPeers(ctx(t), []wire.Peer{{ID: 2, Addr: nw.nodes[2].addr}})
		require.NoError(t, err)
		require.Empty(t, nw.nodes[1].node.Ready(ctx(t)))
		nw.nodes[1].end(t)
		delete(nw.nodes, 1)
		nw.holds(messages)
	})
}

// A full outbox also drops packets of a leaving node. The node sends them again when the outbox is empty.
func TestANodeThatStopsWithAFullOutboxHandsOnWhatWasDropped(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{1: {}, 2: {}}, func(c *Config) {
			c.Protocol, c.OutboxLimit, c.StopTimeout = protocolOf("dedup", nil), 500_000, 2*testTimeout
		})
		g := newGate(t, nw.nodes[2].addr)
		_, err := nw.client(2).SetPeers(ctx(t), []wire.Peer{{ID: 1, Addr: nw.nodes[1].addr}})
		require.NoError(t, err)
		one := nw.client(1)
		_, err = one.SetPeers(ctx(t), []wire.Peer{{ID: 2, Addr: g.Addr().String()}})
		require.NoError(t, err)
		nw.linked()
		g.hold(true)
		const messages = 150
		for i := range messages {
			_, err := one.Publish(ctx(t), fmt.Sprint(i, strings.Repeat("x", 100_000)), 1)
			require.NoError(t, err)
		}
		stopped := make(chan wire.StopReply, 1)
		go func() {
			s, err := one.Stop(ctx(t), wire.StopRequest{StartID: "run-1"}, nil)
			assert.NoError(t, err)
			stopped <- s
		}()
		nw.nodes[1].leaves(t)
		g.hold(false)
		assert.Equal(t, wire.StopReply{Node: 1, HandedOn: true}, <-stopped)
		nw.nodes[1].end(t)
		delete(nw.nodes, 1)
		nw.holds(messages)
	})
}

// leaves waits until a node has begun to leave.
func (r *running) leaves(t *testing.T) {
	t.Helper()
	testenv.Until(t, func() error {
		busy := false
		r.node.do(func(d *driver) { busy = d.core.Leaving() })
		if !busy {
			return fmt.Errorf("it does not leave")
		}
		return nil
	})
}

// Messages that only this node has are lost if no peer takes them. The reply to /STOP says so.
func TestStopTellsWhetherAPeerTookOver(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		peers    map[int][]int
		messages int
		stop     wire.StopRequest
		handedOn bool
	}{
		"a peer":              {map[int][]int{1: {2}, 2: {1}}, 3, wire.StopRequest{}, true},
		"a peer that is down": {map[int][]int{1: {2}}, 3, wire.StopRequest{}, false},
		"no peer":             {map[int][]int{1: {}}, 3, wire.StopRequest{}, false},
		"nothing to tell":     {map[int][]int{1: {2}}, 0, wire.StopRequest{}, true},
		"the whole network":   {map[int][]int{1: {2}}, 3, wire.StopRequest{WholeNetwork: true}, true},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				nw := launch(t, test.peers, func(c *Config) {
					c.StopTimeout = 50 * time.Millisecond
					if len(test.peers) > 1 {
						c.StopTimeout = testTimeout / 2
					}
				})
				if len(test.peers) > 1 {
					nw.linked()
				}
				nw.nodes[1].accept(t, test.messages, "x")
				test.stop.StartID = "run-1"
				s, err := nw.client(1).Stop(ctx(t), test.stop, nil)
				require.NoError(t, err)
				assert.Equal(t, test.handedOn, s.HandedOn)
			})
		})
	}
}

// counting is a log handler that counts the lines that begin with a message.
type counting struct {
	message string
	lines   *atomic.Int64
}

func (counting) Enabled(context.Context, slog.Level) bool { return true }
func (c counting) WithAttrs([]slog.Attr) slog.Handler     { return c }
func (c counting) WithGroup(string) slog.Handler          { return c }
func (c counting) Handle(_ context.Context, r slog.Record) error {
	if strings.HasPrefix(r.Message, c.message) {
		c.lines.Add(1)
	}
	return nil
}

// A closed outbox refuses packets, but is not full. Treating it as full once kept a node busy and filled its
// log.
func TestALinkThatEndsDoesNotOverflow(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		var lines atomic.Int64
		nw := launch(t, map[int][]int{9: {1, 2}}, func(c *Config) {
			c.Log = slog.New(counting{"outbox full", &lines})
		})
		nw.play(1, 9)
		two := nw.play(2, 9)
		nw.linked()
		var closing *outbox
		nw.nodes[9].node.do(func(d *driver) { closing = d.peers[0].link.out })
		nw.nodes[9].stop()
		testenv.Until(t, func() error {
			ended := false
			nw.nodes[9].node.do(func(*driver) { ended = closing.closed })
			if !ended {
				return fmt.Errorf("the link to node 1 does not end")
			}
			return nil
		})
		two.say(`/RELAY:1|["hello_2048000000000002", [2]]` + "\n")
		require.NoError(t, <-nw.nodes[9].done)
		delete(nw.nodes, 9)
		assert.Zero(t, lines.Load())
	})
}
