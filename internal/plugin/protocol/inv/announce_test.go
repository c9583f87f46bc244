package inv

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestExponential(t *testing.T) {
	const count = 50_000
	random, above := rand.New(rand.NewPCG(1, 2)), map[float64]float64{0.1: 0, 0.5: 0, 1: 0, 2.5: 0}
	for range count {
		seconds := exponential(random, time.Second).Seconds()
		for limit := range above {
			if seconds > limit {
				above[limit] += 1.0 / count
			}
		}
	}
	for limit, fraction := range above {
		assert.InDelta(t, math.Exp(-limit), fraction, 0.007, "above %v s", limit)
	}
}
