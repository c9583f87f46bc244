package gossip

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"time"
)

// SampleOrder says which members of a view come first.
type SampleOrder uint8

// The orders. Members of the same age are in random order.
const (
	Uniform SampleOrder = iota
	Head                // the youngest
	Tail                // the oldest
)

// SampleOrders returns the names of the orders.
func SampleOrders() []string { return []string{Uniform: "uniform", Head: "head", Tail: "tail"} }

// sort orders members whose Number is their age.
func (o SampleOrder) sort(members []Member, random *rand.Rand) {
	random.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	if o != Uniform {
		slices.SortStableFunc(members, func(a, b Member) int { return cmp.Compare(a.Number, b.Number) })
	}
	if o == Tail {
		slices.Reverse(members)
	}
}

// Sampler gives other programs peers to talk to. The zero value is ready.
type Sampler struct {
	dealt map[NodeID]bool
}

// Sample returns up to count different ones of the members, whose Number must be their Age. Uniform returns
// none again until it has returned all. Sample reorders the members.
func (s *Sampler) Sample(n *Node, members []Member, count int, order SampleOrder) []Member {
	order.sort(members, n.random())
	count = min(count, len(members))
	if order != Uniform {
		return members[:count]
	}
	var fresh, dealt []Member
	for _, m := range members {
		if s.dealt[m.ID] {
			dealt = append(dealt, m)
		} else {
			fresh = append(fresh, m)
		}
	}
	sample := slices.Concat(fresh, dealt)[:count]
	dealt = append(dealt, sample...)
	if count >= len(fresh) {
		dealt = sample[len(fresh):] // a new round has begun
	}
	s.dealt = make(map[NodeID]bool)
	for _, m := range dealt {
		s.dealt[m.ID] = true
	}
	return sample
}

// Age returns the age of a member. Only sampling keeps ages; with the others it is the periods since
// Member.Since.
func (n *Node) Age(m Member, now time.Duration) uint32 {
	if _, keepsAges := n.peers.(*sampling); keepsAges || !n.hasMembership {
		return m.Number
	}
	return uint32((now - m.Since) / n.store.shared.cfg.Protocol.Period())
}
