package sim

import (
	"slices"
	"testing"
	"time"

	"gossip/internal/core/gossip"
	"gossip/internal/model/runspec"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNewcomersAndEvictionsChangeTheRing(t *testing.T) {
	cfg := withFaults(t, over(t, "phi", "", ""), "line", 4, 1, "crash 3", "join 4 at 1h")
	cfg.Settle, cfg.Until = new(time.Duration), 10*time.Second
	owners := func() []gossip.NodeID {
		w := NewWorker()
		_, err := w.Run(t.Context(), cfg)
		require.NoError(t, err)
		return slices.Collect(w.Node(2).TokenOwners())
	}
	assert.Equal(t, []gossip.NodeID{1, 2, 3}, owners())
	cfg.Evictions = []runspec.Eviction{{At: time.Second, Node: 1, Member: 3}}
	assert.Equal(t, []gossip.NodeID{1, 2}, owners())

	cfg.Evictions[0].Member = 5
	assert.ErrorContains(t, cfg.Validate(), "node IDs from 1 to 4")
	cfg.Protocol = over(t, "swim", "", "")
	assert.ErrorContains(t, cfg.Validate(), "a membership with tokens")
}
