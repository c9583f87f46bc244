package node

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/real/journal"
	"gossip/internal/test/testenv"
)

func (nw *network) holders(node int) int {
	nw.t.Helper()
	return must(nw.client(node).Publish(ctx(nw.t), "x", 1))(nw.t).Holders
}

// patient makes a node wait for its peers for longer than the test waits for the node.
func patient(c *Config) { c.StallTime = 2 * testTimeout }

func TestOnlyAPeerThatKeepsTheMessageIsAHolder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := start(t, map[int][]int{1: {2, 3}, 2: {1}, 3: {1}}, patient, func(c *Config) {
			if c.ID == 2 {
				c.StoreLimit = 1
			}
		})
		nw.nodes[1].node.do(func(d *driver) { d.keeper = 2 })
		assert.Equal(t, 2, nw.holders(1), "node 2 is full, and node 3 is asked next")
		nw.setConditions(1, 3, wire.Conditions{Latency: "1h"})
		assert.Equal(t, 2, nw.holders(1), "a latency is for packets")
		nw.setConditions(1, 3, wire.Conditions{Loss: 1})
		assert.Equal(t, 1, nw.holders(1))
		nw.setConditions(1, 3, wire.Conditions{Separated: true})
		assert.Equal(t, 1, nw.holders(1))
	})
}

func TestAPeerThatDoesNotConfirmIsGivenUp(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		for _, talks := range []bool{false, true} {
			nw := launch(t, map[int][]int{9: {1}}, func(c *Config) { c.StallTime = 10 * time.Millisecond })
			peer := nw.play(1, 9)
			var talking sync.WaitGroup
			talking.Go(func() {
				for err := error(nil); talks && err == nil; {
					_, err = io.WriteString(peer, "/PRUNE:\n")
					time.Sleep(ms)
				}
			})
			assert.Equal(t, 1, nw.holders(9))
			assert.Equal(t, 1, nw.holders(9))
			nw.nodes[9].node.do(func(d *driver) { assert.Len(t, d.peers[0].link.keepRequests, 1) })
			require.NoError(t, peer.Close())
			talking.Wait()
		}
	})
}

func TestRepliesKeepTheOrderOfTheRequests(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := pair(t, patient)
		answer := talk(t, nw.nodes[1].addr, "/OPEN:{}\n/NEW:1|a\n/NEW:0|b\n/NEW:1|c\n/PEERS:\n/NEW:1|d\n/NEW")
		assert.Regexp(t, `^.*\n.*"a_.*"holders":2}\n.*error.*\n.*"c_.*\n\[\[2.*\n.*"d_.*\n.*error.*\n$`, answer)
	})
}

func TestAJournalDoesNotGrowWithWhatIsForgotten(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := start(t, map[int][]int{1: {}}, func(c *Config) {
			c.DurableDir, c.Retain = dir, 100*time.Millisecond
		})
		for range 3 {
			nw.publish(1, strings.Repeat("x", 1<<20))
		}
		testenv.Until(t, func() error {
			if size := must(os.Stat(journal.Path(dir, 1)))(t).Size(); size > 2<<20 {
				return fmt.Errorf("it has %d bytes", size)
			}
			return nil
		})
	})
}

func TestARewrittenJournalHasTheSpares(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		nw := pair(t, patient, func(c *Config) { c.DurableDir = dir })
		nw.setConditions(1, 2, wire.Conditions{Latency: "1h"})
		require.Equal(t, 2, nw.holders(1))
		nw.nodes[2].node.do((*driver).rewriteJournal)
		assert.Contains(t, string(must(os.ReadFile(journal.Path(dir, 2)))(t)), `["x_`)
	})
}
