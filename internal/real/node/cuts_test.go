package node

import (
	"fmt"
	"io"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
)

// A peer that is removed still gets what was held. If it is separated, that is lost.
func TestALinkEndsWithHeldPackets(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		end   string
		heard int
	}{
		"removed":   {"/REMOVE:1\n", 10},
		"separated": {`/CONNECT:{"id":1,"addr":"127.0.0.1:1","separated":true}` + "\n", 0},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				nw := launch(t, map[int][]int{9: {1}}, func(c *Config) { c.Peers[0].Latency = "1h" })
				one := nw.play(1, 9)
				nw.linked()
				heard := one.count(wire.VerbRelay)
				nw.nodes[9].accept(t, 10, "x")
				assert.Contains(t, talk(t, nw.nodes[9].addr, test.end), `"changed":true`)
				assert.Equal(t, test.heard, <-heard)
			})
		})
	}
}

// Both the node that dials and the one that does not can cut its direction.
func TestACutLosesOneDirectionAndThenBothReconcile(t *testing.T) {
	t.Parallel()
	for _, from := range []int{1, 2} {
		t.Run(fmt.Sprintf("from node %d", from), func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				to := 3 - from
				nw := pair(t)
				up := nw.nodes[from].linkOf()
				nw.setConditions(from, to, wire.Conditions{Loss: 1})
				var before, after int64
				nw.nodes[from].node.do(func(*driver) { before = up.out.written + int64(up.out.backlog()) })
				nw.publish(from, "lost")
				nw.nodes[from].node.do(func(d *driver) {
					after = up.out.written + int64(up.out.backlog())
					assert.Positive(t, d.traffic.RelaysSent)
				})
				assert.Equal(t, before, after, "nothing leaves")
				nw.publish(to, "arrives")
				_, err := nw.client(from).Await(ctx(t), wire.AwaitRequest{
					Messages: 2, TimeoutMS: testTimeout.Milliseconds(),
				})
				require.NoError(t, err)
				assert.Same(t, up, nw.nodes[from].linkOf(), "nobody notices")

				nw.setConditions(from, to, wire.Conditions{})
				nw.holds(2)
				assert.NotSame(t, up, nw.nodes[from].linkOf())
			})
		})
	}
}

// The two ends learn of it one after the other, in any order.
func TestSeparatedPeersHaveNoLinkUntilItIsOver(t *testing.T) {
	t.Parallel()
	for _, first := range []int{1, 2} {
		t.Run(fmt.Sprintf("node %d first", first), func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				second := 3 - first
				nw := pair(t)
				require.True(t, nw.setConditions(first, second, wire.Conditions{Separated: true}))
				assert.Nil(t, nw.nodes[first].linkOf(), "it ends at once")
				nw.setConditions(second, first, wire.Conditions{Separated: true})
				assert.Nil(t, nw.nodes[second].linkOf())
				nw.nodes[1].node.do(func(d *driver) { assert.Nil(t, d.peers[0].stopDialing, "it does not dial") })
				nw.linked() // nobody waits for this link
				open := `{"peer":1,"network":"test","run":"run-1"}`
				answer, err := io.ReadAll(strangerAs(t, nw.nodes[2].addr, open))
				require.NoError(t, err)
				assert.Contains(t, string(answer), "node 2 is separated from node 1")
				nw.publish(1, "one")
				nw.publish(2, "two")

				nw.setConditions(first, second, wire.Conditions{})
				nw.setConditions(second, first, wire.Conditions{})
				began := time.Now()
				nw.linked()
				assert.LessOrEqual(t, time.Since(began), DefaultConfig().RedialMin)
				nw.holds(2)
			})
		})
	}
}

// Whatever the conditions were, and in whatever order both ends learned of them, no link stays down for good.
func TestAfterAStormOfConditionsEverybodyGetsEverything(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, ringOf(5))
		all := []wire.Conditions{
			{}, {Latency: "exp:2ms"}, {Latency: "3ms", Loss: 0.3}, {Loss: 1}, {Separated: true}, {Separated: true},
		}
		const steps = 100
		random := rand.New(rand.NewPCG(1, 2))
		for i := range steps {
			from := 1 + random.IntN(5)
			to := nw.peers[from][random.IntN(4)]
			nw.setConditions(from, to, all[random.IntN(len(all))])
			nw.publish(from, fmt.Sprint("message ", i))
		}
		for _, last := range []wire.Conditions{{Separated: true}, {}} { // so that everybody reconciles
			for from, peers := range nw.peers {
				for _, to := range peers {
					nw.setConditions(from, to, last)
				}
			}
		}
		nw.linked()
		nw.holds(steps)
	})
}

func TestOtherConditionsDoNotTouchTheLink(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t)
		up := nw.nodes[1].linkOf()
		for _, c := range []wire.Conditions{{Latency: "1ms"}, {Latency: "1ms", Loss: 0.5}, {Loss: 1}} {
			assert.True(t, nw.setConditions(1, 2, c))
			assert.False(t, nw.setConditions(1, 2, c))
		}
		assert.Same(t, up, nw.nodes[1].linkOf())
	})
}
