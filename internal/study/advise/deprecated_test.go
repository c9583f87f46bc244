package advise

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/topology"
)

func TestPredictedRoundsAreThoseOfSimulations(t *testing.T) {
	t.Parallel()
	q := Question{Nodes: 100, Loss: 0.05, Crash: 0.1, Reliability: 0.99, Topology: topology.Random}
	for _, c := range protocols() {
		c = c.forQuestion(q)
		check, err := c.check(t.Context(), 20, Options{Seed: 1})
		require.NoError(t, err)
		text, err := json.Marshal(check)
		require.NoError(t, err)
		var shown struct{ Predicted struct{ Rounds float64 } }
		require.NoError(t, json.Unmarshal(text, &shown))
		assert.InEpsilon(t, check.Rounds.Mean, shown.Predicted.Rounds, 0.2, c.name())
	}
}
