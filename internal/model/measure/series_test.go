package measure

import (
	"encoding/json"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReadingACurve(t *testing.T) {
	c := Curve{{0, 2}, {1, 6}, {1.5, 0}, {4, math.NaN()}}
	assert.Equal(t, []float64{2, 6, 0}, []float64{c.At(0.9), c.At(1), c.At(3)})
	assert.Equal(t, []float64{2.5, 0}, []float64{c.Mean(0, 2), c.Mean(2, 4)})
	assert.Equal(t, []float64{6, 2}, []float64{c.Peak(0, 2), c.Peak(0, 0)})
	for _, missing := range []float64{c.At(-1), c.At(4), c.Mean(3, 5)} {
		assert.True(t, math.IsNaN(missing))
	}

	text, err := json.Marshal(c[2:])
	require.NoError(t, err)
	assert.JSONEq(t, `[{"Time":1.5,"Value":0},{"Time":4,"Value":null}]`, string(text))
	var read Curve
	require.NoError(t, json.Unmarshal(text, &read))
	assert.True(t, math.IsNaN(read.At(4)))
}
