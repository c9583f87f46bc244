package fault

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFaultsOfIncidents(t *testing.T) {
	for typed, want := range map[string]string{
		"cut 1..4<->rest ON UDP by 2.5%":            "cut 1..4 <-> rest by 2.5% on udp from 0s",
		"cut rest -> 3 by 100% for 2s":              "cut rest -> 3 from 0s to 2s",
		"cut 1 -> 2 from 1s to 3s every 10s":        "cut 1 -> 2 for 2s every 10s from 1s",
		"leave 3 nodes at 1s for 2s every 5s to 9s": "leave 3 nodes for 2s every 5s from 1s to 9s",
		"lag 7 by 1500ms":                           "lag 7 by 1.5s from 0s",
	} {
		f, err := Parse(typed, Clock{})
		require.NoError(t, err)
		assert.Equal(t, want, f.String())
		again, err := Parse(want, Clock{})
		require.NoError(t, err)
		assert.Equal(t, f, again)
	}
	for typed, want := range map[string]string{
		"cut 1 -> 2 by 0.2": "not a percentage", "cut 1 -> 2 by 101%": "out of range",
		"cut 1 -> 2 on tcp": "cannot be limited", "cut rest <-> rest": "only on one side",
		"lag 7": "needs a delay", "lag 7 by 2": "not a valid delay",
		"pause 7 every 5s": "only a fault with a duration", "pause 7 for 6s every 5s": "cannot repeat every 5s",
	} {
		_, err := Parse(typed, Clock{})
		assert.ErrorContains(t, err, want, typed)
	}
}

func TestRepetitionKeepsItsNodes(t *testing.T) {
	for _, what := range []string{"pause 3 nodes", "leave 3 nodes", "cut rest -> 3 nodes by 5%", "drop 3 nodes"} {
		f, err := Parse(what+" for 2s every 5s from 1s to 12s", Clock{})
		require.NoError(t, err)
		line, err := Plan{f}.Timeline(100, 1)
		require.NoError(t, err)
		var times []float64
		for _, s := range line.Spans(0) {
			times = append(times, s.At.Seconds(), s.Until.Seconds())
		}
		assert.Equal(t, []float64{1, 3, 6, 8, 11, 12}, times, what)
		assert.Len(t, Plan{f}.Affected(line), 3, what)
	}
}

func TestLastEnd(t *testing.T) {
	_, found := Timeline{}.LastEnd()
	assert.False(t, found)

	const none = time.Duration(-1)
	for text, want := range map[string]time.Duration{
		"crash 2 at 5s":                  none,
		"cut 2 -> rest":                  none,
		"pause 2 for 5s; lag 3 by 1s":    none,
		"crash 2 at 4s for 5s":           9 * time.Second,
		"pause 2 for 9s; crash 3 at 20s": 9 * time.Second,
		"pause 2 for 1s every 4s to 10s": 9 * time.Second,
	} {
		timeline, err := plan(t, text, Clock{}).Timeline(5, 1)
		require.NoError(t, err)

		got, found := timeline.LastEnd()
		require.Equal(t, want != none, found, text)
		assert.Equal(t, max(want, 0), got, text)
	}
}
