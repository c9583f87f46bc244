package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWorldwidePresetsReplaceTheDefaultLatency(t *testing.T) {
	for flags, want := range map[string]string{
		"":                               "world",
		"zones 2":                        "world",
		"--latency-jitter exp:2ms":       "world",
		"--latency 3ms":                  "3ms",
		"--synchronous":                  "",
		"zones 2 --latency-between 40ms": "5ms..20ms",
		"--latency-per link":             "5ms..20ms",
		"--datagrams":                    "5ms..20ms",
	} {
		for _, preset := range []string{"ethereum", "bitcoin"} {
			first, err := parseLine(flags + " -n 100 --preset " + preset)
			require.NoError(t, err, flags)
			for _, w := range append(repeatedSweeps(t, first), first) {
				assert.Equal(t, want, w.Points[0].Values["latency"].Text, "%s %s", preset, flags)
			}
		}
	}
}

func TestShardWithoutLatencyKeepsTheDefault(t *testing.T) {
	w, err := Simulation().Restore(Description{givenFlags: givenFlags{Settings: []string{"preset=ethereum"}}})
	require.NoError(t, err)
	assert.Equal(t, "5ms..20ms", w.Points[0].Values["latency"].Text)
}
