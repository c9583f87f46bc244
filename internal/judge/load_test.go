package judge

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/base/problem"
)

// losing returns a Config.CPUWait for a machine that loses a fraction of the time between two times since its first call.
func losing(fraction float64, from, to time.Duration) func() time.Duration {
	var began time.Time
	return func() time.Duration {
		if began.IsZero() {
			began = time.Now()
		}
		return time.Duration(fraction * float64(min(max(time.Since(began), from), to)-from))
	}
}

// TestLoad has a workload of 4 s, and a recovery of 3 s. Flooding takes up to 400 ms.
func TestLoad(t *testing.T) {
	t.Parallel()
	const always = time.Hour
	invents := answersReads(func(v []any) []any { return append(v, 7) })
	maxLatency := func(ms time.Duration) Limits { return Limits{MaxLatency: new(ms * time.Millisecond)} }
	for name, tt := range map[string]struct {
		behaviors []behavior
		limits    Limits
		wait      func() time.Duration
		outcome   Outcome
		warning   string
	}{
		"a pass stays one":              {with(floods), Limits{}, losing(0.9, 0, always), Valid, "90% of the workload"},
		"values are lost":               {nil, Limits{}, losing(0.9, 0, always), Inconclusive, "90% of the recovery"},
		"the load is moderate":          {nil, Limits{}, losing(0.4, 0, always), Invalid, ""},
		"the recovery had all its time": {nil, Limits{}, losing(0.9, 0, 4*time.Second), Invalid, "of the workload"},
		"no load invents a value":       {with(invents), Limits{}, losing(0.9, 0, always), Invalid, "of the recovery"},
		"a limit is missed narrowly": {with(floods), maxLatency(330), losing(0.45, 0, always), Inconclusive,
			"45% of the spread of the slowest value"},
		"a limit is missed by far":       {with(floods), maxLatency(100), losing(0.45, 0, always), Invalid, ""},
		"a limit is missed without load": {with(floods), maxLatency(330), losing(0.1, 0, always), Invalid, ""},
		"the final read times out": {with(at("n0", on("read", ignore)), floods), Limits{},
			losing(0.9, 10500*time.Millisecond, always), Inconclusive, "of a request that failed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := (&trial{behaviors: tt.behaviors, change: func(c *Config) {
				c.CPUWait, c.Limits, c.Rate = tt.wait, tt.limits, 100
			}}).result(t)
			assert.Equal(t, tt.outcome, r.Outcome, r.Problems)
			assert.Equal(t, tt.outcome == Valid, r.IsValid)
			assert.Contains(t, reportOf(t, r), "verdict: "+string(tt.outcome))
			if tt.warning == "" {
				assert.Empty(t, r.Warnings)
			} else {
				assert.Contains(t, fmt.Sprint(r.Warnings), tt.warning)
			}
		})
	}
}

func TestLoadDuringTheSetup(t *testing.T) {
	t.Parallel()
	for fraction, kind := range map[float64]problem.Kind{0.1: problem.Failed, 0.9: problem.Inconclusive} {
		_, err := (&trial{behaviors: with(on("init", ignore)), change: func(c *Config) {
			c.CPUWait = losing(fraction, 0, time.Hour)
		}}).run(t)
		require.ErrorContains(t, err, "did not reply to init")
		assert.Equal(t, kind, problem.KindOf(err))
	}
}
