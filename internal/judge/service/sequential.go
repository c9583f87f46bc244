package service

import (
	"math/rand/v2"
	"slices"
)

// keptVersions is how many versions of seq-kv can answer a request, the newest included.
const keptVersions = 32

// sequential is seq-kv, which is sequentially consistent. It tries each request on a random version that is no older
// than the last version that the caller saw. If the request would change that version, it is applied to the newest
// version instead, and creates a new version.
type sequential struct {
	values  map[string]value // the contents of the newest version
	newest  int              // the number of the newest version
	changes []change         // the changes that created the latest versions, oldest first

	seen map[string]int // the last version that answered each caller

	space *quota
	rng   *rand.Rand
}

// A change records the key that a version wrote, and the value that the key had before. A version that wrote nothing
// has the zero change.
type change struct {
	key      string
	previous value
}

func newSequential(space *quota, rng *rand.Rand) *sequential {
	return &sequential{
		values: map[string]value{},
		seen:   map[string]int{},
		space:  space,
		rng:    rng,
	}
}

func (s *sequential) handle(caller Caller, r request) (answer, error) {
	// Choose the version that answers. Begin with the oldest that the caller may see. Unless the caller is pinned, draw
	// a random version from there to the newest.
	oldestKept := s.newest - len(s.changes)
	version := max(s.seen[caller.Name], oldestKept)
	if !caller.IsPinned {
		version += s.rng.IntN(s.newest - version + 1)
	}

	old := s.valueAt(version, r.key)
	a, next := r.apply(old)
	wouldChange := next != absent && (old == absent || !next.equals(old))
	if wouldChange {
		// Start over with the newest version. A cas may fail there, in which case next is absent.
		a, next = r.apply(s.values[r.key])
		if err := s.addVersion(r.key, next); err != nil {
			return answer{}, err
		}
		version = s.newest
	}

	s.seen[caller.Name] = version
	return a, nil
}

func (s *sequential) newestValue(key string) value { return s.values[key] }

// valueAt returns the value that a key has in one of the kept versions. The first change of the key after that version
// has recorded this value as previous. If there is no such change, the value is the same as in the newest version.
func (s *sequential) valueAt(version int, key string) value {
	laterVersions := s.newest - version
	for _, later := range s.changes[len(s.changes)-laterVersions:] {
		if later.key == key {
			return later.previous
		}
	}
	return s.values[key]
}

// addVersion creates a version in which the key has the value next. If next is absent, the key keeps its value.
func (s *sequential) addVersion(key string, next value) error {
	// The replaced value frees no space yet, because it moves to s.changes. Only discarding the oldest change does.
	isFull := len(s.changes) == keptVersions-1 // there is one change between each two versions
	growth := entrySize(key, next)
	if isFull {
		growth -= entrySize(s.changes[0].key, s.changes[0].previous)
	}
	if err := s.space.grow(growth); err != nil {
		return err
	}

	if isFull {
		s.changes = slices.Delete(s.changes, 0, 1)
	}
	var c change
	if next != absent {
		c = change{key, s.values[key]}
		s.values[key] = next
	}
	s.changes = append(s.changes, c)
	s.newest++
	return nil
}
