package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/fault"
	"gossip/topology"
)

func TestLatencyDependsOnZonesAlone(t *testing.T) {
	t.Parallel()
	within, between := Latency(fault.Constant(time.Millisecond)), LatencyBetween(fault.Constant(time.Second))
	slow := Fault{Change: fault.Change{Kind: fault.Slow, Nodes: []int{4}, Factor: 2}}
	for _, faults := range [][]Fault{{within, between, slow}, {slow, between, within}} {
		s := State{Topology: Topology{Kind: topology.Zones}, Faults: faults, Nodes: []NodeState{
			{ID: 1}, {ID: 2}, {ID: 3, Group: 1}, {ID: 4, Group: 1}, {ID: 5, Group: NoGroup}}}
		for to, want := range map[int]string{2: "1ms", 3: "1s", 4: "2s", 5: "1s"} {
			assert.Equal(t, want, s.conditions(1, to).Latency, "to node %d", to)
		}
		s.Topology.Kind = topology.Turan
		assert.Equal(t, "1ms", s.conditions(1, 3).Latency, "partitions are no zones")
	}
}
