package decimal

import (
	"math"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestLen(t *testing.T) {
	values := []uint32{math.MaxUint32}
	for shift := range 32 {
		values = append(values, 1<<shift-1, 1<<shift)
	}
	for power := uint64(1); power <= math.MaxUint32; power *= 10 {
		values = append(values, uint32(power-1), uint32(power))
	}
	for _, v := range values {
		assert.Equal(t, len(strconv.FormatUint(uint64(v), 10)), Len(v), "%d", v)
		for _, other := range values {
			assert.Equal(t, Len(v) == Len(other), RangeOf(v).Has(other), "%d and %d", v, other)
		}
	}
}
