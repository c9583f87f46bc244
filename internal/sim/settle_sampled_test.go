package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/link"
	"gossip/internal/test/testenv"
)

// A bandwidth that delays no packet turns the sampling off, and so gives the run to compare with.
func TestLongASampledWarmUpKeepsTheFiguresOfPhi(t *testing.T) {
	testenv.Long(t)
	t.Parallel()
	cfg := withFaults(t, over(t, "phi", "", ""), "full", 200, 1, "crash 150 at 1s")
	cfg.Messages = nil
	cfg.Until = 40 * time.Second
	sampled, err := NewWorker().Run(t.Context(), cfg)
	require.NoError(t, err)

	cfg.Network.Bandwidth = 1 << 50
	whole, err := NewWorker().Run(t.Context(), cfg)
	require.NoError(t, err)

	tolerances := map[string]float64{
		"phi_mean_gap": 0.005, "member_bandwidth": 0.01, "member_idle_bandwidth": 0.01, "detect_mean": 0.1,
	}
	for metric, tolerance := range tolerances {
		want, _ := whole.Value(metric)
		got, _ := sampled.Value(metric)
		assert.InEpsilon(t, want, got, tolerance, metric)
	}
	wholeGap, _ := whole.Value("phi_mean_gap")
	sampledGap, _ := sampled.Value("phi_mean_gap")
	assert.NotEqual(t, wholeGap, sampledGap, "only one of the warm-ups is sampled")

	falsePositives, _ := sampled.Value("false_positives")
	assert.Zero(t, falsePositives)
}

func TestAWarmUpIsSampledOnlyIfMembersAreAlike(t *testing.T) {
	phi := over(t, "phi", "", "")
	const usual = 100 * time.Second
	assert.True(t, SamplesWarmUp(phi, 200, link.Settings{Loss: 0.1}, usual))

	assert.False(t, SamplesWarmUp(phi, 199, link.Settings{}, usual))
	assert.False(t, SamplesWarmUp(phi, 200, link.Settings{}, 40*time.Second))
	assert.False(t, SamplesWarmUp(over(t, "swim", "", ""), 200, link.Settings{}, usual))

	for _, network := range []link.Settings{
		{Between: link.Constant(100 * ms)}, {Table: new(link.Table)}, {Uploads: new(link.Uploads)},
		{Latency: link.Constant(2 * time.Second)}, {Loss: 0.5},
	} {
		assert.False(t, SamplesWarmUp(phi, 200, network, usual))
	}
}
