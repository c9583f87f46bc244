package peergraph

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheDeviationOfLargeCountsIsExact(t *testing.T) {
	assert.Equal(t, math.Sqrt(2)/3, deviationOfCounts([]int{1e9, 1e9, 1e9 + 1}))
}
