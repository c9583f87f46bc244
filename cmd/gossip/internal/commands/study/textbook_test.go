package study

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/tidwall/gjson"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/exit"
	"gossip/internal/test/testenv"
)

// simulatedMean returns the mean of a metric in a simulation with one point.
func simulatedMean(t *testing.T, metric, flags string, faults ...string) float64 {
	t.Helper()
	args := strings.Fields("simulate " + flags + " --seed 1 -o json --metrics " + metric)
	for _, fault := range faults {
		args = append(args, "--fault", fault)
	}

	code, stdout, stderr := clitest.Execute(t, args...)
	require.Equal(t, exit.Done, code, stderr)
	return gjson.Get(stdout, "points.0.metrics."+metric+".mean").Num
}

// The first target is the mean of 200 graphs from barabasi_albert_graph of NetworkX 3.6.1.
func TestLongTrianglesWeakenAGraphUnderAttack(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const attack = "crash 10% hubs"
	assert.InDelta(t, 0.656, simulatedMean(t, "largest_component", "barabasi-albert 2 -n 2000", attack), 0.025)
	assert.InDelta(t, 0.25, simulatedMean(t, "largest_component", "power-law 2 -n 2000", attack), 0.07)
}

// The targets come from our own independent simulation. The tolerances are three standard errors.
func TestLongProbabilisticCoverageOfAGrid(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	const flags = "grid 50 -n 1000 --from 451 --protocol probabilistic --param p=0.72 --runs 1000"
	for _, model := range []string{"", " --synchronous"} {
		assert.InDelta(t, 0.96, simulatedMean(t, "coverage", flags+" --param k=4"+model), 0.01, model)
		assert.InDelta(t, 0.89, simulatedMean(t, "coverage", flags+" --param k=1"+model), 0.027, model)
	}
}

func TestProbabilisticCountsHops(t *testing.T) {
	t.Parallel()
	const tree = "tree 3 -n 121 --protocol probabilistic --runs 2 "
	for params, packets := range map[string]float64{
		"":                                      120,
		"--param ttl=3":                         3 + 9 + 27,
		"--param p=0":                           3,
		"--param p=0 --param k=2":               3 + 9,
		"--param p=0 --param k=4 --param ttl=1": 3,
	} {
		assert.Equal(t, packets, simulatedMean(t, "messages", tree+params), params)
		assert.Equal(t, packets, simulatedMean(t, "messages", tree+params+" --synchronous"), params)
	}
}

func TestProbabilisticRepairsNothing(t *testing.T) {
	t.Parallel()
	const line = "line -n 4 --protocol probabilistic --runs 1 --param "
	for _, fault := range []string{"crash 3 from 1s to 2s", "partition 1..2 from 1s to 2s", "reset 3 at 1s"} {
		assert.Equal(t, 0.5, simulatedMean(t, "coverage", line+"ttl=1", fault), fault)
		assert.Equal(t, 0.5, simulatedMean(t, "coverage", line+"p=0", fault), fault)
	}
}
