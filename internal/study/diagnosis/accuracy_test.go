package diagnosis_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/diagnosis/accuracy"
	"gossip/internal/test/testenv"
)

func TestLongRandomIncidentsShowTheirCulpritsAndSpareHealthyNodes(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	checkAccuracy(t, accuracy.Options{Seed: 1, Incidents: 120, MaxNodes: 16})
}

func TestLongRandomIncidentsInLargerPools(t *testing.T) {
	testenv.Long(t)
	checkAccuracy(t, accuracy.Options{Seed: 1, Incidents: 400, MaxNodes: 60})
}

func checkAccuracy(t *testing.T, options accuracy.Options) {
	trials, err := accuracy.Measure(t.Context(), options)
	require.NoError(t, err)

	all := accuracy.Count(trials, func(accuracy.Trial) bool { return true })
	assert.Less(t, 100*all.NamesHealthy, all.Trials, "less than 1% of the diagnoses may name a healthy node")
	for _, trial := range trials {
		if trial.NamesHealthy {
			t.Log("a healthy node is named:", trial)
		}
	}

	complete := accuracy.Count(trials, func(t accuracy.Trial) bool { return t.Sample == accuracy.AllLogs })
	assert.Greater(t, 4*complete.AllFound, 3*complete.WithCulprits, "all logs must show the culprits in 3 of 4 cases")
}
