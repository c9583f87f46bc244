package node

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/real/saved"
)

func TestANodeRestoresEachListUnlessItIsGivenAnother(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		one, two := wire.Peer{ID: 1, Addr: "127.0.0.1:1"}, wire.Peer{ID: 2, Addr: "127.0.0.1:2"}

		// run starts the node, sends it some requests, and returns what it has then.
		run := func(peers []wire.Peer, topics []string, requests ...string) (lists saved.Lists) {
			cfg := nodeConfig(t, 3, listen(t))
			cfg.DurableDir, cfg.RestoresLists, cfg.Peers, cfg.Topics = dir, true, peers, topics
			nw := &network{t: t, nodes: map[int]*running{}}
			r := nw.run(cfg)
			defer nw.stop()
			for _, request := range requests {
				require.Contains(t, talk(t, r.addr, request), `"changed":true`)
			}
			r.node.do(func(d *driver) { lists = d.lists() })
			return lists
		}

		both, old := []wire.Peer{one, two}, []string{"old"}
		changed := saved.Lists{Peers: []wire.Peer{two}, Topics: []string{"new", "old"}}
		assert.Equal(t, changed, run(both, old, "/REMOVE 1\n", `/SUBSCRIBE {"topics":["new"]}`))
		assert.Equal(t, changed, run(both, old))
		assert.Equal(t, changed, run(both, old), "a restored list is saved again")

		assert.Equal(t, saved.Lists{Peers: []wire.Peer{one}, Topics: changed.Topics}, run([]wire.Peer{one}, old))
		assert.Equal(t, saved.Lists{Peers: []wire.Peer{one}}, run([]wire.Peer{one}, nil))
	})
}
