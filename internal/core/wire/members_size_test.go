package wire

import (
	"math"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestShortDigits(t *testing.T) {
	values := []uint32{1 << 31, math.MaxUint32}
	for power := uint64(1); power <= math.MaxUint32; power *= 10 {
		values = append(values, uint32(power-1), uint32(power))
	}
	for _, v := range values {
		assert.Equal(t, len(strconv.FormatUint(uint64(v), 10)), shortDigits(v), "%d", v)
	}
}
