package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/model/trace"
	"gossip/internal/test/testenv"
)

// aggregateWith runs an aggregation of 20 nodes with faults.
func aggregateWith(t *testing.T, protocol, params, kind string, faults ...string) measure.Result {
	cfg := withFaults(t, over(t, "static", protocol, params), kind, 20, 1, faults...)
	cfg.Messages = nil
	cfg.Error = settings.DefaultError
	return run(t, cfg)
}

func TestANodeThatHearsNothingIsNotAwaited(t *testing.T) {
	for _, protocol := range []string{"pushsum", "averaging", "median"} {
		r := aggregateWith(t, protocol, "", "full", "cut rest -> 1")
		assert.Equal(t, trace.Settled, r.End, protocol)
		assert.Less(t, valueOf(r, "rounds"), 2.0*stallRounds, protocol)
	}
}

func TestLongAnAggregationEndsWhenItsErrorStopsFalling(t *testing.T) {
	testenv.Long(t)
	for _, c := range []struct{ protocol, params, kind, fault string }{
		{"averaging", "", "full", "cut all -> 1,2"},
		{"pushsum", "", "line", "cut 10 -> 11"},
		{"pushsum", "weight=one", "full", "crash 1"},
		{"pushsum", "weight=one", "full", "partition 1..10"},
		{"pushsum", "weight=one", "full", "cut 1 -> rest"},
	} {
		r := aggregateWith(t, c.protocol, c.params, c.kind, c.fault)
		assert.Equal(t, trace.Settled, r.End, c)
		assert.LessOrEqual(t, valueOf(r, "rounds"), 6.0*stallRounds, c)
	}
}

func TestAnAggregationWaitsForTheEndOfACut(t *testing.T) {
	r := aggregateWith(t, "pushsum", "weight=one", "full", "partition 1..10 for 300s")
	assert.Equal(t, trace.Converged, r.End)
}
