package node

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
	"gossip/internal/test/testenv"
)

// launchWithPeers starts node 9 with the given StallTime, and with peers that the test plays.
func launchWithPeers(t *testing.T, stall time.Duration, peers ...int) (*network, []*played) {
	t.Helper()
	nw := launch(t, map[int][]int{9: peers}, func(c *Config) {
		c.OutboxLimit, c.StallTime, c.StopTimeout = 2<<20, stall, testTimeout/2
	})
	var all []*played
	for _, id := range peers {
		all = append(all, nw.play(id, 9))
	}
	nw.linked()
	nw.nodes[9].node.do(func(d *driver) {
		for _, p := range d.peers {
			p.link.givenUp = true // they confirm nothing, and clients shall wait only for outboxes
		}
	})
	return nw, all
}

// publishAll publishes messages of 200,000 bytes one after the other, and reports when all were accepted.
func (nw *network) publishAll(node, messages int) <-chan error {
	c := nw.client(node)
	done := make(chan error, 1)
	context := ctx(nw.t)
	go func() {
		for range messages {
			if _, err := c.Publish(context, strings.Repeat("x", 200_000), 1); err != nil {
				done <- err
				return
			}
		}
		done <- nil
	}()
	return done
}

// If an outbox is full, the node drops packets, but the link stays up. When the outbox is empty, the peer is
// told to reconcile, and gets what it missed.
func TestLongWhatAFullOutboxDropsComesByReconciliation(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	for _, name := range []string{"flood", "dedup", "antientropy", "hybrid", "plumtree"} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				nw := launch(t, map[int][]int{1: {}, 2: {}}, func(c *Config) {
					c.Protocol, c.OutboxLimit = protocolOf(name, nil), 500_000
				})
				g := newGate(t, nw.nodes[2].addr)
				one := nw.client(1)
				_, err := nw.client(2).SetPeers(ctx(t), []wire.Peer{{ID: 1, Addr: nw.nodes[1].addr}})
				require.NoError(t, err)
				_, err = one.SetPeers(ctx(t), []wire.Peer{{ID: 2, Addr: g.Addr().String()}})
				require.NoError(t, err)
				nw.linked()
				var up *link
				nw.nodes[1].node.do(func(d *driver) { up = d.peers[0].link })

				g.hold(true)
				const messages = 150
				for i := range messages {
					_, err := one.Publish(ctx(t), fmt.Sprint(i, strings.Repeat("x", 100_000)), 1)
					require.NoError(t, err)
				}
				row := must(catalog.LookupProtocol(name))(t)
				s, err := one.Status(ctx(t))
				require.NoError(t, err)
				if row.Name == "flood" || row.Name == "dedup" {
					assert.Positive(t, s.Traffic.Overflows)
				}
				if name == "hybrid" {
					assert.Zero(t, s.Traffic.Overflows, "what is sent again each cycle leaves room for the rest")
				}
				g.hold(false)
				nw.holds(messages)
				nw.nodes[1].node.do(func(d *driver) { assert.Same(t, up, d.peers[0].link, "the link stayed up") })
			})
		})
	}
}

func TestMemoryIsBoundedAgainstAPeerThatAsksAndNeverReads(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw, peers := launchWithPeers(t, 10*time.Millisecond, 1)
		go func() { _, _ = io.Copy(io.Discard, peers[0].Conn) }()
		const messages = 100
		require.NoError(t, <-nw.publishAll(9, messages))
		require.NoError(t, peers[0].Close())

		flood := nw.play(1, 9)
		var want []string
		nw.nodes[9].node.do(func(d *driver) {
			for i := range d.core.Store().Len() {
				want = append(want, fmt.Sprintf("[9,%d]", d.core.Store().At(i).Message.Time))
			}
		})
		requests := []string{
			`/SYNC:{"session":1,"take":true,"want":[` + strings.Join(want, ",") + "]}\n",
			`/SYNC:{"session":1,"take":true,"ranges":[{"keys":[]}]}` + "\n",
		}
		for i := range 2000 { // each asks for at least 250 kB
			flood.say(requests[i%2])
		}
		testenv.Until(t, func() error {
			var received int64
			nw.nodes[9].node.do(func(d *driver) {
				received = d.traffic.ControlReceived
				assert.LessOrEqual(t, d.peers[0].link.out.backlog(), d.cfg.OutboxLimit)
			})
			if received < 2000 {
				return errors.New("the node still works on the requests")
			}
			return nil
		})
		require.NoError(t, <-nw.publishAll(9, 1), "it goes on serving")
	})
}

// A removed peer may stop reading.
func TestALinkToARemovedPeerEndsThoughItDoesNotRead(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}, func(c *Config) { c.StopTimeout = 20 * time.Millisecond })
		nw.play(1, 9)
		nw.linked()
		var gone *link
		nw.nodes[9].node.do(func(d *driver) {
			gone = d.peers[0].link
		})
		nw.nodes[9].accept(t, 12, strings.Repeat("x", 1<<20-2)) // more than sockets hold, and less than an outbox
		_, err := nw.client(9).SetPeers(ctx(t), nil)
		require.NoError(t, err)
		testenv.Until(t, func() error {
			waiting := 0
			nw.nodes[9].node.do(func(*driver) { waiting = gone.out.backlog() })
			if waiting > 0 {
				return fmt.Errorf("%d bytes wait for a peer that was removed", waiting)
			}
			return nil
		})
	})
}
