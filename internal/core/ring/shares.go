package ring

import (
	"iter"
	"slices"

	"gossip/internal/core/gossip"
)

// Share is how much of the ring a node has, as fractions of all keys.
type Share struct {
	Owned  float64 // the keys whose preference list begins with the node
	Stored float64 // the keys whose preference list contains the node
}

// Shares returns the share of each member.
func (r Ring) Shares(replicas int) map[gossip.NodeID]Share {
	shares := make(map[gossip.NodeID]Share, len(r.members))
	for end, length := range arcs(r) {
		for i, id := range r.Locate(end, replicas).Nodes {
			share := shares[id]
			share.Stored += length
			if i == 0 {
				share.Owned += length
			}
			shares[id] = share
		}
	}
	return shares
}

// Difference measures how rings differ, as fractions of all keys. It does not depend on which nodes are down.
type Difference struct {
	Owners float64 // the keys that do not have the same owner in all rings
	Lists  float64 // the keys that do not have the same preference list in all rings
}

// Compare returns how the given rings differ.
func Compare(replicas int, rings ...Ring) (d Difference) {
	for end, length := range arcs(rings...) {
		hasOtherOwner := func(r Ring) bool { return r.Owner(end) != rings[0].Owner(end) }
		if slices.ContainsFunc(rings[1:], hasOtherOwner) {
			d.Owners += length
		}
		if ListsDiffer(end, replicas, rings...) {
			d.Lists += length
		}
	}
	return d
}

// ListsDiffer reports whether the rings disagree on the preference list of a position.
func ListsDiffer(position uint64, replicas int, rings ...Ring) bool {
	if len(rings) < 2 {
		return false
	}
	first := rings[0].Locate(position, replicas).Nodes
	return slices.ContainsFunc(rings[1:], func(r Ring) bool {
		return !slices.Equal(r.Locate(position, replicas).Nodes, first)
	})
}

// Gains returns, for each node, the fraction of all keys that it owns in the ring after, but not in the ring before.
func Gains(before, after Ring) map[gossip.NodeID]float64 {
	gains := make(map[gossip.NodeID]float64)
	for end, length := range arcs(before, after) {
		if owner := after.Owner(end); owner != before.Owner(end) {
			gains[owner] += length
		}
	}
	return gains
}

// arcs cuts the ring into arcs at the tokens of all given rings. It yields the last position of each arc, and its
// length as a fraction of the ring. Within each given ring, all positions of an arc have the same placement.
func arcs(rings ...Ring) iter.Seq2[uint64, float64] {
	var ends []uint64
	for _, r := range rings {
		for _, t := range r.tokens {
			ends = append(ends, t.position)
		}
	}
	slices.Sort(ends)
	ends = slices.Compact(ends)

	return func(yield func(uint64, float64) bool) {
		for i, end := range ends {
			var length float64
			if i == 0 { // the first arc begins at the last token, and wraps around position 0
				length = fraction(end) - fraction(ends[len(ends)-1]) + 1
			} else {
				length = fraction(end) - fraction(ends[i-1])
			}
			if !yield(end, length) {
				return
			}
		}
	}
}

// fraction returns a position as a fraction of the ring. It keeps only the highest 53 bits, which a float64 holds
// exactly, so that sums of arcs have no rounding errors.
func fraction(position uint64) float64 { return float64(position>>11) / (1 << 53) }
