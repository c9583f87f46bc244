package cli

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
)

func TestStoredAdviceKeepsItsPredictions(t *testing.T) {
	t.Parallel()
	var old, now struct {
		Candidates []struct {
			Protocol, Variant string
			Predicted         map[string]float64
		}
	}
	require.NoError(t, json.Unmarshal([]byte(readStored(t, "results/advise.json")), &old))
	require.NoError(t, json.Unmarshal([]byte(succeed(t,
		strings.Fields("advise --nodes 1000 --loss 0.05 --crash 0.1 --theory -o json")...)), &now))
	require.Len(t, now.Candidates, len(old.Candidates))
	predicted := make(map[string]map[string]float64)
	for _, c := range now.Candidates {
		predicted[c.Protocol+" "+c.Variant] = c.Predicted
	}
	for _, c := range old.Candidates {
		name := c.Protocol + " " + c.Variant
		for key, want := range c.Predicted {
			require.Contains(t, predicted[name], key, name)
			assert.InDelta(t, want, predicted[name][key], 1e-4*want, "%s of %s", key, name)
		}
	}
}

func TestStoredComparisonKeepsItsFields(t *testing.T) {
	t.Parallel()
	old := readStored(t, "results/compare.json")
	now := succeed(t, strings.Fields("compare random 3 -n 8 --messages 2 --seed 3 --latency 2ms -o json")...)
	for _, path := range []string{"equal", "latency_ms", "must", "may.*.name", "may.*.unit", "may.*.simulated",
		"may.5.real", "may.6.real", "may.7.real", "messages.*.text", "messages.*.origin", "messages.*.simulated",
		"messages.*.real.reached", "messages.*.real.arrivals"} {
		assert.Equal(t, clitest.Field(t, old, path), clitest.Field(t, now, path), path)
	}
	for _, path := range []string{"may.*.real", "messages.*.real.ldh", "messages.*.real.last_ns"} {
		assert.Regexp(t, `^[1-9][0-9.,]*$`, clitest.Field(t, now, path), path)
	}
}
