package service

import (
	"encoding/json"
	"fmt"

	"gossip/internal/base/problem"
)

// A store is a key-value service. Its handle method fails only if the quota is exhausted.
type store interface {
	handle(caller Caller, r request) (answer, error)
	newestValue(key string) value
}

// Maelstrom's error codes.
const (
	keyDoesNotExist    = 20
	preconditionFailed = 22
)

// apply returns the answer to a request whose key has the value current. It also returns the value to store, which
// is absent if the request stores nothing.
func (r request) apply(current value) (a answer, next value) {
	a, next = r.decide(current)
	a.seen = current
	return a, next
}

func (r request) decide(current value) (_ answer, next value) {
	missing := answer{Type: "error", Code: keyDoesNotExist, Text: "key does not exist"}
	switch r.kind {
	case "write":
		return answer{Type: "write_ok"}, r.to
	case "read":
		if current == absent {
			return missing, absent
		}
		return answer{Type: "read_ok", Value: json.RawMessage(current)}, absent
	}

	// The request is a cas.
	switch {
	case current == absent && !r.createsKey:
		return missing, absent
	case current != absent && !current.equals(r.from):
		mismatch := fmt.Sprintf("current value %s is not %s", current.canonical(), r.from.canonical())
		return answer{Type: "error", Code: preconditionFailed, Text: mismatch}, absent
	}
	return answer{Type: "cas_ok"}, r.to
}

// A table is lin-kv: a single copy of the value of each key.
type table struct {
	values map[string]value
	space  *quota
}

func newTable(space *quota) *table { return &table{values: map[string]value{}, space: space} }

func (t *table) newestValue(key string) value { return t.values[key] }

func (t *table) handle(_ Caller, r request) (answer, error) {
	current := t.values[r.key]
	a, next := r.apply(current)
	if next == absent {
		return a, nil
	}

	growth := entrySize(r.key, next) - entrySize(r.key, current)
	if err := t.space.grow(growth); err != nil {
		return answer{}, err
	}
	t.values[r.key] = next
	return a, nil
}

const (
	maxStoredBytes = 64 << 20
	// entryOverhead is roughly the bytes that a map needs for an entry. Counting it limits the number of tiny entries.
	entryOverhead = 64
)

// A quota counts the bytes in all stores.
type quota struct{ used int }

// grow adds bytes, which may be negative, to the used space. If they do not fit, it fails and adds nothing.
func (q *quota) grow(bytes int) error {
	if q.used+bytes > maxStoredBytes {
		return &problem.Error{
			Text: fmt.Sprintf("the services would hold more than %d MiB", maxStoredBytes>>20),
			Hint: fmt.Sprintf("store fewer or smaller values; old values count while one of the %d versions "+
				"of %s or a replica of %s has them", keptVersions, SeqKV, lwwKV),
		}
	}
	q.used += bytes
	return nil
}

func entrySize(key string, v value) int {
	if v == absent {
		return 0
	}
	return len(key) + len(v) + entryOverhead
}
