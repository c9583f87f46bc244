package node

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/signing"
	"gossip/internal/core/wire"
)

func signed(c *Config) { c.Signer = signing.NewSimulated(1) }

func signedRelay(text, signedText string) gossip.Packet {
	m := &gossip.Message{Key: gossip.Key{Origin: 1, Time: 1025}, Text: signedText}
	m.Signature, m.Text = signing.NewSimulated(1).Sign(m), text
	return gossip.Packet{Kind: gossip.Relay, Message: m, Relays: 1, Path: gossip.NewPath([]gossip.NodeID{1})}
}

func TestASignedNodeRejectsForgedCopiesOnEveryWayIn(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nw := launch(t, map[int][]int{9: {1}}, signed, func(c *Config) { c.NoSpares = true })
		forged, original := signedRelay("lie", "original"), signedRelay("original", "original")
		relay := string(wire.AppendPacket(nil, forged))
		repair := forged
		repair.Kind = gossip.Repair

		assert.Contains(t, talk(t, nw.nodes[9].addr, relay), "no valid signature")
		nw.leave(9, relay)
		nw.leave(9, `/RELAY:1|["unsigned_7", [1]]`)
		peer := nw.play(1, 9)
		keep := func(lines string, p gossip.Packet) (answer string) {
			peer.say(lines + string(wire.AppendKeep(nil, p)) + keptRequest + "\n")
			for answer != keptAll+"\n" && answer != keptNotAll+"\n" {
				answer = peer.line()
			}
			return answer[:len(answer)-1]
		}
		assert.Equal(t, keptNotAll, keep(relay+string(wire.AppendPacket(nil, repair)), forged))
		assert.Empty(t, nw.messagesOf(9))

		nw.leave(9, string(wire.AppendPacket(nil, original)))
		assert.Equal(t, keptAll, keep(relay, original))
		nw.leave(9, "/NEW:1|own")
		status := nw.statusOf(9)
		assert.True(t, status.Signed)
		assert.Equal(t, int64(7), status.Counts.Rejected)
		assert.Zero(t, status.Counts.Duplicates)
		nw.nodes[9].node.do(func(d *driver) {
			if store := d.core.Store(); assert.Equal(t, 2, store.Len()) {
				assert.Equal(t, original.Message, store.At(0).Message)
				assert.True(t, signing.NewSimulated(1).Verify(store.At(1).Message))
			}
		})
	})
}

func TestASignedNodeRestoresOnlySignedMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		dir := t.TempDir()
		durable := func(c *Config) { c.DurableDir = dir }
		for _, change := range []func(*Config){signed, func(*Config) {}} {
			nw := start(t, map[int][]int{1: {}}, durable, change)
			nw.holders(1)
			nw.stop()
			clear(nw.nodes)
			time.Sleep(time.Second) // the next message gets another time
		}
		status := start(t, map[int][]int{1: {}}, durable, signed).statusOf(1)
		require.Equal(t, 1, status.Messages)
		assert.Contains(t, status.Damage, "messages without a valid signature: 1")
	})
}
