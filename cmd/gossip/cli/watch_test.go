package cli

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/core/wire"
)

func TestWhatIsAskedFor(t *testing.T) {
	t.Parallel()
	assert.Equal(t,
		wire.WatchRequest{Deliveries: true, Links: true, Members: true, State: true, Estimates: true, Tags: true},
		watchOptions{}.query())
	assert.Equal(t, wire.WatchRequest{Deliveries: true},
		watchOptions{WatchRequest: wire.WatchRequest{Deliveries: true}}.query())
	assert.Equal(t, wire.WatchRequest{Links: true},
		watchOptions{WatchRequest: wire.WatchRequest{Links: true}}.query())
	assert.Equal(t, wire.WatchRequest{Deliveries: true, Links: true},
		watchOptions{WatchRequest: wire.WatchRequest{Deliveries: true, Links: true}}.query())
}

func TestAWatchSaysWhomItWatches(t *testing.T) {
	t.Parallel()
	s := newTestStreams(nil)
	c := newCLI(s.streams)
	watchOptions{}.noteStart(c, 1, []int{2})
	assert.Equal(t, "watching 1 node of network \"default\" until Ctrl-C\nnote: no response from node 2\n",
		s.stderr.String())
}
