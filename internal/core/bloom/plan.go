package bloom

import (
	"math"
	"math/rand/v2"
)

// Plan builds filters that have a given false-positive rate.
type Plan struct {
	rate        float64
	hashes      int
	maxSize     int     // bits
	fill        float64 // the fraction of set bits that gives the rate
	bitsPerItem float64
}

// The usual formula for the size of a filter holds only for large sets. In a small filter the number of set bits
// varies widely with the key: at 5.77 bits per item, a filter of one item would have twice the planned rate on
// average. So Build adds a few bits where that helps, and tries several keys.
const (
	maxExtraBits = 16
	maxKeys      = 32
	tolerance    = 1.08 // see Plan.mismatch
)

// NewPlan returns a plan for a false-positive rate between 0 and 1, both exclusive. The filters have 1 to MaxHashes
// hash functions, and at most maxBytes, which must be 1 to MaxBytes.
func NewPlan(rate float64, hashes, maxBytes int) Plan {
	// The last digits of Pow and Log differ between processors.
	rounded := func(x float64) float64 { return math.Round(x*1e7) / 1e7 }
	fill := rounded(math.Pow(rate, 1/float64(hashes)))
	return Plan{
		rate: rate, hashes: hashes, maxSize: 8 * maxBytes, fill: fill,
		bitsPerItem: rounded(-float64(hashes) / math.Log(1-fill)),
	}
}

// BitsPerItem returns the size of a large filter for each item: −k / ln(1 − p^(1/k)) for k hash functions and
// the rate p.
func (p *Plan) BitsPerItem() float64 { return p.bitsPerItem }

// Capacity returns the most items that a filter can have at the planned rate.
func (p *Plan) Capacity() int { return int(float64(p.maxSize) / p.bitsPerItem) }

// Build returns a filter of distinct items, with a random key. With more items than Capacity, its rate is higher
// than planned. With so few that no filter has the planned rate, it has the nearest one that Build finds.
func (p *Plan) Build(items []uint64, random *rand.Rand) Filter {
	if len(items) == 0 {
		return Filter{Hashes: p.hashes}
	}
	if len(items) > p.Capacity() {
		return p.filterOf(items, p.maxSize, random.Uint32())
	}
	size := p.sizeFor(len(items))
	var best Filter
	var least float64
	for try := range maxKeys {
		f := p.filterOf(items, size, random.Uint32())
		if mismatch := p.mismatch(f.FalsePositiveRate()); try == 0 || mismatch < least {
			best, least = f, mismatch
		}
		if least <= tolerance {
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

// sizeFor returns the first size, from that of the formula on, at which a whole number of set bits gives the
// planned rate. If there is none, it returns the size that comes nearest.
func (p *Plan) sizeFor(items int) int {
	first := min(int(math.Ceil(float64(items)*p.bitsPerItem)), p.maxSize)
	best, least := first, math.Inf(1)
	for size := first; size <= min(first+maxExtraBits, p.maxSize) && least > tolerance; size++ {
		ones := min(int(math.Round(float64(size)*p.fill)), items*p.hashes, size-1)
		if mismatch := p.mismatch(rateOf(ones, size, p.hashes)); mismatch < least {
			best, least = size, mismatch
		}
	}
	return best
}

// mismatch returns the factor, 1 or more, between the odds of a false positive at a rate and at the planned one.
// It is infinite for a filter that contains everything.
func (p *Plan) mismatch(rate float64) float64 {
	factor := rate / (1 - rate) / (p.rate / (1 - p.rate))
	return max(factor, 1/factor)
}
