package sim

import "math"

// nthRoot returns the n-th root of x >= 0, for n >= 1. It bisects with multiplications only, because the last
// bit of math.Pow differs between processors.
func nthRoot(x float64, n int64) float64 {
	if x == 0 || math.IsNaN(x) || math.IsInf(x, 0) {
		return x
	}
	low, high := uint64(0), math.Float64bits(math.Inf(1)) // positive numbers are ordered as their bits
	for high-low > 1 {
		if middle := low + (high-low)/2; power(math.Float64frombits(middle), n) <= x {
			low = middle
		} else {
			high = middle
		}
	}
	return math.Float64frombits(low)
}

func power(x float64, n int64) float64 {
	result := 1.0
	for ; n > 0; n, x = n/2, x*x {
		if n%2 == 1 {
			result *= x
		}
	}
	return result
}
