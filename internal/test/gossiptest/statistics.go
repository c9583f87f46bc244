package gossiptest

import "math"

// Sample summarizes repeated measurements.
type Sample struct {
	Mean          float64
	StandardError float64 // the standard error of the mean
}

// SampleOf summarizes at least two measurements.
func SampleOf(values []float64) Sample {
	n := float64(len(values))
	sum := 0.0
	for _, v := range values {
		sum += v
	}
	mean := sum / n

	squares := 0.0
	for _, v := range values {
		squares += (v - mean) * (v - mean)
	}
	variance := squares / (n - 1)
	return Sample{Mean: mean, StandardError: math.Sqrt(variance / n)}
}
