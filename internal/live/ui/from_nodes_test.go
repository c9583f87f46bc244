package ui

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/gossip"
	"gossip/internal/live/observe"
	"gossip/internal/web/recording"
)

// Node 2 has forwarded the last part of node 3, but has never got enough parts itself.
func TestANodeOnThePathOfAPartNeedNotHaveTheMessage(t *testing.T) {
	origin, path := gossip.NewPath([]gossip.NodeID{1}), gossip.NewPath([]gossip.NodeID{1, 2, 3})
	traced := observe.Traced{HasParts: true, Summary: observe.Summary{Origin: 1}, Live: []observe.Node{
		{ID: 1, Arrivals: []observe.Arrival{{Path: origin}}},
		{ID: 2},
		{ID: 3, Arrivals: []observe.Arrival{{Path: path, At: 8 * time.Millisecond}}},
	}}

	assert.Equal(t, []arrivedCopy{
		{path: origin, kind: recording.FirstCopy},
		{path: path, start: 4000, end: 8000, kind: recording.FirstCopy},
	}, copiesOf(traced, time.Second))

	r := recording.Recording{IDs: []int{1, 2, 3}}
	addTraced(&r, []observe.Traced{traced}, 0, time.Second)
	assert.Equal(t, []int{0, 2}, r.Deliveries.Node)
	assert.Equal(t, []int{0, 1, 2}, r.Deliveries.Routes[1].Path)
	assert.True(t, r.IsReal, "or the page counts the few known parts as all packets")
	assert.Contains(t, r.Note, "only the part that completes a message")
}

// Node 2 was restarted after it had relayed the message to node 3, and has got the message again from that node.
func TestAPathThroughARestartedNodeStaysWhole(t *testing.T) {
	arrival := func(ms time.Duration, path ...gossip.NodeID) []observe.Arrival {
		return []observe.Arrival{{Path: gossip.NewPath(path), At: ms * time.Millisecond}}
	}
	traced := observe.Traced{Summary: observe.Summary{Origin: 1}, Live: []observe.Node{
		{ID: 1, Arrivals: arrival(0, 1)},
		{ID: 2, Arrivals: arrival(900, 1, 2, 3, 2)},
		{ID: 3, Arrivals: arrival(2, 1, 2, 3)},
		{ID: 4, Arrivals: arrival(3, 1, 2, 3, 4)},
	}}

	r := recording.Recording{IDs: []int{1, 2, 3, 4}}
	addTraced(&r, []observe.Traced{traced}, 0, 0)
	assert.Equal(t, []int{0, 2, 3, 1}, r.Deliveries.Node)
	assert.Equal(t, map[int]recording.Route{1: {Path: []int{0, 1, 2}}}, r.Deliveries.Routes,
		"the other paths continue that of their sender")
}
