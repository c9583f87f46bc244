package experiment

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/sim"
)

func TestKnownValues(t *testing.T) {
	const lan = "--preset consul-lan -n 30 --latency 1ms "
	for name, c := range map[string]struct {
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
	} {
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
	cfg.Observer = sim.ObserverFunc(func(r sim.Record) {
		if r.Kind == sim.Published {
			published++
			cancel()
		}
	})
	_, err = sim.Run(ctx, cfg)
	assert.ErrorIs(t, err, context.Canceled)
	assert.Less(t, published, 100)
}
