package node

import (
	"bufio"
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

// busyNode is a node on the clock of synctest. The test plays the writers of its three links, and the peers.
type busyNode struct {
	*Node
	t     *testing.T
	links []*link
}

// withBusyNode runs a test with a node of a protocol.
func withBusyNode(t *testing.T, protocol string, test func(*testing.T, busyNode)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		d, links := threePeers(t, protocol)
		n := &Node{cfg: d.cfg, driver: d, ctx: t.Context()}
		d.alarm = time.AfterFunc(math.MaxInt64, func() { n.do((*driver).fireTimers) })
		defer d.alarm.Stop()
		test(t, busyNode{n, t, links})
	})
}

// accept publishes messages without any wait.
func (b busyNode) accept(messages, size int) {
	b.do(func(d *driver) {
		for range messages {
			must(d.publish(wire.PostRequest{Text: strings.Repeat("x", size), Relays: 1}))(b.t)
		}
	})
}

// written empties the outbox of a link, as if the buffer of a socket took it, and returns the lines.
func (b busyNode) written(l *link) string {
	var lines strings.Builder
	for chunk, _ := b.nextChunk(l, 0); len(chunk) > 0; chunk, _ = b.nextChunk(l, len(chunk)) {
		lines.Write(chunk)
	}
	return lines.String()
}

// hear passes lines from a peer to the node, as if they had arrived together.
func (b busyNode) hear(l *link, lines string) {
	l.in = wire.NewReader(strings.NewReader(strings.Repeat(" ", 64<<10)+"\n"+lines), 1<<20, nil)
	must(l.in.Line())(b.t) // the buffer is large from now on
	first := must(l.in.Line())(b.t)
	b.do(func(d *driver) { d.receiveReady(l, first) })
}

// burden gives each of the links a probe without an answer.
func (b busyNode) burden(links ...*link) {
	for _, l := range links {
		b.do(func(d *driver) { d.write(l, make([]byte, probeInterval)) })
		require.True(b.t, strings.HasSuffix(b.written(l), keptRequest+"\n"))
	}
}

// pass lets time pass, in which the peers on some links send lines but answer no probe.
func (b busyNode) pass(length time.Duration, talking ...*link) {
	const step = 10 * time.Millisecond
	for range length / step {
		time.Sleep(step)
		for _, l := range talking {
			b.do(func(d *driver) { d.receive(l, []byte(uploadingLine)) })
		}
	}
	synctest.Wait()
}

func (b busyNode) relaysSent() (relays int) {
	b.do(func(d *driver) { relays = int(d.traffic.RelaysSent) })
	return relays
}

func (b busyNode) hasRoom(isUrgent bool) bool { return b.doIfAdmitted(isUrgent, func(*driver) {}) }

func TestACycleWaitsUntilThePeerHasHandledTheLastOne(t *testing.T) {
	for _, protocol := range []string{"rumor", "hybrid"} {
		withBusyNode(t, protocol, func(t *testing.T, b busyNode) {
			const messages = 100
			b.accept(messages, 64)
			b.pass(60 * time.Millisecond)
			var contacted *link
			for _, l := range b.links {
				if lines := b.written(l); lines != "" {
					assert.True(t, strings.HasSuffix(lines, "]\n"+keptRequest+"\n"), "a probe follows the relays")
					contacted = l
				}
			}
			b.pass(300 * time.Millisecond)
			assert.Equal(t, messages, b.relaysSent(), protocol)
			b.hear(contacted, keptAll+"\n")
			b.pass(40 * time.Millisecond)
			assert.Equal(t, 2*messages, b.relaysSent(), protocol)
		})
	}
}

func TestHowLongACycleWaits(t *testing.T) {
	stall := DefaultConfig().StallTime
	for _, c := range []struct {
		name             string
		lagging, talking int // numbers of links
		wait             time.Duration
	}{
		{"one paused peer", 1, 0, stall},
		{"all peers paused", 3, 0, stall},
		{"one slow peer", 1, 1, stall},
		{"most peers slow", 2, 2, maxConfirmRounds * stall},
	} {
		withBusyNode(t, "rumor", func(t *testing.T, b busyNode) {
			b.burden(b.links[:c.lagging]...)
			b.accept(1, 64)
			b.pass(c.wait-10*time.Millisecond, b.links[:c.talking]...)
			assert.Zero(t, b.relaysSent(), c.name)
			b.pass(c.wait/4, b.links[:c.talking]...)
			assert.Positive(t, b.relaysSent(), c.name)
		})
	}
}

func TestACycleDoesNotWaitForProbesAfterItsTime(t *testing.T) {
	withBusyNode(t, "rumor", func(t *testing.T, b busyNode) {
		answer := func() {
			for _, l := range b.links {
				b.hear(l, keptAll+"\n")
			}
		}
		b.burden(b.links...)
		b.pass(10 * time.Millisecond)
		answer() // the round trips are short
		b.burden(b.links...)
		b.accept(1, 64)
		b.pass(100*time.Millisecond, b.links...)
		b.burden(b.links...)
		b.pass(time.Second, b.links...)
		require.Zero(t, b.relaysSent())
		answer()
		b.pass(maxUrgentWait+10*time.Millisecond, b.links...)
		assert.Equal(t, 1, b.relaysSent())
	})
}

func TestACycleWithAnUrgentMessageWaitsOnlyBriefly(t *testing.T) {
	withBusyNode(t, "rumor", func(t *testing.T, b busyNode) {
		b.burden(b.links...)
		b.accept(1, 64)
		b.pass(3*time.Second, b.links...)
		require.Zero(t, b.relaysSent())
		b.do(func(d *driver) { must(d.publish(wire.PostRequest{Text: "alarm", Relays: 1, IsUrgent: true}))(t) })
		b.pass(maxUrgentWait+10*time.Millisecond, b.links...)
		assert.Equal(t, 2, b.relaysSent())
	})
}

func TestTheRoundTripOfADistantPeerIsNoLag(t *testing.T) {
	withBusyNode(t, "rumor", func(t *testing.T, b busyNode) {
		b.burden(b.links[0])
		b.pass(200 * time.Millisecond)
		b.hear(b.links[0], keptAll+"\n")
		b.burden(b.links[0])
		b.accept(1, 64)
		b.pass(60 * time.Millisecond)
		assert.Equal(t, 1, b.relaysSent())
	})
}

func TestALinkWithLittleTrafficHasNoProbes(t *testing.T) {
	withBusyNode(t, "rumor", func(t *testing.T, b busyNode) {
		b.accept(10, 64)
		b.pass(200 * time.Millisecond)
		require.GreaterOrEqual(t, b.relaysSent(), 30)
		for _, l := range b.links {
			assert.NotContains(t, b.written(l), keptRequest)
		}
	})
}

func TestTheAnswerToAProbeConfirmsNoMessage(t *testing.T) {
	withBusyNode(t, "dedup", func(t *testing.T, b busyNode) {
		l, c := b.links[0], &confirmation{holders: 1}
		b.driver.cfg.MaxConnections = 1 // which limits the requests of clients, and not the probes
		b.burden(l)
		b.do(func(d *driver) { require.True(t, d.askToKeep(d.peer(l.peer), c, []byte(keptRequest+"\n"))) })
		b.hear(l, keptAll+"\n")
		assert.Equal(t, 1, c.holders)
		b.hear(l, keptAll+"\n")
		assert.Equal(t, 2, c.holders)
	})
}

func TestClientsWaitForPeersThatLagBehindEmptyOutboxes(t *testing.T) {
	withBusyNode(t, "dedup", func(t *testing.T, b busyNode) {
		b.burden(b.links[:2]...)
		assert.True(t, b.hasRoom(false), "the answers are not overdue yet")
		b.pass(200*time.Millisecond, b.links...)
		assert.False(t, b.hasRoom(false))
		assert.True(t, b.hasRoom(true), "urgent messages overtake")
		b.hear(b.links[0], keptAll+"\n")
		assert.True(t, b.hasRoom(false), "one slow peer holds nobody up")

		b.burden(b.links[0])
		b.pass(b.cfg.StallTime)
		assert.True(t, b.hasRoom(false), "nor do paused peers")
	})
}

// answerLate lets the peer of a link answer one probe at once, and the next one too late.
func (b busyNode) answerLate(l *link) {
	for _, delay := range []time.Duration{10 * time.Millisecond, 2 * backlogLag} {
		b.burden(l)
		b.pass(delay)
		b.hear(l, keptAll+"\n")
	}
}

func TestABacklogInATreeSlowsDownTheClientsOfItsSubtree(t *testing.T) {
	for name, cause := range map[string]func(busyNode){
		"at the peer":     func(b busyNode) { b.answerLate(b.links[0]) },
		"behind the peer": func(b busyNode) { b.hear(b.links[0], backlogLine+"\n"+backlogLine+"\n") },
	} {
		withBusyNode(t, "plumtree", func(t *testing.T, b busyNode) {
			b.hear(b.links[0], keptRequest+"\n")
			b.hear(b.links[1], keptRequest+"\n")
			b.hear(b.links[2], `/KEEP:1|["x_7", [3]]`+"\n"+keptRequest+"\n") // as an earlier release does
			cause(b)
			for i, want := range []int{0, 1, 0} {
				assert.Equal(t, want, strings.Count(b.written(b.links[i]), backlogLine), "%s, link %d", name, i)
			}
			assert.False(t, b.hasRoom(false), name)
			assert.True(t, b.hasRoom(true), name)
			b.pass(backlogLag + 10*time.Millisecond)
			assert.True(t, b.hasRoom(false), name)

			b.pass(busyTime)
			cause(b)
			assert.Empty(t, b.written(b.links[1]), "%s: the peer has stopped sending", name)
		})
	}
}

func TestABacklogIsPassedOnOnlyInATree(t *testing.T) {
	withBusyNode(t, "dedup", func(t *testing.T, b busyNode) {
		b.hear(b.links[0], backlogLine+"\n")
		b.answerLate(b.links[0])
		assert.True(t, b.hasRoom(false))
	})
	withBusyNode(t, "plumtree", func(t *testing.T, b busyNode) {
		b.hear(b.links[1], "/PRUNE:\n"+keptRequest+"\n")
		b.answerLate(b.links[0])
		assert.NotContains(t, b.written(b.links[1]), backlogLine, "the link is lazy")
	})
}

func TestAClientThatWaitsGetsItsEarlierRepliesAndItsTurn(t *testing.T) {
	withBusyNode(t, "dedup", func(t *testing.T, b busyNode) {
		b.cfg.NoSpares = true
		var replies strings.Builder
		c, out := new(connection), bufio.NewWriter(&replies)
		publish := func(text string) {
			assert.NoError(t, b.publish(c, withoutTopic(wire.ParseNew), []byte("1|"+text), out))
		}
		publish("first")
		b.burden(b.links...)
		b.pass(200*time.Millisecond, b.links...)
		go publish("second")
		b.pass(maxWaitStalls*b.cfg.StallTime-10*time.Millisecond, b.links...)
		assert.Contains(t, replies.String(), `"first_`)
		assert.Equal(t, 3, b.relaysSent())
		b.pass(10*time.Millisecond, b.links...)
		assert.Equal(t, 6, b.relaysSent())
	})
}

func TestOnlyProtocolsThatDeferTheirWorkPaceClients(t *testing.T) {
	for protocol, isPaced := range map[string]bool{
		"rumor": true, "hybrid": true, "antientropy": true, "serf": true, "bimodal": false, "dedup": false,
	} {
		withBusyNode(t, protocol, func(t *testing.T, b busyNode) {
			require.True(t, b.hasRoom(false))
			b.accept(networkBurst/messageCost/b.cfg.Nodes, 1)
			assert.Equal(t, !isPaced, b.hasRoom(false), protocol)
			assert.True(t, b.hasRoom(true), "urgent messages have a pace of their own")
			b.pass(paceTick)
			assert.True(t, b.hasRoom(false), protocol)
		})
	}
}

// Serf counts a skipped relay as sent, and its own reconciliation comes only after 30 s.
func TestPeersReconcileAfterRelaysWereSkipped(t *testing.T) {
	withBusyNode(t, "serf", func(t *testing.T, b busyNode) {
		b.driver.cfg.OutboxLimit = 5000
		b.accept(5, 1000)
		b.pass(200 * time.Millisecond)
		l := b.links[0]
		lines := b.written(l) + b.written(l)
		assert.Equal(t, 2, strings.Count(lines, wire.VerbRelay))
		assert.Equal(t, 1, strings.Count(lines, "/POKE:dropped"))
	})
}

func TestFeedbackForManyRelaysSharesAPacket(t *testing.T) {
	const relays = 100
	for loss, packets := range map[float64]int{0: singleFeedbacks + 1, 1e-300: relays} {
		withBusyNode(t, "rumor", func(t *testing.T, b busyNode) {
			b.driver.peers[0].Loss = loss
			var lines, want strings.Builder
			for i := 1; i <= relays; i++ {
				fmt.Fprintf(&lines, `/RELAY:1|["x_%d", [1]]`+"\n", i)
				fmt.Fprintf(&want, "/FEEDBACK:[[1,%d,1]]\n", i)
			}
			b.hear(b.links[0], lines.String()+keptRequest+"\n")
			got := b.written(b.links[0])
			assert.Equal(t, packets, strings.Count(got, "/FEEDBACK"))
			apart := strings.ReplaceAll(got, "],[", "]]\n/FEEDBACK:[[")
			assert.Equal(t, want.String()+keptAll+"\n", apart, "the answer to a probe comes last")
		})
	}
}

func TestTimersOfOtherKindsAreNotPostponed(t *testing.T) {
	for protocol, timer := range map[string]gossip.Timer{"rumor": gossip.FirstMembershipTimer, "plumtree": 0} {
		withBusyNode(t, protocol, func(t *testing.T, b busyNode) {
			b.burden(b.links...)
			b.pass(100 * time.Millisecond)
			b.do(func(d *driver) { assert.False(t, d.postpone(timer), protocol) })
		})
	}
}
