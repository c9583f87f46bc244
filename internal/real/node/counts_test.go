package node

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/gossip"
	"gossip/internal/core/wire"
)

func relayFrom(peer gossip.NodeID, text string, ns int64) gossip.Packet {
	return gossip.Packet{Kind: gossip.Relay, Relays: 1, Path: gossip.NewPath([]gossip.NodeID{peer}),
		Message: &gossip.Message{Key: gossip.Key{Origin: peer, Time: ns}, Text: text}}
}

// A spare is delivered without a relay, so the duplicates are not the relays minus the deliveries.
func TestOnlyCopiesOfStoredMessagesAreDuplicates(t *testing.T) {
	t.Parallel()
	d, _ := threePeers(t, "dedup")
	d.repairLog, d.alarm = time.NewTimer(time.Hour), time.NewTimer(time.Hour)
	peer := d.peers[0].id
	for range 3 {
		require.NoError(t, d.receivePacket(peer, relayFrom(peer, "thrice", 1)))
	}
	kept, _ := d.core.KeepSpare(relayFrom(peer, "spare", 2))
	require.True(t, kept)
	_, err := d.step(gossip.Event{Kind: gossip.LinkDown, Peer: peer})
	require.NoError(t, err)
	_, err = d.publish(wire.PostRequest{Text: "own", Relays: 1})
	require.NoError(t, err)

	status := d.status()
	assert.Equal(t, 3, status.Messages)
	assert.EqualValues(t, 3, status.Traffic.RelaysReceived)
	assert.EqualValues(t, 2, status.Counts.Duplicates)
	assert.EqualValues(t, 1, status.Counts.Accepted)
}

func TestTheSumOfDelaysDoesNotOverflow(t *testing.T) {
	t.Parallel()
	d, _ := threePeers(t, "dedup")
	const century = 100 * 365 * 24 * time.Hour
	for range 4 {
		d.countDelay(century)
	}
	assert.Equal(t, time.Duration(math.MaxInt64), d.traffic.DelaySum)
	assert.Equal(t, 4*century.Seconds(), d.counts.DelaySeconds)
}
