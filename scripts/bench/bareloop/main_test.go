package main

import (
	"math"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func metrics(t *testing.T, command string) map[string]float64 {
	t.Helper()
	var out strings.Builder
	require.NoError(t, run(strings.Fields(command), &out))
	values := map[string]float64{}
	for line := range strings.Lines(out.String()) {
		name, number, _ := strings.Cut(strings.TrimSpace(line), " ")
		value, err := strconv.ParseFloat(number, 64)
		require.NoError(t, err)
		values[name] = value
	}
	return values
}

func TestDedupRelaysOverAllLinksButThoseOfFirstArrivals(t *testing.T) {
	const nodes = 1000
	for seed := range 5 {
		got := metrics(t, "dedup 1e3 "+strconv.Itoa(seed))
		assert.Equal(t, 1.0, got["coverage"])
		assert.Equal(t, float64(nodes*degree-(nodes-1)), got["relays"])
		// Some node is at least 9 hops away, because 8 hops reach at most 766 nodes. The diameter is about 13.
		assert.Greater(t, got["t_last"], 9*0.005)
		assert.Less(t, got["t_last"], 13*0.020)
	}
}

// The factor is from Jelasity, Montresor and Babaoglu (2005), section 4.1.
func TestAveragingKeepsTheMeanAndReducesTheVarianceAsInThePaper(t *testing.T) {
	got := metrics(t, "averaging 10000 20 1")
	assert.InDelta(t, 5000.5, got["mean"], 1e-6)
	assert.InDelta(t, 1/(2*math.Sqrt(math.E)), got["variance_factor"], 0.005)
}

func TestBadArguments(t *testing.T) {
	for command, want := range map[string]string{
		"":                   "expected the arguments",
		"dedup 10":           "expected the arguments",
		"dedup 11 1":         "even number of nodes, but N is 11; use 12",
		"dedup 2 1":          `N is "2"; use a whole number from 4 to 16777216`,
		"dedup 10 -1":        `SEED is "-1"`,
		"averaging NaN 1 1":  `N is "NaN"`,
		"averaging 10 1.5 1": `ROUNDS is "1.5"`,
	} {
		assert.ErrorContains(t, run(strings.Fields(command), new(strings.Builder)), want, command)
	}
}
