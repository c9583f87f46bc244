package bloom

import (
	"math"
	"math/rand/v2"
)

// Plan builds filters that have a given false-positive rate.
type Plan struct {
	rate        float64 // the planned false-positive rate
	hashes      int     // the number of hash functions
	maxSize     int     // the largest size of a filter, in bits
	fill        float64 // the fraction of set bits that gives the rate
	bitsPerItem float64
}

// The usual formula for the size of a filter holds only for large sets. In a small filter the number of set bits
// varies widely with the key: at 5.77 bits per item, a filter of one item would have twice the planned rate on
// average. So Build adds a few bits where that helps, and tries several keys.
const (
	maxExtraBits = 16   // how many bits Build may add to the size that the formula gives
	maxKeys      = 32   // how many keys Build tries
	tolerance    = 1.08 // Build accepts a size or a key if Plan.mismatch is at most this factor
)

// NewPlan returns a plan for a false-positive rate between 0 and 1, both exclusive. The filters have 1 to MaxHashes
// hash functions, and at most maxBytes, which must be 1 to MaxBytes.
func NewPlan(rate float64, hashes, maxBytes int) Plan {
	// The results of Pow and Log are rounded, because their last digits differ between processors.
	rounded := func(x float64) float64 { return math.Round(x*1e7) / 1e7 }
	fill := rounded(math.Pow(rate, 1/float64(hashes)))
	return Plan{
		rate:        rate,
		hashes:      hashes,
		maxSize:     8 * maxBytes,
		fill:        fill,
		bitsPerItem: rounded(-float64(hashes) / math.Log(1-fill)),
	}
}

// BitsPerItem returns how many bits a large filter needs per item: −k / ln(1 − p^(1/k)) for k hash functions and
// the rate p.
func (p *Plan) BitsPerItem() float64 { return p.bitsPerItem }

// Capacity returns the maximum number of items that a filter can hold at the planned rate.
func (p *Plan) Capacity() int { return int(float64(p.maxSize) / p.bitsPerItem) }

// Build returns a filter of distinct items, with a random key. With more items than Capacity, the filter's rate is
// higher than planned. With very few items, it may be that no filter has the planned rate. Build then returns the
// filter with the nearest rate that it finds.
func (p *Plan) Build(items []uint64, random *rand.Rand) Filter {
	if len(items) == 0 {
		return Filter{Hashes: p.hashes}
	}
	if len(items) > p.Capacity() {
		return p.filterOf(items, p.maxSize, random.Uint32())
	}

	size := p.sizeFor(len(items))
	var best Filter
	var leastMismatch float64
	for try := range maxKeys {
		f := p.filterOf(items, size, random.Uint32())
		mismatch := p.mismatch(f.FalsePositiveRate())
		if try == 0 || mismatch < leastMismatch {
			best, leastMismatch = f, mismatch
		}
		if leastMismatch <= tolerance {
			break
		}
	}
	return best
}

func (p *Plan) filterOf(items []uint64, size int, key uint32) Filter {
	f := Filter{Hashes: p.hashes, Key: key, Size: size, Bits: make([]byte, bytesFor(size))}
	for _, item := range items {
		f.add(item)
	}
	return f
}

// sizeFor returns the size in bits of a filter for a number of items. The number of set bits is an integer, so a small
// filter can have only a few distinct rates. sizeFor starts with the size that the formula gives, and adds bits until
// one of these rates is within the tolerance. If maxExtraBits do not suffice, it returns the size that comes nearest.
func (p *Plan) sizeFor(items int) int {
	formulaSize := int(math.Ceil(float64(items) * p.bitsPerItem))
	first := min(formulaSize, p.maxSize)
	last := min(first+maxExtraBits, p.maxSize)

	best, leastMismatch := first, math.Inf(1)
	for size := first; size <= last && leastMismatch > tolerance; size++ {
		plannedOnes := int(math.Round(float64(size) * p.fill))
		// Each item sets at most one bit per hash function. One bit must stay clear, or the filter contains everything.
		ones := min(plannedOnes, items*p.hashes, size-1)
		if mismatch := p.mismatch(rateOf(ones, size, p.hashes)); mismatch < leastMismatch {
			best, leastMismatch = size, mismatch
		}
	}
	return best
}

// mismatch compares the odds of a false positive at a rate with the odds at the planned rate. It returns the larger
// odds divided by the smaller, so the result is at least 1. It is infinite for a filter that contains everything.
func (p *Plan) mismatch(rate float64) float64 {
	odds := rate / (1 - rate)
	plannedOdds := p.rate / (1 - p.rate)
	factor := odds / plannedOdds
	return max(factor, 1/factor)
}
