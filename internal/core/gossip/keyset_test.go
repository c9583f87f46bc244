package gossip

import (
	"math/rand/v2"
	"slices"
	"testing"

	"gossip/internal/test/property"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// keysInOrder returns n different keys in an order of the given kind.
func keysInOrder(order string, n int, rng *rand.Rand) []Key {
	keys := make([]Key, n)
	for i := range keys {
		keys[i] = Key{Origin: NodeID(1 + i%3), Time: int64(1 + i/3)} // three with the same time
	}
	slices.SortFunc(keys, compareKeys)
	switch order {
	case "descending":
		slices.Reverse(keys)
	case "random":
		rng.Shuffle(n, func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	case "nearly ascending": // as messages of several origins come
		for i := range keys {
			j := min(n-1, i+rng.IntN(10))
			keys[i], keys[j] = keys[j], keys[i]
		}
	case "into a gap": // ascending, and then descending just below the greatest
		slices.Reverse(keys[min(n, 63):])
	}
	return keys
}

func fingerprintOf(k Key) Fingerprint { return (&entry{Key: k}).fingerprint() }

func orders() []string {
	return []string{"ascending", "descending", "random", "nearly ascending", "into a gap"}
}

// requireLikeSlice compares ranks, fingerprints and entries with those of a sorted slice, at each step-th
// bound.
func requireLikeSlice(t require.TestingT, o keySet, keys []Key, step int) {
	sorted := slices.SortedFunc(slices.Values(keys), compareKeys)
	require.Equal(t, len(sorted), len(o))
	var sum, middle Fingerprint
	for i, k := range sorted {
		if i == len(sorted)/2 {
			middle = sum
		}
		if i%step == 0 {
			before := o.between(Bound{}, k)
			require.Len(t, before, i)
			require.Equal(t, sum, before.fingerprint())
			require.LessOrEqual(t, o.rank(Bound{Origin: k.Origin - 1, Time: k.Time}), i)
			require.Equal(t, k, o[i].Key)
			require.Equal(t, k, keys[o[i].position], "the position goes with its key")
		}
		sum = sum.plus(fingerprintOf(k))
	}
	all := o.between(Bound{}, LastBound())
	require.Len(t, all, len(sorted))
	require.Equal(t, sum, all.fingerprint())
	require.Equal(t, sum.minus(middle), all[len(sorted)/2:].fingerprint())
	require.Empty(t, o.between(Bound{}, Bound{}))
}

// orderOf adds keys in groups of the given size.
func orderOf(keys []Key, atATime int) (o keySet) {
	for i := 0; i < len(keys); i += atATime {
		var added []entry
		for k, key := range keys[i:min(i+atATime, len(keys))] {
			added = append(added, entry{Key: key, position: i + k})
		}
		o.add(added)
	}
	return o
}

func TestOrderedIsLikeASortedSlice(t *testing.T) {
	property.Check(t, func(rt *rapid.T) {
		order := rapid.SampledFrom(orders()).Draw(rt, "order")
		n := rapid.IntRange(0, 700).Draw(rt, "keys")
		rng := rand.New(rand.NewPCG(rapid.Uint64().Draw(rt, "seed"), 1))
		keys := keysInOrder(order, n, rng)
		requireLikeSlice(rt, orderOf(keys, rapid.IntRange(1, 100).Draw(rt, "at a time")), keys, 1)
	})
}

func TestOrderedAtTwentyThousandKeys(t *testing.T) {
	const n = 20_000
	for _, order := range orders() {
		t.Run(order, func(t *testing.T) {
			keys := keysInOrder(order, n, rand.New(rand.NewPCG(1, 1)))
			o := orderOf(keys, 1000)
			requireLikeSlice(t, o, keys, 97)
		})
	}
}

func TestOrderedIsEmptyAtFirst(t *testing.T) {
	var o keySet
	assert.Empty(t, o.between(Bound{}, LastBound()))
	assert.Zero(t, o.fingerprint())
}

func TestFingerprintsTellSetsApart(t *testing.T) {
	seen := map[Fingerprint]Key{}
	for origin := NodeID(1); origin <= 100; origin++ {
		for ns := int64(1); ns <= 100; ns++ {
			k := Key{Origin: origin, Time: ns}
			other, taken := seen[fingerprintOf(k)]
			require.False(t, taken, "%v is like %v", k, other)
			seen[fingerprintOf(k)] = k
		}
	}
	a, b := fingerprintOf(Key{Origin: 1, Time: 5}), fingerprintOf(Key{Origin: 2, Time: 4})
	c, d := fingerprintOf(Key{Origin: 1, Time: 4}), fingerprintOf(Key{Origin: 2, Time: 5})
	assert.NotEqual(t, a.plus(b), c.plus(d), "sums of origins and times do not show through")
	assert.Equal(t, a, a.plus(b).minus(b))
}

func BenchmarkOrderedRank(b *testing.B) {
	for _, n := range []int{1000, 1_000_000} {
		o := orderOf(keysInOrder("ascending", n, nil), n)
		b.Run(map[int]string{1000: "1k", 1_000_000: "1M"}[n], func(b *testing.B) {
			for i := range b.N {
				o.rank(Bound{Time: int64(i*7919) % int64(n/3)})
			}
		})
	}
}
