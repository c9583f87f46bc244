package ring

import (
	"strconv"

	"gossip/internal/core/gossip"
)

// maxExamples is the number of ExampleKeys, and so limits the search for a key. It is large enough that even a node
// with only a millionth of the ring probably owns one of these keys.
const maxExamples = 1 << 20

// ExampleKeys yields key-1, key-2 and so on, each with its position.
func ExampleKeys(yield func(string, uint64) bool) {
	for i := 1; i <= maxExamples; i++ {
		key := "key-" + strconv.Itoa(i)
		if !yield(key, Position(key)) {
			return
		}
	}
}

// OwnedKeys returns, for each member, the first of the ExampleKeys that it owns. A member with a tiny share may be
// missing from the result.
func (r Ring) OwnedKeys() map[gossip.NodeID]string {
	keys := make(map[gossip.NodeID]string, len(r.members))
	for key, position := range ExampleKeys {
		if len(keys) == len(r.members) {
			break
		}
		if owner := r.Owner(position); keys[owner] == "" {
			keys[owner] = key
		}
	}
	return keys
}

// DisputedKey returns the first of the ExampleKeys whose preference list differs between the rings. It returns "" if
// the rings agree on all these keys.
func DisputedKey(replicas int, rings ...Ring) string {
	for key, position := range ExampleKeys {
		if ListsDiffer(position, replicas, rings...) {
			return key
		}
	}
	return ""
}
