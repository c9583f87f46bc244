package node

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/plugin/catalog"
)

// protocolOf returns a protocol with its parameters.
func protocolOf(protocol string, params map[string]string) *gossip.Protocol {
	p, err := catalog.NewProtocol(protocol, params)
	if err != nil {
		panic(err)
	}
	return p
}

// each runs a test with every protocol that can guarantee delivery. For this, rumor mongering must never lose
// interest. serf reconciles more often than by default, so that a test need not wait for it.
func each(t *testing.T, run func(t *testing.T, row gossip.ProtocolInfo, use func(*Config))) {
	for _, row := range catalog.Protocols() {
		if !row.Reliable && row.Name != "rumor" {
			continue
		}
		t.Run(row.Name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T) {
				run(t, row, func(c *Config) {
					params := map[string]map[string]string{"rumor": {"stop": "never"}, "serf": {"event_sync": "1s"}}
					c.Protocol = protocolOf(row.Name, params[row.Name])
				})
			})
		})
	}
}

func TestEveryProtocolReachesEveryNodeByTruePaths(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, row gossip.ProtocolInfo, use func(*Config)) {
		nw := start(t, ringOf(7), use)
		const messages = 21
		for i := range messages {
			_, err := nw.client(1+i%7).Publish(ctx(t), fmt.Sprint("message ", i), 1)
			require.NoError(t, err)
		}
		nw.holds(messages)
		for _, id := range nw.ids() {
			all, err := nw.client(id).Messages(ctx(t), wire.All)
			require.NoError(t, err)
			for _, m := range all {
				require.NotEmpty(t, m.Paths)
				for _, path := range m.Paths {
					require.Equal(t, []int{m.Origin, id}, []int{path[0], path[len(path)-1]})
					for i := 1; i < len(path); i++ {
						require.Contains(t, nw.peers[path[i-1]], path[i], "%v", path)
					}
				}
			}
			s, err := nw.client(id).Status(ctx(t))
			require.NoError(t, err)
			assert.Equal(t, row.Name, s.Protocol)
			protocol, err := catalog.NewProtocol(row.Name, nil)
			require.NoError(t, err)
			assert.Len(t, s.Params, len(protocol.Settings()))
			assert.Positive(t, s.Traffic.BytesSent)
		}
	})
}

// withoutCycles sets the protocol with an interval so long that no cycle comes. It also gives a stopping node
// enough time to hand on its messages.
func withoutCycles(row gossip.ProtocolInfo) func(*Config) {
	return func(c *Config) {
		c.StopTimeout = testTimeout / 2
		params := make(map[string]string)
		for _, p := range row.AllParams() {
			if prefix, isLimit := strings.CutSuffix(p.Name, "max_interval"); isLimit {
				params[prefix+"interval"], params[p.Name] = "1h", "0"
			}
		}
		c.Protocol = protocolOf(row.Name, params)
	}
}

// A node hands on its messages before it ends, even if no cycle of its protocol comes.
func TestANodeThatStopsAtOnceHandsOnWhatItAccepted(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, row gossip.ProtocolInfo, use func(*Config)) {
		nw := pair(t, use, withoutCycles(row))
		const messages = 700 // more than one reply of a reconciliation
		c := nw.client(1)
		for i := range messages {
			_, err := c.Publish(ctx(t), fmt.Sprint(i), 1)
			require.NoError(t, err)
		}
		nw.nodes[1].end(t)
		delete(nw.nodes, 1)
		nw.holds(messages)
	})
}

// end stops a node and waits until it has ended.
func (r *running) end(t *testing.T) {
	t.Helper()
	r.stop()
	select {
	case err := <-r.done:
		require.NoError(t, err)
	case <-time.After(testTimeout):
		require.Fail(t, "the node does not end")
	}
}

// repairs returns the number of messages that reconciliations brought.
func (nw *network) repairs() (sum int64) {
	nw.t.Helper()
	for _, id := range nw.ids() {
		s, err := nw.client(id).Status(ctx(nw.t))
		require.NoError(nw.t, err)
		sum += s.Traffic.Repaired
	}
	return sum
}

func TestANodeThatComesBackEmptyGetsTheHistory(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, row gossip.ProtocolInfo, use func(*Config)) {
		if !row.Reliable {
			return
		}
		nw := start(t, ringOf(5), use)
		const messages = 1500
		for range 3 {
			nw.nodes[1].accept(t, messages/3, "")
		}
		nw.holds(messages)
		old := nw.nodes[1]
		old.end(t)
		delete(nw.nodes, 1)
		before := nw.repairs()
		cfg := old.nextConfig(nw.t)
		cfg.Listener = listen(t) // node 1 dials the others, so any port will do
		cfg.Addr = cfg.Listener.Addr().String()
		fresh := nw.run(cfg)
		a, err := nw.client(1).Await(ctx(t), wire.AwaitRequest{
			Messages: messages, TimeoutMS: testTimeout.Milliseconds(),
		})
		require.NoError(t, err)
		assert.True(t, a.Held, "%d of %d messages", a.Messages, messages)
		if row.Name == "flood" || row.Name == "dedup" {
			// With other protocols, the cycles of its peers bring some messages a second time.
			repairs := nw.repairs() - before
			assert.GreaterOrEqual(t, repairs, int64(messages))
			assert.Less(t, repairs, int64(2*messages), "few messages come twice")
		}
		_, err = nw.client(1).Publish(ctx(t), "back again", 1)
		require.NoError(t, err)
		nw.holds(messages + 1)
		require.Empty(t, fresh.node.Ready(ctx(t)))
	})
}
