package gossip

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestIndexFindsEveryKey adds messages nearly in the order of their times, and looks up keys that are in the
// store and keys that are not.
func TestIndexFindsEveryKey(t *testing.T) {
	n, err := New(Config{ID: 1, Protocol: testProtocol(), Peers: &PeerList{2}, Rand: testRand()})
	require.NoError(t, err)
	random := rand.New(rand.NewPCG(3, 4))
	order := random.Perm(300)
	for i := range 3000 {
		order = append(order, 300+i)
		if last := len(order) - 1; i%3 > 0 {
			other := last - random.IntN(min(last, 40))
			order[last], order[other] = order[other], order[last]
		}
	}
	key := func(i int) Key { return Key{Origin: NodeID(1 + i%7), Time: int64(2 + 2*i)} }
	store := n.Store()
	for at, i := range order {
		_, found := store.Find(key(i))
		require.False(t, found)
		store.add(&Message{Key: key(i), Text: "a"}, 1)
		have, found := store.Find(key(i))
		require.True(t, found)
		require.Equal(t, at, have)
	}
	for at, i := range order {
		have, found := store.Find(key(i))
		require.True(t, found)
		require.Equal(t, at, have)
		for _, other := range []Key{{Origin: key(i).Origin, Time: key(i).Time + 1},
			{Origin: key(i).Origin, Time: key(i).Time - 1}, {Origin: 8, Time: key(i).Time}} {
			_, found = store.Find(other)
			require.False(t, found)
		}
	}
}
