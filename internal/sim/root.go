package sim

import "math"

// nthRoot returns the n-th root of x >= 0, for n >= 1. It bisects with multiplications only, because the last
// bit of math.Pow differs between processors.
func nthRoot(x float64, n int64) float64 {
	if x == 0 || math.IsNaN(x) || math.IsInf(x, 0) {
		return x
	}

	low, high := uint64(0), math.Float64bits(math.Inf(1)) // positive numbers have the same order as their bits
	for high-low > 1 {
		middle := low + (high-low)/2
		if power(math.Float64frombits(middle), n) <= x {
			low = middle
		} else {
			high = middle
		}
	}
	return math.Float64frombits(low)
}

// power returns x to the power of n, by repeated squaring.
func power(x float64, n int64) float64 {
	result := 1.0
	for ; n > 0; n /= 2 {
		if n%2 == 1 {
			result *= x
		}
		x *= x
	}
	return result
}
