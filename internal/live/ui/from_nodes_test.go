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
