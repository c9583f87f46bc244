package report

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/experiment"
)

// learned makes one run of each point on the synthetic data.
func learned(t *testing.T, args ...string) *Report {
	t.Helper()
	d, err := experiment.ParseDesign(append(args, "-n", "40", "--protocol", "learning", "--runs", "1", "--seed",
		"1")...)
	require.NoError(t, err)
	figureOf(t, d) // the runs record what it needs
	r, err := Run(t.Context(), d, nil)
	require.NoError(t, err)
	return r
}

func meansOf(r *Report, metric string) (means []float64) {
	for _, p := range r.Points {
		means = append(means, p.Metrics[metric].Mean)
	}
	return means
}

func TestLearningTogetherBeatsLearningAlone(t *testing.T) {
	r := learned(t, "full", "--param", "mode=gossip,federated,alone", "--synchronous", "--until", "10")
	errs := meansOf(r, "test_error")
	assert.Less(t, max(errs[0], errs[1]), 0.08)
	assert.Greater(t, errs[2], 0.11)
	assert.Equal(t, errs, meansOf(r, "test_error_10"))
	assert.Equal(t, []float64{40 * 10, 2 * 39 * 11, 0}, meansOf(r, "messages"))
	chart, err := r.Chart(figureOf(t, r.design))
	require.NoError(t, err)
	require.Len(t, chart.Series, 3)
	assert.Equal(t, []float64{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10}, chart.Series[0].X)
	assert.Equal(t, errs[0], chart.Series[0].Y[10])
}

func TestAnUnevenSplitHurtsLeastIfNodesMerge(t *testing.T) {
	r := learned(t, "full", "--param", "mode=gossip,alone", "--param", "skew=0,1", "--until", "15s")
	errs := meansOf(r, "test_error")
	gossipEven, gossipSkewed, aloneEven, aloneSkewed := errs[0], errs[1], errs[2], errs[3]
	assert.InDelta(t, gossipEven, gossipSkewed, 0.02)
	assert.Less(t, aloneEven+0.02, aloneSkewed)
	assert.Less(t, gossipSkewed, aloneSkewed)
}

func TestFederatedLearningIsTheSameOnEveryConnectedGraph(t *testing.T) {
	r := learned(t, "full,line,star", "--param", "mode=federated", "--synchronous", "--until", "3")
	errs := meansOf(r, "test_error")
	assert.InDeltaSlice(t, []float64{errs[0], errs[0]}, errs[1:], 1e-9)
	assert.InDeltaSlice(t, errs, meansOf(r, "test_error_max"), 1e-9, "all nodes have the server's model")
}

func TestOnlyFederatedLearningDependsOnOneNode(t *testing.T) {
	r := learned(t, "full", "--param", "mode=gossip,federated", "--fault", "crash 1", "--synchronous", "--until", "8")
	errs := meansOf(r, "test_error")
	assert.Less(t, errs[0], 0.1)
	assert.InDelta(t, r.Points[1].learningCurve()[0].TestError.Mean, errs[1], 1e-9)
	r = learned(t, "full", "--param", "mode=federated", "--fault", "crash 95%", "--synchronous", "--until", "3")
	assert.Less(t, meansOf(r, "test_error")[0], 0.2, "random faults spare the server")
}

func TestByzantineNodesWithholdOrCorruptModels(t *testing.T) {
	args := []string{"full", "--synchronous", "--until", "8", "--fault"}
	assert.Equal(t, []float64{30 * 8}, meansOf(learned(t, append(args, "drop 1..10")...), "messages"))
	assert.Greater(t, meansOf(learned(t, append(args, "corrupt 1..30")...), "test_error")[0], 0.15)
}
