package swim

import (
	"cmp"
	"iter"
	"slices"
	"sort"

	"gossip/internal/core/gossip"
)

// roster holds the data that depends only on the IDs 1 to size: their digest, and their order on each ring. The nodes
// of a simulation have these IDs as contacts. They share one roster, so that no node has to read all its contacts.
type roster struct {
	size   int
	digest uint32            // the XOR of digestOf of all IDs, alive and with the incarnation 0
	rings  [][]gossip.NodeID // the IDs on each ring, ascending by ringPosition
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

// walk yields the IDs on a ring, beginning after the ID from, and keeps going around the ring until the caller stops.
// On side 0 it walks toward the higher positions, and on side 1 toward the lower positions.
func (r *roster) walk(ring, side int, from gossip.NodeID) iter.Seq[gossip.NodeID] {
	return func(yield func(gossip.NodeID) bool) {
		order := r.rings[ring]
		start := ringPosition(ring, from)
		i := sort.Search(r.size, func(i int) bool { return ringPosition(ring, order[i]) >= start })

		step := 1
		if side == 1 {
			step = r.size - 1 // one step back, modulo the size
		}
		for {
			i = (i + step) % r.size
			if !yield(order[i]) {
				return
			}
		}
	}
}

// rosters holds the rosters of the nodes of one gossip.Arena, which run on one goroutine.
type rosters struct {
	nodes  int // the number of nodes created so far
	bySize map[int]*roster
}

// find returns the roster that consists of a node and its contacts. It returns nil if their IDs are not exactly 1 to n,
// or if there is no other node to share the roster with.
func (r *rosters) find(self gossip.NodeID, contacts gossip.Peers, rings int) *roster {
	size := contacts.Len() + 1
	if r.nodes < 2 || size < 2 {
		return nil
	}

	// The IDs are distinct and positive, so they are exactly 1 to size if the highest is size.
	lastContact := contacts.At(contacts.Len() - 1)
	if highestID := max(self, lastContact); int(highestID) != size {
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
