package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestTheFinalUnitOfAList(t *testing.T) {
	for _, c := range []struct {
		flag, list string
		want       []float64
	}{
		{"--fault", "crash 0,60,70%", []float64{0, 0.6, 0.7}},
		{"--fault", "crash 0.5%,1,2%", []float64{0.005, 0.01, 0.02}},
		{"--fault", "crash 0.5..1%:0.5%", []float64{0.005, 0.01}},
		{"--fault", "crash 10,20%", []float64{0.1, 0.2}},
		{"--fault", "cut 1 -> rest by 20,50%", []float64{0.2, 0.5}},
		{"--fault", "crash 2 at 1,2s", []float64{1, 2}},
		{"--loss", "0.5,2%", []float64{0.005, 0.02}},
		{"--loss", "0,10,20%", []float64{0, 0.1, 0.2}},
		{"--loss", "10..30%:10%", []float64{0.1, 0.2, 0.3}},
		{"--processing-delay", "10,20ms", []float64{0.01, 0.02}},
		{"--processing-delay", "1..2s:500ms", []float64{1, 1.5, 2}},

		// These lists are valid as they stand.
		{"--loss", "0.01,2%", []float64{0.01, 0.02}},
		{"--size", "100,1KB", []float64{100, 1000}},
		{"--fault", "crash 1,2,3", nil},
	} {
		w, err := Parse("-n", "200", c.flag, c.list)
		require.NoError(t, err, c.list)

		var got []float64
		for _, axis := range w.Swept {
			for _, v := range axis.Values {
				got = append(got, v.Number)
			}
		}
		assert.Equal(t, c.want, got, c.list)
	}
}

func TestTheFinalUnitOfLatencies(t *testing.T) {
	w, err := Parse("--latency", "10,5..20ms")
	require.NoError(t, err)
	assert.Equal(t, "10ms, 5ms..20ms", w.Swept[0].Listed())
}

func TestAnAmbiguousListIsRefused(t *testing.T) {
	for _, c := range [][3]string{
		{"--loss", "10,1,5%", "write 10%,1%,5%"},
		{"--loss", "9,1..5%:1%", "write 9%,1%..5%:1%"},
		{"--latency", "10,500ms,2s", "as in 10ms"},
		{"--fault", "crash 10%,20", "as in 20%"},
		{"--fault", "crash 1,0.5,2%", "as in 1%,0.5%,2%"},
		{"--fault", "cut 1 -> 2 by 0.1,20%", "as in 0.1%,20%"},
	} {
		_, err := Parse(c[0], c[1])
		assert.ErrorContains(t, err, c[2])
	}
}
