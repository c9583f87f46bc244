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
	Uniform Order = iota // all members in random order
	Head                 // the youngest first
	Tail                 // the oldest first
)

// Orders returns the names of the orders, indexed by Order.
func Orders() []string { return []string{Uniform: "uniform", Head: "head", Tail: "tail"} }

// SortByAge arranges members in the given order.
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

// Sampler chooses members for other programs to contact. The zero value is ready to use.
type Sampler struct {
	returned map[gossip.NodeID]bool // the members that uniform samples have returned in the current round
}

// Sample returns up to count distinct members. With Uniform, it works in rounds: successive calls repeat no member
// until they have returned all members. Sample reorders the members argument.
func (s *Sampler) Sample(members []Candidate, count int, order Order, random *rand.Rand) []Candidate {
	SortByAge(members, order, func(c Candidate) uint32 { return c.Age }, random)
	count = min(count, len(members))
	if order != Uniform {
		return members[:count]
	}

	// The members that this round has not returned yet come first.
	var fresh, used []Candidate
	for _, m := range members {
		if s.returned[m.ID] {
			used = append(used, m)
		} else {
			fresh = append(fresh, m)
		}
	}
	sample := slices.Concat(fresh, used)[:count]

	if count < len(fresh) {
		s.setReturned(append(used, sample...)) // the round goes on
	} else {
		s.setReturned(sample[len(fresh):]) // the round is complete, and the rest of the sample begins the next one
	}
	return sample
}

// setReturned replaces the set of members that the current round has returned.
func (s *Sampler) setReturned(members []Candidate) {
	s.returned = make(map[gossip.NodeID]bool)
	for _, m := range members {
		s.returned[m.ID] = true
	}
}

// maxSamplers limits the Samplers that a node keeps, and so the memory that the queries of its clients can take.
const maxSamplers = 256

// Samplers has a Sampler for each kind of query, so that each kind gets fair samples however the queries interleave.
// Beyond maxSamplers kinds, it forgets the least recently used Sampler. The zero value is ready to use.
type Samplers struct {
	byUse []namedSampler // ordered from the least to the most recently used
}

type namedSampler struct {
	query string
	*Sampler
}

// For returns the Sampler of a kind of query, which it creates at the first use.
func (s *Samplers) For(query string) *Sampler {
	if i := slices.IndexFunc(s.byUse, func(n namedSampler) bool { return n.query == query }); i >= 0 {
		found := s.byUse[i]
		s.byUse = append(slices.Delete(s.byUse, i, i+1), found) // move it to the end
		return found.Sampler
	}

	if len(s.byUse) == maxSamplers {
		s.byUse = slices.Delete(s.byUse, 0, 1)
	}
	created := new(Sampler)
	s.byUse = append(s.byUse, namedSampler{query, created})
	return created
}
