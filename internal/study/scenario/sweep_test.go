package scenario

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/settings"
)

// sweepOf makes the sweep of a small experiment. The flags may override its size.
func sweepOf(t *testing.T, flags string, faults ...string) *Sweep {
	t.Helper()
	words := strings.Fields(flags + " --seed 1")
	for flag, value := range map[string]string{"-n": "20", "--runs": "2"} {
		if !strings.Contains(flags, flag+" ") {
			words = append(words, flag, value)
		}
	}
	for _, text := range faults {
		if text != "" {
			words = append(words, "--fault", text)
		}
	}
	d, err := Parse(words...)
	require.NoError(t, err)
	return d
}

func TestPoints(t *testing.T) {
	n, err := NewAxis("num_nodes", "10,20", settings.DomainOf(settings.Whole))
	require.NoError(t, err)
	k, err := NewAxis("k", "1..3", settings.DomainOf(settings.Whole))
	require.NoError(t, err)
	mode, err := NewAxis("mode", "push", settings.Words("a mode"))
	require.NoError(t, err)
	points, err := Combinations([]Axis{n, mode, k})
	require.NoError(t, err)
	var got []string
	for _, p := range points {
		got = append(got, fmt.Sprintf("%d %s %d", p["num_nodes"].Int(), p["mode"].Text, p["k"].Int()))
	}
	assert.Equal(t, []string{"10 push 1", "10 push 2", "10 push 3", "20 push 1", "20 push 2", "20 push 3"},
		got, "the first axis is the slowest")
	assert.Equal(t, settings.Value{}, points[0]["loss"])
	assert.True(t, k.Swept())
	assert.False(t, mode.Swept())

	points, err = Combinations(nil)
	require.NoError(t, err)
	assert.Len(t, points, 1, "nothing varies: one point")

	many, err := NewAxis("k", "1..101", settings.DomainOf(settings.Whole))
	require.NoError(t, err)
	_, err = Combinations([]Axis{many, many})
	assert.ErrorContains(t, err, "more than 10000 combinations")
}
