package filler

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTextsHaveTheirEntropy(t *testing.T) {
	const size = 50_000
	for bits := range MaxEntropy + 1 {
		text := Text(1, 1, size, bits)
		assert.Len(t, text, size)
		pairs := make(map[string]float64)
		for i := range size - 1 {
			pairs[text[i:i+2]]++
		}
		entropy := 0.0
		for _, count := range pairs {
			entropy -= count / (size - 1) * math.Log2(count/(size-1))
		}
		assert.InDelta(t, bits, entropy/2, 0.05)
	}
}

func TestTextsFollowFromSeedAndNumber(t *testing.T) {
	text := Text(1, 2, 20, DefaultEntropy)
	assert.Equal(t, text, Text(1, 2, 20, DefaultEntropy))
	assert.NotEqual(t, text, Text(1, 3, 20, DefaultEntropy))
	assert.NotEqual(t, text, Text(2, 2, 20, DefaultEntropy))
}
