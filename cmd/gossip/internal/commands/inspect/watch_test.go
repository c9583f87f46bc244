package inspect

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/core/wire"
	"gossip/internal/live/observe"
	"gossip/internal/test/testenv"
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
	s := clitest.NewStreams(nil)
	c := running.New(s.Streams)
	watchOptions{}.noteStart(c, 1, []int{2})
	assert.Equal(t, "watching 1 node of network \"default\" until Ctrl-C\nnote: no response from node 2\n",
		s.Stderr.String())
}

// A node counts as watched only when it has confirmed the subscription, or the first events could be missed. A node
// that refuses the subscription shows the difference without a race.
func TestAWatchBeginsWhenTheNodesHaveConfirmedIt(t *testing.T) {
	t.Parallel()
	_, network := clitest.StartSilent(t)
	ctx, cancel := context.WithCancel(testenv.Patience(t))
	defer cancel()
	query := wire.WatchRequest{Deliveries: true}

	var refusal error
	for refusal == nil {
		refusal = clitest.DialNode(t, network, 2).StartWatch(ctx, query)
	}
	require.ErrorContains(t, refusal, "watchers")

	var watched int
	var unwatched []int
	err := observe.Watch(ctx, network, observe.WatchOptions{
		Query: query,
		Tell:  func([]observe.Event) error { return nil },
		Begun: func(nodes int, unreachable []int) {
			watched = nodes
			unwatched = unreachable
			cancel()
		},
	})

	require.NoError(t, err)
	assert.Equal(t, 1, watched)
	assert.Equal(t, []int{2}, unwatched)
}
