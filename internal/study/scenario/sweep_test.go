package scenario

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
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
	d, err := Parse(nil, words...)
	require.NoError(t, err)
	return d
}
