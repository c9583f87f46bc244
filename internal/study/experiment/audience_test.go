package experiment

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOriginsAreHonestSubscribers(t *testing.T) {
	for _, c := range []struct {
		flags                  string
		faults                 []string
		byzantine, subscribers int
	}{
		{"--from random --messages 160", []string{"drop 70%"}, 70, 0},
		{"--from all --messages 160", []string{"crash 10%", "drop 40%", "corrupt 30% at 1s"}, 70, 0},
		{"--from random --messages 5", []string{"drop 100%"}, 99, 0},
		{"--from 7", []string{"corrupt 100%"}, 99, 0},
		{"--from 7 --subscribers 10%", nil, 0, 10},
		{"--from random --messages 50 --subscribers 20%", []string{"drop 50%"}, 50, 20},
		{"--from random --subscribers 0.1%", []string{"drop 90%"}, 90, 1},
	} {
		setup := designOf(t, "-n 100 "+c.flags, c.faults...).Points[0].Setup
		for seed := range uint64(5) {
			cfg, err := setup.Config(seed)
			require.NoError(t, err)
			assert.Len(t, cfg.Byzantine(), c.byzantine, c.flags)
			assert.Len(t, cfg.Subscribers, c.subscribers, c.flags)
			assert.Subset(t, cfg.Audience(), origins(cfg.Messages, nil), c.flags)
		}
	}
}

// TestCoverageFollowsPercolation: with a fraction f of nodes that do not forward in a random d-regular graph,
// let u be the least root of u = f + (1-f) u^(d-1). A spread that does not stop early reaches 1 - u^d of the others.
func TestCoverageFollowsPercolation(t *testing.T) {
	for _, c := range []struct {
		flags, fault string
		want         float64
	}{{"random 4 -n 2000", "drop 50%", 0.854}, {"random 20 -n 3000 --subscribers 10%", "", 0.81}} {
		sum, count := 0.0, 0.0
		for _, run := range reportOf(t, designOf(t, c.flags+" --protocol dedup --runs 5", c.fault)).Points[0].Runs {
			if coverage, _ := run.Value("coverage"); coverage > 0.1 {
				sum, count = sum+coverage, count+1
			}
		}
		assert.InDelta(t, c.want, sum/count, 0.05, c.flags)
	}
}

func TestMetricsOfASweptCorruption(t *testing.T) {
	report := reportOf(t, designOf(t, "", "corrupt 0,20%"))
	assert.Subset(t, metricNames(report.columns()), []string{"coverage", "changed_delivered", "changed_held"})
	assert.Equal(t, "changed_delivered", report.plottedMetric().Name)
	require.NotNil(t, report.Points[0].Metrics["changed_held"], "the point without the fault has the metric")

	assert.False(t, reportOf(t, designOf(t, "", "drop 20%")).hasMetric("changed_held"))
	_, err := ParseDesign("--fault", "drop all")
	require.ErrorContains(t, err, "every node Byzantine")
}
