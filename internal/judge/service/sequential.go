package service

import (
	"math/rand/v2"
	"slices"
)

// keptVersions is how many versions of seq-kv can answer a request, the newest included.
const keptVersions = 32

// sequential is seq-kv, which is sequentially consistent. It tries a request on a random version that is not
// older than the last one that the caller saw. A request that would change that version is applied to the
// newest instead, and makes a new one.
type sequential struct {
	values  map[string]value     // of the newest version
	newest  int                  // the number of that version
	changes []change             // those that made the last versions, oldest first
	seen    map[string]int       // for each caller, the last version that answered it
	stale   map[string]StaleRead // by caller, see Services.LastStaleRead
	space   *quota
	rng     *rand.Rand
}

// A change says what a version replaced. It is the zero value if the version equals the one before.
type change struct {
	key      string
	previous value
}

func newSequential(space *quota, rng *rand.Rand) *sequential {
	return &sequential{values: map[string]value{}, seen: map[string]int{}, stale: map[string]StaleRead{},
		space: space, rng: rng}
}

func (s *sequential) handle(caller Caller, r request) (answer, error) {
	version := max(s.seen[caller.Name], s.newest-len(s.changes))
	if !caller.IsPinned {
		version += s.rng.IntN(s.newest - version + 1)
	}
	then := s.valueAt(version, r.key)
	a, next := r.apply(then)
	if next != absent && (then == absent || !next.equals(then)) {
		a, next = r.apply(s.values[r.key])
		if err := s.addVersion(r.key, next); err != nil {
			return answer{}, err
		}
		version = s.newest
	}
	s.seen[caller.Name] = version
	s.noteStaleness(caller, r, s.valueAt(version, r.key))
	return a, nil
}

// noteStaleness takes the value that the key of a request has in the version that answered it.
func (s *sequential) noteStaleness(caller Caller, r request, seen value) {
	newest, key := s.values[r.key], excerpt(r.key)
	if seen == newest || seen != absent && seen.equals(newest) {
		if s.stale[caller.Name].Key == key {
			delete(s.stale, caller.Name)
		}
		return
	}
	read := StaleRead{At: caller.At, Type: r.kind, Key: key, Newest: excerpt(newest.canonical())}
	if seen != absent {
		read.Value = excerpt(seen.canonical())
	}
	s.stale[caller.Name] = read
}

func (s *sequential) valueAt(version int, key string) value {
	for _, later := range s.changes[len(s.changes)-(s.newest-version):] {
		if later.key == key {
			return later.previous
		}
	}
	return s.values[key]
}

// addVersion makes a version in which the key has the value next, or keeps its value if next is absent.
func (s *sequential) addVersion(key string, next value) error {
	growth, isFull := entrySize(key, next), len(s.changes) == keptVersions-1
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
