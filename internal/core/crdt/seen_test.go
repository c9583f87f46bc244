package crdt

import (
	"math"
	"slices"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

func idsOf(rows []Seen) map[ID]bool {
	ids := make(map[ID]bool)
	for _, row := range rows {
		for version := row.After + 1; version <= row.Version; version++ {
			ids[ID{row.Owner, version}] = true
		}
	}
	return ids
}

func TestRangesAreSets(t *testing.T) {
	row := rapid.Custom(func(t *rapid.T) Seen {
		after := rapid.Uint64Range(0, 20).Draw(t, "after")
		owner := Owner{Node: rapid.Uint32Range(1, 3).Draw(t, "node")}
		return Seen{ID: ID{owner, after + rapid.Uint64Range(0, 6).Draw(t, "length")}, After: after}
	})
	property.Check(t, func(t *rapid.T) {
		a, b := rapid.SliceOf(row).Draw(t, "a"), rapid.SliceOf(row).Draw(t, "b")
		var added ranges
		hash := uint64(0)
		for _, s := range a {
			hash ^= added.add(s)
		}
		require.Equal(t, idsOf(a), idsOf(added))
		require.True(t, slices.Equal(unionOf(slices.Clone(a)), added))
		for _, s := range added {
			hash ^= s.hash()
		}
		assert.Zero(t, hash)

		want := idsOf(a)
		for id := range idsOf(b) {
			delete(want, id)
		}
		assert.Equal(t, want, idsOf(added.without(unionOf(b))))
	})
}

// restored returns a new replica with those pieces of a delta that are not lost.
func restored(d Delta, isLost func(Seen, *Entry) bool) *Replica {
	r := replica(50)
	for row, e := range d.Split() {
		piece := Delta{Seen: []Seen{row}}
		if e != nil {
			piece.Entries = []*Entry{e}
		}
		if !isLost(row, e) {
			r.Merge(piece)
		}
	}
	return r
}

// A replica that has lost pieces keeps the others, deletes nothing at its peers, and gets the pieces back.
func TestLostPiecesAreFetchedAgain(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		all, _ := randomHistory(t, true, func(*Replica) {})
		whole := merged(all[0])
		content := whole.Delta(nil, math.MaxInt)
		kept := []*Entry{}
		damaged := restored(content, func(_ Seen, e *Entry) bool {
			isLost := rapid.IntRange(0, 3).Draw(t, "loss") == 0
			if e != nil && !isLost {
				kept = append(kept, e)
			}
			return isLost
		})
		assert.ElementsMatch(t, kept, damaged.Delta(nil, math.MaxInt).Entries)

		newcomer, reset := merged(damaged), damaged.Delta(nil, math.MaxInt)
		reset.Reset = true
		assert.Empty(t, whole.Merge(reset))
		for _, r := range []*Replica{damaged, newcomer} {
			pull(r, whole, rapid.IntRange(1, 2000).Draw(t, "budget"))
			assert.Equal(t, []any{reads(whole), whole.Hash()}, []any{reads(r), r.Hash()})
		}
	})
}

func TestALostEntryDoesNotDeleteWhatItReplaced(t *testing.T) {
	origin := replica(1)
	write(t, origin, 1, "add hits 100", "set k old", "set other x")
	peer := merged(origin)
	write(t, origin, 2, "add hits 1", "set k new")
	damaged := restored(origin.Delta(nil, math.MaxInt), func(_ Seen, e *Entry) bool { return e.Key == "hits" })
	damaged.TrimDigest()
	exchange(peer, damaged)
	assert.Equal(t, "hits=100 k=new other=x", reads(damaged))
	assert.Equal(t, peer.Hash(), damaged.Hash())
}

func TestADigestWithManyGapsStaysSmall(t *testing.T) {
	whole := filled(t, 4*maxGaps, "set key%d value")
	damaged := restored(whole.Delta(nil, math.MaxInt), func(s Seen, _ *Entry) bool { return s.Version%2 == 0 })
	assert.Len(t, damaged.Digest(Delta{}), maxGaps+1)
	pull(damaged, whole, 96<<10)
	assert.Equal(t, whole.Hash(), damaged.Hash())
}
