package report

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/trace"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/internal/test/testenv"
)

func TestKnownValues(t *testing.T) {
	const lan = "--preset consul-lan -n 30 --latency 1ms "
	for name, c := range testenv.SampleByName(4, map[string]struct {
		flags, fault, metric string
		want, margin         float64
	}{
		"pull reaches all nodes": {"-n 1000 --protocol rumor --param mode=pull", "", "coverage", 1, 0.01},
		"so does push-pull":      {"-n 1000 --protocol rumor --param mode=pushpull", "", "coverage", 1, 0.01},
		"chitchat's mean gap, by an independent implementation": {
			"--preset chitchat -n 5 --settle 10m --messages 0", "", "phi_mean_gap", 0.49, 0.025},
		"memberlist in a partition, as measured on the library": {
			lan + "--messages 0 --until 2m --runs 20", "partition 1..15", "false_positives", 182, 18},
		"a single event with aligned timers, likewise": {
			lan + "--param event_timers=aligned --settle 1s --runs 200", "", "t_50", 0.409, 0.033},
		"GossipSub keeps the first copy, which is the origin's": {
			"full -n 5 --preset ethereum --latency 10ms", "corrupt 2", "changed_held", 0, 0},
		"inv queues nothing for a link that is down": {
			"full -n 6 --protocol inv", "partition 1 from 0s to 400ms", "coverage", 1.0 / 6, 0},
	}) {
		r := reportOf(t, designOf(t, c.flags, c.fault))
		assert.InDelta(t, c.want, meansOf(r, c.metric)[0], c.margin, name)
	}
}

func TestAntiEntropyPullsFasterThanItPushes(t *testing.T) {
	times := meansOf(reportOf(t, designOf(t, "full -n 300 --protocol antientropy --param mode=pull,push")), "t_last")
	assert.Less(t, times[0], times[1])
}

func TestARestartedNodeKnowsWhichLinksAreDown(t *testing.T) {
	d := designOf(t, "line -n 2 --protocol inv --messages 2 --warmup 1 --rate 1",
		"crash 1 for 500ms", "crash 2 for 1001ms")
	assert.Equal(t, []float64{0.5}, meansOf(reportOf(t, d), "coverage"))
}

func TestAnInterruptEndsARunWithinFewEvents(t *testing.T) {
	cfg, err := designOf(t, "--compress --size 2KB --messages 600 --upload 1MB").Points[0].Setup.Config(1)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	published := 0
	cfg.Observer = trace.ObserverFunc(func(r trace.Record) {
		if r.Kind == trace.Published {
			published++
			cancel()
		}
	})
	_, err = sim.Run(ctx, cfg)
	assert.ErrorIs(t, err, context.Canceled)
	assert.Less(t, published, 100)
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
	assert.Subset(t, scenario.MetricNames(report.columns()), []string{"coverage", "changed_delivered"})
	assert.Contains(t, report.notedMetrics(), "changed_held")
	assert.Equal(t, "changed_delivered", report.plottedMetric(figureOf(t, report.design)).Name)
	require.NotNil(t, report.Points[0].Metrics["changed_held"], "the point without the fault has the metric")

	assert.False(t, reportOf(t, designOf(t, "", "drop 20%")).hasMetric("changed_held"))
	_, err := experiment.ParseDesign("--fault", "drop all")
	require.ErrorContains(t, err, "every node Byzantine")
}

func TestAnEventIsSentAFixedNumberOfTimes(t *testing.T) {
	t.Parallel()
	for nodes, times := range map[string]float64{"9": 4, "10": 8, "100": 12} {
		const flags = "--preset consul-lan --param sync=0 --until 3s --runs 1 --seed 1 -n "
		d, err := experiment.ParseDesign(strings.Fields(flags + nodes)...)
		require.NoError(t, err)
		metrics := reportOf(t, d).Points[0].Metrics
		assert.InDelta(t, times*metrics["coverage"].Mean, metrics["traffic"].Mean, 1e-9, nodes)
	}
}

func TestDrawnFaultsSpareOriginsAndWriters(t *testing.T) {
	for _, flags := range []string{"", "--from 7", "--from random", "--from random --messages 5",
		"--from all --messages 5"} {
		report := reportOf(t, designOf(t, "full --protocol dedup --runs 10 "+flags, "cut 50% -> all"))
		assert.Equal(t, 1.0, report.Points[0].Metrics["coverage"].Min, flags)
	}
	d, err := experiment.ParseDesign("full", "-n", "10", "--write", "set a b on 3", "--write", "set c d on 5",
		"--fault", "crash 80%")
	require.NoError(t, err)
	cfg, err := d.Points[0].Setup.Config(1)
	require.NoError(t, err)
	assert.Equal(t, []int{1, 2, 4, 6, 7, 8, 9, 10}, cfg.Faults[0].Nodes)
}
