package sim

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestNthRoot(t *testing.T) {
	assert.Equal(t, []float64{0, 0.5, 1, 3, 0.1},
		[]float64{nthRoot(0, 7), nthRoot(1./1024, 10), nthRoot(1, 1000), nthRoot(81, 4), nthRoot(0.1, 1)})
	for _, x := range []float64{1e-300, 1e-12, 0.3, 7, 1e300} {
		for _, n := range []int64{2, 3, 57, 100_000} {
			assert.InEpsilon(t, math.Pow(x, 1/float64(n)), nthRoot(x, n), 1e-13, "root %d of %g", n, x)
		}
	}
}
