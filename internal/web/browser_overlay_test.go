package web

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
)

// testPackets watches what protocols send over their links.
func testPackets(t *testing.T, ctx context.Context) {
	t.Run("a crowd of packets", func(t *testing.T) { showACrowd(newTab(t, ctx, Options{Token: "secret"})) })
}

// showACrowd has 159,600 packets, of which more than 100,000 are on their way at once.
func showACrowd(p tab) {
	p.open("topology=full&num-nodes=400&protocol=flood&seed=3")
	most := value[int](p, "Math.max(...gossip.sides[0].recording.deliveries.at.map((t) => "+
		"gossip.sides[0].recording.inFlight(t).length))")
	assert.Less(p, most, 5000, "more would take too long to draw")
}
