package bloom

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func newRand() *rand.Rand { return rand.New(rand.NewPCG(1, 2)) }

// firstItems returns 0 to n-1, which are as unlike random hashes as items can be.
func firstItems(n int) (items []uint64) {
	for i := range uint64(n) {
		items = append(items, i)
	}
	return items
}

func TestBitsPerItem(t *testing.T) {
	plan := NewPlan(0.1, 8, MaxBytes)
	assert.InDelta(t, 5.77, plan.BitsPerItem(), 0.005)
	assert.InDelta(t, 5772, plan.Build(firstItems(1000), newRand()).Size, 1)
	plan = NewPlan(0.01, 7, MaxBytes)
	assert.InDelta(t, 9.59, plan.BitsPerItem(), 0.005)
}

func TestSetsOfEverySizeHaveThePlannedRate(t *testing.T) {
	const filters, probes = 100, 300
	for _, c := range []struct {
		rate   float64
		hashes int
	}{{0.1, 8}, {0.3, 8}, {0.5, 1}, {0.05, 4}} {
		for _, n := range []int{1, 2, 3, 5, 10, 30, 300} {
			t.Run(fmt.Sprint(c, n), func(t *testing.T) {
				plan, items, random, found := NewPlan(c.rate, c.hashes, MaxBytes), firstItems(n), newRand(), 0
				for range filters {
					f := plan.Build(items, random)
					if f.Check() != nil || !f.Contains(items[random.IntN(n)]) {
						t.Fatalf("wrong filter %+v", f)
					}
					for i := range probes {
						if f.Contains(uint64(n + i)) {
							found++
						}
					}
				}
				margin := 0.1
				if n < 3 && c.rate != 0.1 { // so few set bits allow only some rates: 0.039 or 0.0625 for 0.05
					margin = 0.3
				}
				assert.InEpsilon(t, c.rate, float64(found)/(filters*probes), margin)
			})
		}
	}
}

func TestNoItemStaysHidden(t *testing.T) {
	for _, rate := range []float64{0.1, 0.9} {
		plan, random, hidden := NewPlan(rate, 8, MaxBytes), newRand(), 0
		for range 500 {
			if f := plan.Build(firstItems(2), random); f.Contains(2) {
				hidden++
			}
		}
		assert.LessOrEqual(t, float64(hidden)/500, rate+0.05)
	}
}

func TestEmptyAndOverfullFilters(t *testing.T) {
	plan := NewPlan(0.1, 8, 128)
	f := plan.Build(nil, newRand())
	require.NoError(t, f.Check())
	assert.False(t, f.Contains(0))
	assert.Zero(t, f.FalsePositiveRate())
	for _, n := range []int{plan.Capacity(), plan.Capacity() + 1, 2 * plan.Capacity()} {
		f = plan.Build(firstItems(n), newRand())
		assert.Len(t, f.Bits, 128)
		for _, item := range firstItems(n) {
			require.True(t, f.Contains(item))
		}
	}
}
