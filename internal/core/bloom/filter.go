package bloom

import (
	"errors"
	"fmt"
	"math/bits"
)

// Limits of a filter.
const (
	MaxHashes = 32
	MaxBytes  = 512 << 10
)

// Filter is a Bloom filter. A filter of Size 0 contains nothing.
type Filter struct {
	Hashes int    // number of hash functions, 1 to MaxHashes
	Key    uint32 // selects the hash functions
	Size   int    // in bits
	Bits   []byte // bit i is (Bits[i/8] >> (i%8)) & 1
}

// Check returns an error if a received filter is invalid. The other methods require a valid filter.
func (f *Filter) Check() error {
	switch {
	case f.Hashes < 1 || f.Hashes > MaxHashes:
		return fmt.Errorf("the filter has %d hash functions, but must have 1 to %d", f.Hashes, MaxHashes)
	case f.Size < 0 || f.Size > 8*MaxBytes:
		return fmt.Errorf("the filter has %d bits, but must have 0 to %d", f.Size, 8*MaxBytes)
	case len(f.Bits) != bytesFor(f.Size):
		return fmt.Errorf("a filter of %d bits takes %d bytes, not %d", f.Size, bytesFor(f.Size), len(f.Bits))
	case f.Size%8 != 0 && (f.Bits[f.Size/8]>>(f.Size%8)) != 0: // the unused high bits of the last byte
		return errors.New("the filter has set bits beyond its size")
	}
	return nil
}

func bytesFor(size int) int { return (size + 7) / 8 }

// Contains reports whether an item may be in the set. If it returns false, the item is certainly not in the set.
func (f *Filter) Contains(item uint64) bool {
	if f.Size == 0 {
		return false
	}

	hash := f.keyedHash(item)
	for i := range f.Hashes {
		at := f.position(hash, i)
		if (f.Bits[at/8]>>(at%8))&1 == 0 {
			return false
		}
	}
	return true
}

// FalsePositiveRate returns the probability that the filter contains an item that is not in its set.
func (f *Filter) FalsePositiveRate() float64 {
	ones := 0
	for _, b := range f.Bits {
		ones += bits.OnesCount8(b)
	}
	return rateOf(ones, max(f.Size, 1), f.Hashes) // a Size of 0 must give the rate 0, not 0/0
}

// rateOf returns the false-positive rate of a filter that has size bits, of which ones are set. That is the fraction
// of set bits to the power of hashes.
func rateOf(ones, size, hashes int) float64 {
	fill := float64(ones) / float64(size)
	rate := 1.0
	for range hashes {
		rate = float64(rate * fill)
	}
	return rate
}

func (f *Filter) add(item uint64) {
	hash := f.keyedHash(item)
	for i := range f.Hashes {
		at := f.position(hash, i)
		f.Bits[at/8] |= 1 << (at % 8)
	}
}

// keyedHash combines an item with the filter's key. position derives all bits of the item from the result.
func (f *Filter) keyedHash(item uint64) uint64 { return mix(item ^ uint64(f.Key)) }

// position returns the index of the bit that the i-th hash function selects. Each function has its own round of mixing.
// The usual shortcut computes only two hashes a and b, and uses a + i×b. But in a small filter these positions would be
// correlated, which raises the false-positive rate.
func (f *Filter) position(keyedHash uint64, i int) uint64 {
	const gamma = 0x9e3779b97f4a7c15 // the increment of SplitMix64
	hash := mix(keyedHash + uint64(i+1)*gamma)
	at, _ := bits.Mul64(hash, uint64(f.Size)) // the high word, hash × Size / 2^64, is from 0 to Size-1
	return at
}

// mix is the output function of SplitMix64.
func mix(x uint64) uint64 {
	x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9
	x = (x ^ (x >> 27)) * 0x94d049bb133111eb
	return x ^ (x >> 31)
}
