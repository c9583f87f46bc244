package dataset

import (
	"math/rand/v2"
	"sync"
)

// The shape of the synthetic data.
const (
	syntheticRows     = 5000
	syntheticFeatures = 40
	syntheticSeed     = 1
	rareClassFraction = 0.4
	largestShift      = 0.8 // the largest difference between the class means of a feature, in standard deviations
)

// Synthetic returns the same Set on every call and machine. Its features are independent and nearly normal, and
// their means differ between the classes by 0.02, 0.04, ... 0.8 standard deviations. Over all features together, the
// classes are then 3 standard deviations apart, so the best possible classifier errs on about 7 % of all rows.
func Synthetic() *Set { return synthetic() }

var synthetic = sync.OnceValue(func() *Set {
	draws := rand.New(rand.NewPCG(syntheticSeed, 0))
	all := &Table{Features: syntheticFeatures}
	for range syntheticRows {
		var class uint8
		if draws.Float64() < rareClassFraction {
			class = 1
		}
		all.Classes = append(all.Classes, class)

		for column := range syntheticFeatures {
			// The mean is 0 in class 0. In class 1, it grows from column to column up to largestShift.
			shift := largestShift * float64(int(class)*(column+1)) / syntheticFeatures
			all.Values = append(all.Values, nearlyNormal(draws)+shift)
		}
	}

	set, _ := New(all) // New cannot fail, because both classes have many rows
	return set
})

// nearlyNormal returns a random number with mean 0 and variance 1, as the sum of 12 uniform numbers. It avoids
// Rand.NormFloat64, which uses math.Log and math.Exp, whose last bits differ between processors.
func nearlyNormal(draws *rand.Rand) float64 {
	const terms, steps = 12, 1 << 16
	sum := 0
	for range terms {
		sum += draws.IntN(steps)
	}
	// Each term, divided by steps, is uniform from 0 to 1, with the mean 1/2 and the variance 1/12.
	return float64(sum-terms*steps/2) / steps
}
