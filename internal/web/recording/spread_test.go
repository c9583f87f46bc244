package recording

import (
	"net/url"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/experiment"
	"gossip/internal/web/form"
)

// designOf returns the single run that the page makes for a query string.
func designOf(t testing.TB, query string) *experiment.Design {
	t.Helper()
	settings, err := url.ParseQuery(query)
	require.NoError(t, err)
	design, err := experiment.ParseDesign(append(form.Words(settings), "--runs=1")...)
	require.NoError(t, err)
	return design
}

// Node 2 is paused until after the end of the run, so the packet to it never arrives.
func TestAPacketInFlightAtTheEndNeverLands(t *testing.T) {
	r, err := Simulate(t.Context(), designOf(t,
		"topology=line&num-nodes=2&protocol=dedup&latency=10ms&fault=pause 2 at 0s for 1s&until=100ms"))
	require.NoError(t, err)
	assert.Greater(t, r.Packets.End[slices.Index(r.Packets.Kind, Duplicate)], r.End)
}
