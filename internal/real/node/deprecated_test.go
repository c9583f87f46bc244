package node

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
)

// The error lines of a node of release 7dd5df4.
const (
	refusesHashes = `{"error":"ranges: range 1: the field \"hashes\" is unknown, comes twice, or has no value"}`
	refusesKeep   = `{"error":"\"/KEEP\" is no verb of a link"}`
)

func TestReconciliationWithAnOldPeer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}, patient)
		nw.holders(9)
		peer := nw.play(1, 9)
		require.Contains(t, peer.line(), `"hashes"`)
		peer.say(`{"error":"another complaint"}` + "\n" + `/SYNC:{"session":1,"give":true,"ranges":[{"count":1,` +
			`"fingerprint":"00000000000000000000000000000000"}]}` + "\n")
		require.Contains(t, peer.line(), `"hashes"`)

		peer.say(refusesHashes + "\n" + refusesHashes + "\n")
		assert.Equal(t, "/POKE:dropped\n", peer.line())
		assert.Regexp(t, `^/SYNC:{"session":\d+,"take":true,"ranges":\[{"keys":\[\[9,\d+]]}]}\n$`, peer.line())

		peer.say(`/SYNC:{"session":2,"take":true,"ranges":[{"keys":[]}]}` + "\n")
		for !strings.HasPrefix(peer.line(), "/REPAIR:") {
		}
		assert.Equal(t, 1, nw.holders(9), "the peer is not asked to keep a spare")
		traffic := must(json.Marshal(must(nw.client(9).Status(ctx(t)))(t).Traffic))(t)
		assert.Contains(t, string(traffic), `"repairs_sent":1,"relays_sent":2,`)
	})
}

func TestAClientDoesNotWaitForAnOldPeer(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}, patient)
		peer := nw.play(1, 9)
		go func() {
			for {
				line, err := peer.in.ReadString('\n')
				if err != nil {
					return
				}
				if strings.HasPrefix(line, "/KEEP:") {
					_, _ = peer.Write([]byte(refusesKeep + "\n")) // if it fails, so does the next read
				}
			}
		}()
		began := time.Now()
		assert.Equal(t, 1, nw.holders(9))
		assert.Zero(t, time.Since(began))
	})
}

func TestAPacketForAnOldPeerIsACopy(t *testing.T) {
	sync := gossip.SyncPacket{Full: true, Ranges: []gossip.Range{{TextHashes: []uint32{1}}}}
	p := gossip.Packet{Kind: gossip.Sync, Control: &gossip.Control{Sync: &sync}}
	assert.Equal(t, &gossip.SyncPacket{Ranges: []gossip.Range{{}}}, (&link{isOld: true}).forOldPeer(p).Control.Sync)
	assert.True(t, p.Control.Sync.Full)
	assert.Len(t, p.Control.Sync.Ranges[0].TextHashes, 1)
}
