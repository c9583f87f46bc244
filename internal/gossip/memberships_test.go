package gossip

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSample(t *testing.T) {
	n, err := New(Config{ID: 9, Peers: new(PeerList), Rand: rand.New(rand.NewPCG(1, 1))})
	require.NoError(t, err)
	members := []Member{{ID: 1, Number: 7}, {ID: 2}, {ID: 3, Number: 9}, {ID: 4, Number: 2},
		{ID: 5, Number: 3}}
	var sampler Sampler
	sample := func(count int, order SampleOrder) (ids []NodeID) {
		for _, m := range sampler.Sample(n, members, count, order) {
			ids = append(ids, m.ID)
		}
		return ids
	}
	assert.Equal(t, []NodeID{2, 4}, sample(2, Head))
	assert.Equal(t, []NodeID{3, 1, 5, 4, 2}, sample(100, Tail))
	var dealt []NodeID
	for range 50 {
		pair := sample(2, Uniform)
		require.NotEqual(t, pair[0], pair[1])
		dealt = append(dealt, pair...)
	}
	for round := range slices.Chunk(dealt, 5) {
		require.ElementsMatch(t, []NodeID{1, 2, 3, 4, 5}, round)
	}
	assert.Empty(t, sampler.Sample(n, nil, 1, Uniform))
}

func TestAShortNameIsForTheProtocolOnlyIfOneIsNamed(t *testing.T) {
	for protocol, want := range map[string]Setting{"": {"sampling_mode", "pull"}, "rumor": {"mode", "pull"}} {
		p, err := NewProtocolOver("sampling", protocol, map[string]string{"mode": "pull", "size": "8"})
		require.NoError(t, err)
		assert.Subset(t, p.Settings(), []Setting{want, {"sampling_size", "8"}})
	}
}

// With sampling the origin of a spare need not be a peer of the node that keeps it.
func TestANodeThatLeavesDeliversAllSpares(t *testing.T) {
	n, err := New(Config{ID: 9, Peers: new(PeerList), Rand: rand.New(rand.NewPCG(1, 1))})
	require.NoError(t, err)
	m := &Message{Key: Key{Origin: 1, Time: 1}, Text: "acknowledged"}
	kept, _ := n.KeepSpare(Packet{Message: m, Path: NewPath([]NodeID{1}), Relays: 1})
	require.True(t, kept)
	_, err = n.Step(2, Event{Kind: Leave}, nil)
	require.NoError(t, err)
	assert.Equal(t, 1, n.Store().Len())
}
