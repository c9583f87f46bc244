package sample

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"gossip/internal/core/gossip"
)

// Order says which members come first in a sample.
type Order uint8

// The orders. Members of the same age are in random order.
const (
	Uniform Order = iota
	Head          // the youngest
	Tail          // the oldest
)

// Orders returns the names of the orders.
func Orders() []string { return []string{Uniform: "uniform", Head: "head", Tail: "tail"} }

// SortByAge puts members into an order.
func SortByAge[M any](members []M, order Order, age func(M) uint32, random *rand.Rand) {
	random.Shuffle(len(members), func(i, j int) { members[i], members[j] = members[j], members[i] })
	if order != Uniform {
		slices.SortStableFunc(members, func(a, b M) int { return cmp.Compare(age(a), age(b)) })
	}
	if order == Tail {
		slices.Reverse(members)
	}
}

// Candidate is a member that a Sampler may return.
type Candidate struct {
	ID  gossip.NodeID
	Age uint32 // see gossip.Node.Age
}

// Sampler chooses members for other programs to talk to. The zero value is ready.
type Sampler struct {
	dealt map[gossip.NodeID]bool
}

// Sample returns up to count different members. With Uniform it repeats none until it has returned all. It
// reorders the argument.
func (s *Sampler) Sample(members []Candidate, count int, order Order, random *rand.Rand) []Candidate {
	SortByAge(members, order, func(c Candidate) uint32 { return c.Age }, random)
	count = min(count, len(members))
	if order != Uniform {
		return members[:count]
	}
	var fresh, dealt []Candidate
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
	s.dealt = make(map[gossip.NodeID]bool)
	for _, m := range dealt {
		s.dealt[m.ID] = true
	}
	return sample
}

// maxSamplers bounds the memory that clients can make a node spend on the rounds of their queries.
const maxSamplers = 256

// Samplers has a Sampler for each kind of query, so that each is fair however they interleave. Beyond 256 kinds,
// it forgets the one that was unused for the longest time. The zero value is ready.
type Samplers struct {
	byUse []namedSampler // the most recent last
}

type namedSampler struct {
	query string
	*Sampler
}

// For returns the Sampler of a kind of query.
func (s *Samplers) For(query string) *Sampler {
	used := namedSampler{query, new(Sampler)}
	if i := slices.IndexFunc(s.byUse, func(n namedSampler) bool { return n.query == query }); i >= 0 {
		used = s.byUse[i]
		s.byUse = slices.Delete(s.byUse, i, i+1)
	} else if len(s.byUse) == maxSamplers {
		s.byUse = slices.Delete(s.byUse, 0, 1)
	}
	s.byUse = append(s.byUse, used)
	return used.Sampler
}
