package ring

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
)

type ids = []gossip.NodeID

// eighth is a position after an eighth of the ring.
const eighth = 1 << 61

// smallRing has the tokens of the nodes 1, 1, 2, 3 and 4 at 1, 2, 3, 4 and 7 eighths.
func smallRing(down ...gossip.NodeID) Ring {
	members := []Member{
		{ID: 4, Tokens: []uint64{7 * eighth}}, {ID: 1, Tokens: []uint64{eighth, 2 * eighth}},
		{ID: 2, Tokens: []uint64{3 * eighth}}, {ID: 3, Tokens: []uint64{4 * eighth}}, {ID: 5},
	}
	for i, m := range members {
		members[i].IsDown = slices.Contains(down, m.ID)
	}
	return New(members)
}

func drawnRing(n gossip.NodeID) Ring {
	var members []Member
	for id := range n {
		members = append(members, Member{ID: id + 1, Tokens: Tokens(7, id+1, 16)})
	}
	return New(members)
}

// Clients in other languages can compute positions. The values are test vectors of XXH64.
func TestPosition(t *testing.T) {
	assert.Equal(t, uint64(0xef46db3751d8e999), Position(""))
	assert.Equal(t, uint64(0xd24ec4f1a98c6e5b), Position("a"))
}

func TestLocate(t *testing.T) {
	for name, c := range map[string]struct {
		ring     Ring
		position uint64
		replicas int
		want     Placement
	}{
		"a node counts once":        {smallRing(), 0, 3, Placement{Nodes: ids{1, 2, 3}}},
		"a token owns its position": {smallRing(), 3 * eighth, 3, Placement{Nodes: ids{2, 3, 4}}},
		"just after a token":        {smallRing(), 3*eighth + 1, 3, Placement{Nodes: ids{3, 4, 1}}},
		"after the last token":      {smallRing(), math.MaxUint64, 1, Placement{Nodes: ids{1}}},
		"more replicas than nodes":  {smallRing(), 0, 9, Placement{Nodes: ids{1, 2, 3, 4}}},
		"a down node stays":         {smallRing(2), 0, 3, Placement{ids{1, 2, 3}, ids{2}, ids{4}}},
		"no down node stands in":    {smallRing(1, 3), 0, 2, Placement{ids{1, 2}, ids{1}, ids{4}}},
		"too few nodes stand in":    {smallRing(1, 2), 0, 3, Placement{ids{1, 2, 3}, ids{1, 2}, ids{4}}},
		"an empty ring":             {New(nil), 0, 3, Placement{}},
		"equal tokens": {New([]Member{{ID: 9, Tokens: []uint64{5}}, {ID: 2, Tokens: []uint64{5}}}), 0, 2,
			Placement{Nodes: ids{2, 9}}},
	} {
		assert.Equal(t, c.want, c.ring.Locate(c.position, c.replicas), name)
	}
}

func TestShares(t *testing.T) {
	assert.Equal(t, map[gossip.NodeID]Share{
		1: {3. / 8, 6. / 8}, 2: {1. / 8, 4. / 8}, 3: {1. / 8, 2. / 8}, 4: {3. / 8, 4. / 8},
	}, smallRing(2).Shares(2))
	alone := New([]Member{{ID: 1, Tokens: []uint64{5}}})
	assert.Equal(t, map[gossip.NodeID]Share{1: {1, 1}}, alone.Shares(3))
	assert.Empty(t, New(nil).Shares(3))
}

func TestCompare(t *testing.T) {
	before := smallRing()
	after := New(append(slices.Clone(before.Members()), Member{ID: 6, Tokens: []uint64{6 * eighth}}))
	assert.Equal(t, Difference{Owners: 2. / 8, Lists: 3. / 8}, Compare(2, before, after))
	assert.Equal(t, map[gossip.NodeID]float64{6: 2. / 8}, Gains(before, after))
	assert.Equal(t, map[gossip.NodeID]float64{4: 2. / 8}, Gains(after, before))
	assert.Equal(t, Difference{1, 1}, Compare(2, before, New(nil)))
	assert.Zero(t, Compare(2, before))
	assert.Zero(t, Compare(2, before, smallRing(1, 2)), "a failure moves no key")
	assert.Equal(t, Digest(before.Members()), Digest(smallRing(1, 2).Members()))
	assert.NotEqual(t, Digest(before.Members()), Digest(after.Members()))
}

func TestAJoinChangesOnlyWhatTheNewNodeStores(t *testing.T) {
	before, after := drawnRing(20), drawnRing(21)
	d, share := Compare(3, before, after), after.Shares(3)[21]
	assert.Equal(t, Difference{share.Owned, share.Stored}, d)
	assert.Equal(t, 1.0, after.Shares(21)[1].Stored, "without a rounding error")
	assert.Contains(t, after.Locate(Position(DisputedKey(3, before, after)), 3).Nodes, gossip.NodeID(21))
	keys := after.OwnedKeys()
	assert.Len(t, keys, 21)
	for id, key := range keys {
		assert.Equal(t, id, after.Owner(Position(key)))
	}
}
