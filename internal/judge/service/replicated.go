package service

import "math/rand/v2"

// replicated is lww-kv. It has two replicas, and a random one answers each request. Before each request, there is a
// 50% chance that one replica sends its writes to the other. For each key, the write with the later Lamport timestamp
// wins. The replicas therefore converge as requests arrive, and one of two concurrent writes is lost.
type replicated struct {
	replicas [2]replica
	space    *quota
	rng      *rand.Rand
}

type replica struct {
	clock   int
	entries map[string]stampedValue
	unsent  []string // the keys that were written here since the last merge into the other replica
}

type stampedValue struct {
	value value
	stamp int // 2*clock + the number of the writing replica, so that no two stamps are equal
}

func newReplicated(space *quota, rng *rand.Rand) *replicated {
	s := &replicated{space: space, rng: rng}
	for i := range s.replicas {
		s.replicas[i].entries = map[string]stampedValue{}
	}
	return s
}

func (s *replicated) handle(_ Caller, r request) (answer, error) {
	from := s.rng.IntN(2)
	to := s.rng.IntN(2)
	if from != to {
		s.merge(&s.replicas[from], &s.replicas[to])
	}

	number := s.rng.IntN(2)
	chosen := &s.replicas[number]
	r.createsKey = false // Maelstrom's lww-kv ignores create_if_not_exists
	a, next := r.apply(chosen.entries[r.key].value)
	if next == absent { // the request stores nothing
		return a, nil
	}

	otherReplica := &s.replicas[1-number]
	growth := replicatedSize(r.key, next, otherReplica.entries[r.key].value) - s.sizeOf(r.key)
	if err := s.space.grow(growth); err != nil {
		return answer{}, err
	}

	chosen.clock++
	chosen.entries[r.key] = stampedValue{value: next, stamp: 2*chosen.clock + number}
	chosen.unsent = append(chosen.unsent, r.key)
	return a, nil
}

// newestValue returns the value that wins once the replicas have merged.
func (s *replicated) newestValue(key string) value {
	a, b := s.replicas[0].entries[key], s.replicas[1].entries[key]
	if a.stamp > b.stamp {
		return a.value
	}
	return b.value
}

func (s *replicated) merge(from, to *replica) {
	for _, key := range from.unsent {
		if entry := from.entries[key]; entry.stamp > to.entries[key].stamp {
			before := s.sizeOf(key)
			to.entries[key] = entry
			freed := before - s.sizeOf(key)
			s.space.used -= freed
		}
	}
	from.unsent = nil
	to.clock = max(to.clock, from.clock)
}

func (s *replicated) sizeOf(key string) int {
	return replicatedSize(key, s.replicas[0].entries[key].value, s.replicas[1].entries[key].value)
}

// replicatedSize returns the size of a key whose replicas have the values a and b. Equal values count only once, so
// that a merge never needs more space.
func replicatedSize(key string, a, b value) int {
	if a == b {
		return entrySize(key, a)
	}
	return entrySize(key, a) + entrySize(key, b)
}
