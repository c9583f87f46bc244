package sim

import (
	"slices"
	"strings"
	"testing"
	"time"

	"gossip/internal/model/fault"
	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// uploading returns a run in which each node can send its message once a second, and packets take 10 ms.
func uploading(t *testing.T, kind string, n int) runspec.Config {
	cfg := runspec.Config{Graph: graph(t, kind, 2, 1), Protocol: newProtocol(t, "dedup"),
		Messages: []runspec.Message{{Origin: 1, Text: strings.Repeat("x", 1000)}}}
	r := run(t, cfg)
	size, _ := r.Value("payload_bytes")
	cfg.Graph = graph(t, kind, n, 1)
	cfg.Network = link.Settings{Latency: link.Constant(10 * ms), Uploads: &link.Uploads{Rest: int64(size)}}
	return cfg
}

func TestTheHubOfAStarNeedsLeavesTimesSizeOverUpload(t *testing.T) {
	for _, leaves := range []int{1, 8, 64} {
		want := float64(leaves) + 0.01
		requireFigures(t, figures{"t_last": want, "t_avg": want, "coverage": 1},
			run(t, uploading(t, topology.Star, leaves+1)))
	}
}

func TestUploadByHand(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*runspec.Config)
		want   figures
	}{
		"a class without a limit": {
			func(c *runspec.Config) { c.Network.Uploads.Rates = []int64{0} }, figures{"t_last": 0.01},
		},
		"the upload is below the bandwidth": {
			func(c *runspec.Config) { c.Network.Bandwidth = c.Network.Uploads.Rest }, figures{"t_last": 4.01}},
		"the bandwidth is below the upload": {func(c *runspec.Config) {
			c.Network.Bandwidth = c.Network.Uploads.Rest
			c.Network.Uploads.Rest *= 100
		}, figures{"t_last": 1.01}},
		"a duplicate takes no upload": {
			func(c *runspec.Config) { c.Network.Duplicate = 1 }, figures{"t_last": 4.01, "rmr": 1}},
		"a lost packet takes its share": {func(c *runspec.Config) {
			c.Faults = fault.Timeline{{Kind: fault.Cut, Nodes: []int{1}, Others: []int{2, 3}}}
		}, figures{"t_last": 4.01, "lost": 2}},
		"links that break give their share to the others": {func(c *runspec.Config) {
			c.Faults = fault.Timeline{{At: 2 * time.Second, Kind: fault.Down, Nodes: []int{2, 3}}}
		}, figures{"t_last": 3.01, "lost": 2, "coverage": 1}},
		"a paused node uploads nothing": {func(c *runspec.Config) { c.Faults = pause(time.Second, 11*time.Second, 1) },
			figures{"t_last": 14.01}},
		"a link breaks during a pause": {func(c *runspec.Config) {
			c.Faults = slices.Insert(pause(2*time.Second, 12*time.Second, 1), 1,
				fault.Change{At: 5 * time.Second, Kind: fault.Down, Number: 7, Nodes: []int{2, 3}})
		}, figures{"t_last": 13.01}},
		"a pause without an end": {func(c *runspec.Config) { c.Faults = pause(time.Second, time.Hour, 1)[:1] },
			figures{"lost": 4}},
		"a crash loses what waits": {func(c *runspec.Config) {
			c.Faults = fault.Timeline{{At: 3 * time.Second, Kind: fault.Down, Nodes: []int{1}}}
		}, figures{"coverage": 0, "lost": 4}},
	} {
		t.Run(name, func(t *testing.T) {
			cfg := uploading(t, topology.Star, 5)
			tc.change(&cfg)
			requireFigures(t, tc.want, run(t, cfg))
		})
	}
}

// Probes do not wait for a large message, and the run waits for an upload that takes minutes.
func TestASlowUploadWithAMembership(t *testing.T) {
	cfg := withFaults(t, over(t, "swim", "dedup", ""), topology.Full, 4, 1)
	cfg.Messages[0].Text, cfg.Network.Uploads = strings.Repeat("x", 200_000), &link.Uploads{Rest: 4000}
	r := run(t, cfg)
	requireFigures(t, figures{"coverage": 1, "false_suspicions": 0}, r)
	last, _ := r.Value("t_last")
	assert.InDelta(t, 3*200_000/4000, last, 10)
}

func TestProcessingDelayAtEachHop(t *testing.T) {
	cfg := runspec.Config{Graph: graph(t, topology.Line, 5, 1), Protocol: newProtocol(t, "dedup"),
		Messages: []runspec.Message{{Origin: 1}},
		Network:  link.Settings{Latency: link.Constant(10 * ms), Processing: link.Constant(3 * ms)}}
	requireFigures(t, figures{"t_last": 0.052}, run(t, cfg))
	cfg.Faults = fault.Timeline{{Kind: fault.Slow, Nodes: []int{5}, Factor: 2}}
	requireFigures(t, figures{"t_last": 0.062}, run(t, cfg))
	cfg.Faults = fault.Timeline{{At: 11 * ms, Kind: fault.Down, Nodes: []int{1}}}
	requireFigures(t, figures{"t_last": 0.052, "coverage": 1}, run(t, cfg)) // node 2 has the message already
	cfg.Faults = fault.Timeline{{At: 11 * ms, Kind: fault.Down, Nodes: []int{2}}}
	requireFigures(t, figures{"coverage": 0.25, "lost": 1}, run(t, cfg))
	cfg.Faults = pause(11*ms, 100*ms, 2)
	requireFigures(t, figures{"t_last": 0.139}, run(t, cfg))
}

func TestLatenciesFromATable(t *testing.T) {
	table := &link.Table{Regions: &link.RegionTimes{RowOf: []int32{0, 0, 1, 1},
		Times: [][]time.Duration{{-1, 100 * ms}, {200 * ms, 3 * ms}}}}
	for origin, want := range map[int]float64{1: 0.010 + 0.101 + 0.004, 4: 0.004 + 0.201 + 0.010} {
		cfg := runspec.Config{Graph: graph(t, topology.Line, 4, 1), Protocol: newProtocol(t, "dedup"),
			Messages: []runspec.Message{{Origin: origin}},
			Network:  link.Settings{Latency: link.Constant(10 * ms), Table: table, Jitter: link.Constant(ms)}}
		requireFigures(t, figures{"t_last": want}, run(t, cfg))
		cfg.Rounds.Synchronous, cfg.Network = true, link.Settings{Table: table}
		require.ErrorContains(t, cfg.Validate(), "do not apply to the synchronous model")
	}
}
