package main

import "math/rand/v2"

// nodeIDs returns the numbers 1 to n, which are the simulator's default values.
func nodeIDs(n int) []float64 {
	values := make([]float64, n)
	for i := range values {
		values[i] = float64(i + 1)
	}
	return values
}

// average runs push-pull averaging. In each round, every node, in random order, picks a random other node, and both
// replace their values by the mean of the two.
func average(values []float64, rounds int, random *rand.Rand) {
	order := make([]int32, len(values))
	for i := range order {
		order[i] = int32(i)
	}

	for range rounds {
		shuffle(order, random)
		for _, node := range order {
			// Draw among the other nodes: draw from one number fewer, and step over node.
			peer := int32(random.IntN(len(values) - 1))
			if peer >= node {
				peer++
			}
			mean := (values[node] + values[peer]) / 2
			values[node], values[peer] = mean, mean
		}
	}
}

func meanAndVariance(values []float64) (mean, variance float64) {
	for _, v := range values {
		mean += v
	}
	mean /= float64(len(values))

	for _, v := range values {
		variance += (v - mean) * (v - mean)
	}
	return mean, variance / float64(len(values))
}
