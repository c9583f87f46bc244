package measure

import (
	"sort"
)

// Ranks are the inputs of an aggregation that computes a median, ascending.
type Ranks []float64

// Median returns the middle input, or the mean of the two in the middle. There must be an input.
func (r Ranks) Median() float64 {
	lower, upper := r[(len(r)-1)/2], r[len(r)/2]
	return (lower + upper) / 2
}

// Offset returns how far the rank of a value is from the median, as a fraction of all inputs, from 0 to 0.5. For
// example, it is 0.2 if 70% of the inputs are below the value. It is 0 if neither side of the value has more than half
// of the inputs.
func (r Ranks) Offset(value float64) float64 {
	below := sort.SearchFloat64s(r, value)
	above := len(r) - sort.Search(len(r), func(i int) bool { return r[i] > value })

	// The excess is the number of inputs by which the larger side exceeds half of all inputs. Both it and the divisor
	// are doubled, so that half of an odd number of inputs is an integer.
	excess := max(2*max(below, above)-len(r), 0)
	return float64(excess) / float64(2*len(r))
}
