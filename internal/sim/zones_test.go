package sim

import (
	"testing"
	"time"

	"gossip/internal/model/link"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/topology"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestZonesOnALine(t *testing.T) {
	graph, err := topology.Generate(topology.Spec{Kind: topology.Line, N: 4})
	require.NoError(t, err)
	dedup, err := catalog.NewProtocol("dedup", nil)
	require.NoError(t, err)
	cfg := runspec.Config{Graph: graph, Protocol: dedup, Zones: []int{0, 0, 1, 1},
		Network:  link.Settings{Latency: link.Constant(time.Second), Between: link.Constant(time.Minute)},
		Messages: []runspec.Message{{Origin: 1}, {Origin: 1, At: 5 * time.Minute}}, Warmup: 1}
	w := NewWorker()
	value := func(metric string) float64 {
		r, err := w.Run(t.Context(), cfg)
		require.NoError(t, err)
		v, _ := r.Value(metric)
		return v
	}
	assert.Equal(t, 62.0, value("t_last"))
	assert.Equal(t, 1.0, value("between_messages"), "without the warmup")
	assert.Equal(t, value("payload_bytes")/3, value("between_bytes"), "the second of three growing packets")

	cfg.Network.Between = link.Latency{}
	assert.Equal(t, 3.0, value("t_last"))

	cfg.Network.Between = link.Exponential(time.Second)
	value("t_last")
	assert.True(t, w.sim.links.keepOrder, "packets between zones must not overtake each other")

	cfg.Zones = nil
	assert.ErrorContains(t, cfg.Validate(), "zones")
}
