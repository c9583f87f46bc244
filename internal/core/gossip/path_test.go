package gossip

import (
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// TestPathsAreTheirNodes builds paths in all ways, and compares them with plain lists.
func TestPathsAreTheirNodes(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		lists := rapid.SliceOf(rapid.SliceOfN(rapid.Custom(func(t *rapid.T) NodeID {
			return NodeID(rapid.IntRange(1, 4).Draw(t, "id"))
		}), 0, 12)).Draw(t, "lists")
		var paths PathAllocator
		if rapid.Bool().Draw(t, "reuse") {
			paths.enableCache()
		}
		var all []*Path
		for _, ids := range lists {
			all = append(all, paths.New(ids))
		}
		for i, ids := range lists {
			requireNodes(t, ids, all[i])
			requireNodes(t, append(ids[:len(ids):len(ids)], 9), paths.Append(all[i], 9))
			requireNodes(t, ids, all[i])
		}
	})
}

func requireNodes(t require.TestingT, want []NodeID, p *Path) {
	require.Equal(t, len(want), p.Len())
	require.Equal(t, append([]NodeID{}, want...), p.AppendIDs([]NodeID{}))
	var origin, before, last, twice NodeID
	for i, id := range want {
		if i == 0 {
			origin = id
		}
		if i > 0 && id == last {
			twice = id
		}
		before, last = last, id
	}
	require.Equal(t, [3]NodeID{origin, before, last}, [3]NodeID{p.Origin(), p.Before(), p.Last()})
	origin, repeated := p.inspect()
	require.Equal(t, p.Origin(), origin)
	require.Equal(t, twice != 0, repeated != 0)
}

// TestAPathThatComesAgainTakesNoMemory: so it is with the cache, which single nodes have. The simulator has
// none, because few paths repeat there.
func TestAPathThatComesAgainTakesNoMemory(t *testing.T) {
	var paths PathAllocator
	paths.enableCache()
	first := paths.New([]NodeID{3, 1, 2})
	require.EqualValues(t, 3*pathBytes, paths.takeBytes())
	require.Same(t, first, paths.New([]NodeID{3, 1, 2}))
	require.Zero(t, paths.takeBytes())
	require.NotSame(t, first, paths.New([]NodeID{3, 1, 4}))
	require.EqualValues(t, pathBytes, paths.takeBytes())
}
