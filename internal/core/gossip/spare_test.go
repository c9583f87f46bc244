package gossip

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// With sampling the origin of a spare need not be a peer of the node that keeps it.
func TestANodeThatLeavesDeliversAllSpares(t *testing.T) {
	n, err := New(Config{ID: 9, Protocol: testProtocol(), Peers: new(PeerList), Rand: testRand()})
	require.NoError(t, err)
	m := &Message{Key: Key{Origin: 1, Time: 1}, Text: "acknowledged"}
	kept, _ := n.KeepSpare(Packet{Message: m, Path: NewPath([]NodeID{1}), Relays: 1})
	require.True(t, kept)
	_, err = n.Step(2, Event{Kind: Leave}, nil)
	require.NoError(t, err)
	assert.Equal(t, 1, n.Store().Len())
}
