package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/model/trace"
	"gossip/topology"
)

func TestARunEndsWhenAProtocolHasGivenUp(t *testing.T) {
	for _, c := range []struct {
		name, kind, fault string
		end               trace.End
		want              figures
	}{
		{"a short partition", topology.Full, "partition 1..4 at 0s for 1s", trace.Covered,
			figures{"coverage": 1, "bimodal_missed": 0}},
		{"a long partition", topology.Full, "partition 1..4 at 0s for 20s", trace.Quiet,
			figures{"coverage": 0.1, "bimodal_missed": 0.9, "bimodal_flushes": 0.9}},
		{"a partition that stays", topology.Full, "partition 1..4", trace.Quiet,
			figures{"coverage": 0.1, "bimodal_missed": 0}},
		{"the news takes long", topology.Line, "partition 1..4 at 0s for 20s", trace.Quiet,
			figures{"coverage": 0.1, "bimodal_missed": 0.9}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := run(t, withFaults(t, over(t, "static", "bimodal", "window=3s"), c.kind, 40, 1, c.fault))
			requireFigures(t, c.want, r)
			assert.Equal(t, c.end, r.End)
			assert.Less(t, r.Time, 40.0)
		})
	}
}
