package topology

import (
	"math/bits"
	"math/rand/v2"
)

// randomSource is the generators' only source of randomness. It uses the PCG of math/rand/v2, whose output will never
// change. Its methods compare only integers, never floating-point numbers, so a seed gives the same graph on every
// machine.
type randomSource struct{ pcg rand.PCG }

// seedSalt separates the random numbers of this package from those that other packages derive from the same seed.
const seedSalt = 1 << 32

// newRandomSource returns the source for one attempt at a graph. Other attempts and neighboring seeds get
// unrelated random numbers.
func newRandomSource(seed uint64, attempt int) *randomSource {
	x := scramble(scramble(seed+seedSalt) + uint64(attempt))
	rng := new(randomSource)
	rng.pcg.Seed(x, scramble(x))
	return rng
}

// scramble is the output function of SplitMix64 (Steele, Lea and Flood: Fast splittable pseudorandom number
// generators, OOPSLA 2014): a bijection in which every bit of x affects every bit of the result.
func scramble(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ (x >> 30)) * 0xbf58476d1ce4e5b9
	x = (x ^ (x >> 27)) * 0x94d049bb133111eb
	return x ^ (x >> 31)
}

// below returns a uniform number from 0 to n-1; n must be positive. It takes the high half of a 128-bit
// product, and rejects the few products that would favor some numbers (Lemire: Fast random integer
// generation in an interval, ACM TOMACS 2019).
func (rng *randomSource) below(n int) int {
	m := uint64(n)
	high, low := bits.Mul64(rng.pcg.Uint64(), m)
	if low < m {
		surplus := (-m) % m // 2^64 modulo m
		for low < surplus {
			high, low = bits.Mul64(rng.pcg.Uint64(), m)
		}
	}
	return int(high)
}

// A chance is a probability in units of 2^-63.
type chance uint64

// sure is the chance of an event that always happens.
const sure chance = 1 << 63

// chanceOf converts a probability, 0 <= p <= 1, to a chance. Scaling by a power of two is exact, so every machine
// rounds in the same way: down, by less than 2^-63.
func chanceOf(p float64) chance { return chance(p * (1 << 63)) }

// happens reports true with the given chance.
func (rng *randomSource) happens(c chance) bool { return (rng.pcg.Uint64() >> 1) < uint64(c) }

// permutation returns the numbers 0 to n-1 in a uniformly random order (the Fisher-Yates shuffle). It draws a batch of
// positions before it swaps their elements, so that the processor fetches the elements from memory in parallel.
func (rng *randomSource) permutation(n int) []int32 {
	xs := appendRange(make([]int32, 0, n), 0, n)
	var buffer [128]int
	for last := n - 1; last > 0; last -= len(buffer) {
		// Each element, from xs[last] downward, is swapped with a random element at or below its own position.
		partners := buffer[:min(len(buffer), last)]
		for k := range partners {
			partners[k] = rng.below(last - k + 1)
		}
		for k, partner := range partners {
			xs[last-k], xs[partner] = xs[partner], xs[last-k]
		}
	}
	return xs
}
