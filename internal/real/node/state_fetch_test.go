package node

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/crdt"
	"gossip/internal/core/wire"
	"gossip/internal/real/journal"
	"gossip/internal/test/testenv"
)

func asFounder(c *Config) { c.Founder = true }

func (nw *network) isIncomplete(node int) bool {
	nw.t.Helper()
	reply, err := nw.client(node).Read(ctx(nw.t), "")
	require.NoError(nw.t, err)
	return reply.Incomplete
}

func (nw *network) becomesComplete(nodes ...int) {
	nw.t.Helper()
	for _, node := range nodes {
		testenv.Until(nw.t, func() error {
			if nw.isIncomplete(node) {
				return fmt.Errorf("node %d is incomplete", node)
			}
			return nil
		})
	}
}

// separate separates two nodes from the start.
func separate(a, b int) func(*Config) {
	return func(c *Config) {
		for i, p := range c.Peers {
			c.Peers[i].Separated = p.Separated || c.ID == a && p.ID == b || c.ID == b && p.ID == a
		}
	}
}

func (nw *network) heal(low, high int) {
	nw.setConditions(high, low, wire.Conditions{})
	nw.setConditions(low, high, wire.Conditions{})
	nw.linked()
}

func TestANodeThatReachesNoPeerSaysThatItIsIncomplete(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, separate(1, 2),
			func(c *Config) { c.Founder = c.ID == 1 })
		assert.False(t, nw.isIncomplete(1), "it has been up since the start")
		nw.write(1, "set color green")
		assert.Equal(t, `{"node":2,"incomplete":true,"values":[]}`+"\n", talk(t, nw.nodes[2].addr, "/READ:{}\n"))
		reply, err := nw.client(2).Write(ctx(t), []crdt.Write{{Op: crdt.Set, Key: "k"}})
		require.NoError(t, err)
		assert.True(t, reply.Incomplete)

		nw.heal(1, 2)
		nw.becomesComplete(2)
		nw.setConditions(2, 1, wire.Conditions{Separated: true})
		assert.False(t, nw.isIncomplete(2), "it stays complete")
		assert.Equal(t, "color=green k=", nw.keys(2))
	})
}

func TestIncompleteNodesBehindAPartitionDoNotCompleteEachOther(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2}, 2: {1, 3}, 3: {2}}, patient, separate(1, 2))
		for _, node := range []int{3, 2, 3, 1} {
			assert.True(t, nw.isIncomplete(node), "node %d", node)
		}
		nw.heal(1, 2) // no node is complete, and there is nobody else to ask
		nw.becomesComplete(3, 2, 1)
	})
}

func TestMembersThatAreRunByHandBecomeComplete(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		start(t, chain(), asMember(t, "swim", "1s")).becomesComplete(4, 1)
	})
}

func TestANodeWithoutPeersIsComplete(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		assert.False(t, start(t, map[int][]int{1: {}}).isIncomplete(1))
	})
}

func TestAFounderWithADamagedJournalIsIncomplete(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {2}, 2: {1}}, patient, asFounder, separate(1, 2),
			func(c *Config) { c.DurableDir, c.StopTimeout = dir, time.Millisecond })
		nw.write(1, "set color green")
		nw.restart(1, func(*Config) {})
		assert.False(t, nw.isIncomplete(1))
		nw.restart(1, func(*Config) {
			content, err := os.ReadFile(journal.Path(dir, 1))
			require.NoError(t, err)
			content[len(content)-10] ^= 1
			require.NoError(t, os.WriteFile(journal.Path(dir, 1), content, 0o600))
		})
		assert.True(t, nw.isIncomplete(1))
	})
}
