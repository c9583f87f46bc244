package swim

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"gossip/internal/core/gossip"
)

// roster holds what follows from the IDs 1 to size alone: their digest, and their order on each ring. The nodes
// of a simulation have these IDs as contacts, and share one roster, so that none has to read all its contacts.
type roster struct {
	size   int
	digest uint32            // the XOR of digestOf of all IDs, alive and with the incarnation 0
	rings  [][]gossip.NodeID // each ascending by ringPosition
}

func newRoster(size, rings int) *roster {
	r := &roster{size: size}
	for i := range size {
		r.digest ^= digestOf(gossip.Member{ID: gossip.NodeID(i + 1)})
	}
	for ring := range rings {
		order := make([]gossip.NodeID, size)
		for i := range order {
			order[i] = gossip.NodeID(i + 1)
		}
		slices.SortFunc(order, func(a, b gossip.NodeID) int {
			return cmp.Compare(ringPosition(ring, a), ringPosition(ring, b))
		})
		r.rings = append(r.rings, order)
	}
	return r
}

// walk yields the IDs that follow one of them on a ring, round and round. The side 0 is that of the higher
// positions.
func (r *roster) walk(ring, side int, from gossip.NodeID) iter.Seq[gossip.NodeID] {
	return func(yield func(gossip.NodeID) bool) {
		order, start := r.rings[ring], ringPosition(ring, from)
		i := sort.Search(r.size, func(i int) bool { return ringPosition(ring, order[i]) >= start })
		step := [...]int{1, r.size - 1}[side]
		for {
			if i = (i + step) % r.size; !yield(order[i]) {
				return
			}
		}
	}
}

// rosters holds the rosters of the nodes of one gossip.Arena, which run on one goroutine.
type rosters struct {
	nodes  int // created so far
	bySize map[int]*roster
}

// find returns the roster that consists of a node and its contacts. It returns nil if an ID is missing among
// these, or if there is no other node to share it with.
func (r *rosters) find(self gossip.NodeID, contacts gossip.Peers, rings int) *roster {
	size := contacts.Len() + 1
	if r.nodes < 2 || size < 2 || int(max(self, contacts.At(size-2))) != size {
		return nil
	}
	if r.bySize[size] == nil {
		if r.bySize == nil {
			r.bySize = make(map[int]*roster)
		}
		r.bySize[size] = newRoster(size, rings)
	}
	return r.bySize[size]
}
