package node

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
	"gossip/internal/test/testenv"
)

// seesRing waits until the ring of a node has exactly these members.
func (nw *network) seesRing(node int, members ...gossip.NodeID) {
	nw.t.Helper()
	c := nw.client(node)
	testenv.Until(nw.t, func() error {
		reply, err := c.Ring(ctx(nw.t), wire.RingRequest{})
		if !slices.Equal(reply.Members, members) {
			return fmt.Errorf("node %d has the ring %v, not %v: %v", node, reply.Members, members, err)
		}
		return nil
	})
}

func TestOnlyALeaveOrAnEvictionReleasesTokens(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}, 2: {1}, 3: {1}, 4: {1}, 5: {1}}, asMember(t, "phi", "20ms"))
		for id := 1; id <= 5; id++ {
			nw.seesRing(id, 1, 2, 3, 4, 5)
		}
		nw.nodes[3].stop() // as by a signal
		_, err := nw.client(4).Stop(ctx(t), wire.StopRequest{StartID: "run-1", Restarts: true}, nil)
		require.NoError(t, err)
		nw.believes(2, 3, "dead")
		nw.believes(2, 4, "dead")
		nw.believes(5, 1, "alive")
		_, err = nw.client(5).Stop(ctx(t), wire.StopRequest{StartID: "run-1"}, nil)
		require.NoError(t, err)
		nw.seesRing(2, 1, 2, 3, 4)

		for _, isNews := range []bool{true, false} {
			reply, err := nw.client(1).Evict(ctx(t), 3)
			require.NoError(t, err)
			assert.Equal(t, isNews, reply.Changed)
		}
		nw.seesRing(2, 1, 2, 4)
		assert.Contains(t, talk(t, nw.nodes[1].addr, `/EVICT:{"id":1}`+"\n"), "cannot evict itself")
		assert.Contains(t, talk(t, nw.nodes[1].addr, "/RING:\n"), `"members":[1,2,4]`)
		assert.Contains(t, talk(t, nw.nodes[1].addr, "/EVICT:{}\n"), "must be the ID of a node")

		_, err = nw.client(1).Evict(ctx(t), 2)
		require.NoError(t, err)
		nw.seesRing(1, 1, 2, 4) // a node that still runs comes back
	})
}

func TestARestartedNodeHasItsContactsOnTheRingAtOnce(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{4: {1, 2}}, asMember(t, "phi", "1h"), func(c *Config) { c.JoinsLate = true })
		reply, err := nw.client(4).Ring(ctx(t), wire.RingRequest{})
		require.NoError(t, err)
		assert.Equal(t, []gossip.NodeID{1, 2, 4}, reply.Members)
		assert.Equal(t, []gossip.NodeID{1, 2}, reply.Down)
	})
}

func TestANodeWithoutTokensSaysSo(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {}})
		for _, request := range []string{`/LOCATE:{"keys":["a"]}`, "/RING:{}", `/EVICT:{"id":2}`} {
			assert.Contains(t, talk(t, nw.nodes[1].addr, request+"\n"), "a membership that has tokens, such as phi")
		}
	})
}
