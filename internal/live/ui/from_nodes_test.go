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
	traced := observe.Traced{Live: []observe.Node{
		{ID: 1, Arrivals: []observe.Arrival{{Path: origin}}},
		{ID: 2},
		{ID: 3, Arrivals: []observe.Arrival{{Path: path, At: 8 * time.Millisecond}}},
	}}

	const hasParts = true
	assert.Equal(t, []arrivedCopy{
		{path: origin, kind: recording.FirstCopy},
		{path: path, start: 4000, end: 8000, kind: recording.FirstCopy},
	}, copiesOf(traced, time.Second, hasParts))
}
