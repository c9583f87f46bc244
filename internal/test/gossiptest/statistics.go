package gossiptest

import "math"

// Sample summarizes repeated measurements.
type Sample struct {
	Mean          float64
	StandardError float64 // of the mean
}

// SampleOf summarizes at least two measurements.
func SampleOf(values []float64) Sample {
	n := float64(len(values))
	var sum, squares float64
	for _, v := range values {
		sum += v
	}
	mean := sum / n
	for _, v := range values {
		squares += (v - mean) * (v - mean)
	}
	return Sample{Mean: mean, StandardError: math.Sqrt(squares / (n - 1) / n)}
}
