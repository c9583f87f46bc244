package gossip

import (
	"cmp"
	"slices"

	"github.com/cespare/xxhash/v2"
)

// keySet is a set of keys in ascending order, by time and then by origin. New keys nearly always belong
// near the end, so few entries have to move.
type keySet []entry

// entry is the key of a message, the hash of its text, and its position in the store.
type entry struct {
	Key
	textHash uint32
	position int

	// sum is the fingerprint of all entries up to and including this one. The difference of two sums is the
	// fingerprint of a range.
	sum Fingerprint
}

// Fingerprint is the sum of the hashes of a set of messages. Its two words are added up separately, modulo
// 2^64. Two different sets have the same fingerprint by chance only once in 2^128, but an attacker
// could find such sets.
type Fingerprint [2]uint64

func (f Fingerprint) plus(g Fingerprint) Fingerprint {
	return Fingerprint{f[0] + g[0], f[1] + g[1]}
}

func (f Fingerprint) minus(g Fingerprint) Fingerprint {
	return Fingerprint{f[0] - g[0], f[1] - g[1]}
}

// textHash returns a hash of the text and the topic. It distinguishes conflicting messages, which share one key.
func (m *Message) textHash() uint32 {
	hash := xxhash.Sum64String(m.Text)
	if m.Topic != "" {
		hash ^= mix64(xxhash.Sum64String(m.Topic))
	}
	return uint32(hash)
}

// fingerprint returns the hash of one message. The first word depends only on the key, and the second word also on
// the text and the topic.
func (e *entry) fingerprint() Fingerprint {
	const offset = 0xd1b54a32d192ed03 // part of the wire format, since nodes compare fingerprints

	ofKey := mix64(uint64(e.Time) ^ Scramble(uint64(e.Origin)))
	ofAll := mix64(ofKey + offset + uint64(e.textHash))
	return Fingerprint{ofKey, ofAll}
}

// Scramble maps neighboring numbers to unrelated ones, by one step of SplitMix64. It serves to derive seeds, and to
// make pseudorandom choices that depend only on a number.
func Scramble(x uint64) uint64 { return mix64(x + 0x9e3779b97f4a7c15) }

// mix64 is the output function of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014): a bijection in which
// every input bit affects every output bit.
func mix64(x uint64) uint64 {
	x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9
	x = (x ^ (x >> 27)) * 0x94d049bb133111eb
	return x ^ (x >> 31)
}

func compareKeys(a, b Key) int {
	if a.Time != b.Time {
		return cmp.Compare(a.Time, b.Time)
	}
	return cmp.Compare(a.Origin, b.Origin)
}

// add adds keys that are not in the set yet.
func (s *keySet) add(added []entry) {
	slices.SortFunc(added, func(a, b entry) int { return compareKeys(a.Key, b.Key) })
	unmoved := len(*s)          // all[:unmoved] are old entries that are still in their place
	all := append(*s, added...) // only makes room; the loop puts the added entries in their places

	// Merge from the end, so that the old entries before the smallest new key do not have to move.
	for to := len(all) - 1; len(added) > 0; to-- {
		last := len(added) - 1
		if unmoved == 0 || compareKeys(all[unmoved-1].Key, added[last].Key) < 0 {
			all[to] = added[last]
			added = added[:last]
		} else {
			unmoved--
			all[to] = all[unmoved]
		}
	}

	*s = all
	all.sumFrom(unmoved)
}

// sumFrom recomputes the field sum of the entries from index i on.
func (s keySet) sumFrom(i int) {
	var sum Fingerprint
	if i > 0 {
		sum = s[i-1].sum
	}
	for ; i < len(s); i++ {
		sum = sum.plus(s[i].fingerprint())
		s[i].sum = sum
	}
}

// between returns the keys between from (inclusive) and to (exclusive).
func (s keySet) between(from, to Bound) keySet { return s[s.rank(from):s.rank(to)] }

// rank returns the number of keys before a bound.
func (s keySet) rank(bound Bound) int {
	i, _ := slices.BinarySearchFunc(s, bound, func(e entry, b Bound) int { return compareKeys(e.Key, b) })
	return i
}

// fingerprint returns the fingerprint of the set, which may be a slice of a larger set.
func (s keySet) fingerprint() Fingerprint {
	if len(s) == 0 {
		return Fingerprint{}
	}

	// Both sums include the entries before the slice, and its first entry. The difference cancels all of these, so the
	// first entry has to be added again.
	first, last := &s[0], &s[len(s)-1]
	afterFirst := last.sum.minus(first.sum)
	return afterFirst.plus(first.fingerprint())
}
