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

// Filter is a Bloom filter. One with the Size 0 contains nothing.
type Filter struct {
	Hashes int    // number of hash functions, 1 to MaxHashes
	Key    uint32 // selects the hash functions
	Size   int    // in bits
	Bits   []byte // bit i is Bits[i/8] >> (i%8) & 1
}

// Check reports why a filter from outside is invalid. The other methods need a valid one.
func (f *Filter) Check() error {
	switch {
	case f.Hashes < 1 || f.Hashes > MaxHashes:
		return fmt.Errorf("the filter has %d hash functions, but must have 1 to %d", f.Hashes, MaxHashes)
	case f.Size < 0 || f.Size > 8*MaxBytes:
		return fmt.Errorf("the filter has %d bits, but must have 0 to %d", f.Size, 8*MaxBytes)
	case len(f.Bits) != bytesFor(f.Size):
		return fmt.Errorf("a filter of %d bits takes %d bytes, not %d", f.Size, bytesFor(f.Size), len(f.Bits))
	case f.Size%8 != 0 && f.Bits[f.Size/8]>>(f.Size%8) != 0:
		return errors.New("the filter has set bits beyond its size")
	}
	return nil
}

func bytesFor(size int) int { return (size + 7) / 8 }

// Contains reports whether an item may be in the set. If not, it certainly is not.
func (f *Filter) Contains(item uint64) bool {
	if f.Size == 0 {
		return false
	}
	start := f.start(item)
	for i := range f.Hashes {
		if at := f.position(start, i); f.Bits[at/8]>>(at%8)&1 == 0 {
			return false
		}
	}
	return true
}

// FalsePositiveRate returns the chance that the filter contains an item that is not in its set.
func (f *Filter) FalsePositiveRate() float64 {
	ones := 0
	for _, b := range f.Bits {
		ones += bits.OnesCount8(b)
	}
	return rateOf(ones, max(f.Size, 1), f.Hashes)
}

// rateOf returns the false-positive rate of a filter in which so many bits are set.
func rateOf(ones, size, hashes int) float64 {
	fill, rate := float64(ones)/float64(size), 1.0
	for range hashes {
		rate = float64(rate * fill)
	}
	return rate
}

func (f *Filter) add(item uint64) {
	start := f.start(item)
	for i := range f.Hashes {
		at := f.position(start, i)
		f.Bits[at/8] |= 1 << (at % 8)
	}
}

func (f *Filter) start(item uint64) uint64 { return mix(item ^ uint64(f.Key)) }

// position returns the bit of the i-th hash function. Each has its own round of mixing: with the usual
// a + i×b, the positions in a small filter would depend on each other, which raises its rate.
func (f *Filter) position(start uint64, i int) uint64 {
	at, _ := bits.Mul64(mix(start+uint64(i+1)*0x9e3779b97f4a7c15), uint64(f.Size))
	return at
}

// mix is the output function of SplitMix64.
func mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
