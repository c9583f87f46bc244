package link

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParseLatency(t *testing.T) {
	const ms = time.Millisecond
	for text, want := range map[string]Latency{
		"10ms":            Constant(10 * ms),
		"0s":              {},
		"1ms+2ms":         Constant(3 * ms),
		"40ms+exp:2ms":    Exponential(2 * ms).Plus(40 * ms),
		"40ms+1ms..2ms":   Uniform(ms, 2*ms).Plus(40 * ms),
		"5ms..20ms":       Uniform(5*ms, 20*ms),
		"0..1s":           Uniform(0, time.Second),
		"exp:10ms":        Exponential(10 * ms),
		"normal:10ms,2ms": Normal(10*ms, 2*ms),
	} {
		got, err := ParseLatency(text)
		require.NoError(t, err, text)
		assert.Equal(t, want, got, text)
		again, err := ParseLatency(got.String())
		require.NoError(t, err, got)
		assert.Equal(t, got, again, "what is written is read")
	}
}

func TestParseLatencyRefuses(t *testing.T) {
	for text, want := range map[string]string{
		"":             `"" is not a duration`,
		"10":           "missing a unit, as in 10ms",
		"-1ms":         "from 0 to 1h, such as 10ms",
		"2h":           "from 0 to 1h, such as 10ms",
		"20ms..5ms":    "write 5ms..20ms",
		"5ms..":        `"" is not a duration`,
		"exp:":         `"" is not a duration`,
		"exp:x":        `"x" is not a duration`,
		"normal:10ms":  "two durations, such as normal:10ms,2ms",
		"uniform:1ms":  `unknown latency distribution "uniform"`,
		"normal:1ms,x": `"x" is not a duration`,
	} {
		_, err := ParseLatency(text)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestAConstantShiftsADistribution(t *testing.T) {
	for _, l := range []Latency{Constant(5), Uniform(5, 500), Exponential(100), Normal(100, 30)} {
		plain, shifted := l.Sampler(), l.Plus(1000).Sampler()
		assert.Equal(t, plain.Draw(1<<62)+1000, shifted.Draw(1<<62), l)
		assert.Equal(t, l.Longest()+1000, l.Plus(1000).Longest(), l)
		assert.Equal(t, l.Times(2).Plus(2000), l.Plus(1000).Times(2))
	}
}
