package realrun

import (
	"maps"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/core/wire"
	"gossip/internal/model/fault"
	"gossip/internal/model/measure"
	"gossip/internal/model/runspec"
	"gossip/internal/plugin/catalog"
	"gossip/topology"
)

func TestAMissedSampleLeavesAGap(t *testing.T) {
	q := requestOf(measure.PerTime, "estimate messages")
	s := new(sampler)
	s.Curves = []measure.SampledCurve{{Metric: q.Metrics[0]}, {Metric: q.Metrics[1]}}
	for i, value := range []float64{0, 10, math.NaN(), 30, 50} {
		var r measure.Result
		r.Set("estimate", value)
		r.Set("messages", value)
		s.record(time.Duration(i)*500*time.Millisecond, &r)
	}

	estimate, rate := s.Curves[0].Curve, s.Curves[1].Curve
	assert.InDelta(t, 10, estimate.At(0.5), 0)
	assert.True(t, math.IsNaN(estimate.At(1)))
	assert.InDelta(t, 30, estimate.At(1.5), 0)

	assert.InDelta(t, 20, rate.Mean(0, 0.5), 0)
	assert.True(t, math.IsNaN(rate.Mean(0.5, 1)))
	assert.True(t, math.IsNaN(rate.Mean(1, 1.5)))
	assert.InDelta(t, 40, rate.Mean(1.5, 2), 0)
}

func TestOutagesFollowThePlan(t *testing.T) {
	line := fault.Timeline{
		{At: 1, Kind: fault.Pause, Number: 0, Nodes: []int{1, 2, 3}},
		{At: 1, Kind: fault.Pause, Number: 1, Nodes: []int{2, 3}},
		{At: 2, Kind: fault.Resume, Number: 0, Nodes: []int{1, 2, 3}},
		{At: 3, Kind: fault.Down, Number: 2, Nodes: []int{3}},
		{At: 4, Kind: fault.Up, Number: 2, Nodes: []int{3}},
	}
	for at, want := range [][2][]int{{nil, nil}, {nil, {1, 2, 3}}, {nil, {2, 3}}, {{3}, {2}}, {nil, {2}}} {
		down, paused := outagesAfter(changesUntil(line, time.Duration(at)))
		assert.Equal(t, want, [2][]int{slices.Sorted(maps.Keys(down)), slices.Sorted(maps.Keys(paused))}, at)
	}
}

// Node 3 has crashed. Node 1 knows that, and node 2 does not.
func TestViewAccuracyOfReports(t *testing.T) {
	graph, err := topology.Generate(topology.Spec{Kind: "full", N: 3})
	require.NoError(t, err)
	reportOf := func(id int, stateOf3 string, peers ...int) (n nodeReport) {
		n.Node = id
		n.members = []wire.Member{{ID: 1, State: "alive"}, {ID: 2, State: "alive"}, {ID: 3, State: stateOf3}}
		for _, peer := range peers {
			n.Peers = append(n.Peers, wire.PeerStatus{Peer: wire.Peer{ID: peer}})
		}
		return n
	}
	reports := []nodeReport{reportOf(1, "dead", 2), reportOf(2, "suspect", 3)}

	for membership, want := range map[string]measure.Column{"swim": column(1, 0.5), "sampling": column(1, 0)} {
		protocol, err := catalog.NewProtocolOver(membership, "rumor", nil)
		require.NoError(t, err)
		q := requestOf(measure.PerNode, "view_accuracy")
		p := &processes{Config: runspec.Config{Graph: graph, Protocol: protocol, Request: q}}

		var r measure.Result
		p.setViewAccuracy(&r, reports, map[int]bool{3: true})
		assert.Equal(t, want, r.Rows["view_accuracy"], membership)
	}
}

// A sample must not read the record of the network, which the faults change at the same time. So the run has none here.
func TestTheGraphOfASampleComesFromTheReports(t *testing.T) {
	graph, err := topology.Generate(topology.Spec{Kind: "full", N: 4})
	require.NoError(t, err)
	reports := make([]nodeReport, 2) // node 3 is paused, and node 4 is down
	for i, peers := range [][]int{{2, 3, 4}, {1}} {
		reports[i].Node = i + 1
		for _, peer := range peers {
			reports[i].Peers = append(reports[i].Peers, wire.PeerStatus{Peer: wire.Peer{ID: peer}})
		}
	}

	for membership, want := range map[string]measure.Column{"static": column(2, 2, 2), "hyparview": column(2, 1, 0)} {
		protocol, err := catalog.NewProtocolOver(membership, "rumor", nil)
		require.NoError(t, err)
		p := &processes{
			Config: runspec.Config{Graph: graph, Protocol: protocol, Request: requestOf(measure.PerNode, "degree")},
		}

		var r measure.Result
		require.NoError(t, p.peerGraph(reports, map[int]bool{4: true}, nil).SetMetrics(t.Context(), &r, p.Config))
		assert.Equal(t, want, r.Rows["degree"], membership)
	}
}
