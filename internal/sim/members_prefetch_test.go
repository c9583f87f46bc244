package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gossip/internal/plugin/catalog"
)

func TestPrefetchingForMembershipsChangesNothing(t *testing.T) {
	for _, m := range catalog.Memberships()[1:] {
		cfg := withFaults(t, over(t, m.Name, "", ""), "random", 12, 1, "crash 3 at 1s for 1s")
		cfg.Settle, cfg.Until = new(time.Duration), 3*time.Second
		want, _ := traced(t, NewWorker(), cfg)

		var got contents
		s, prefetched := new(simulation), 0
		cfg.Observer = &got
		require.NoError(t, s.prepare(t.Context(), cfg))
		s.queue.lookahead = memberLookahead // as in a large network
		s.queue.prefetch = func(events []event) {
			prefetched += len(events)
			s.prefetcher.memberships(events)
		}
		require.NoError(t, s.start(t.Context()))
		_, err := s.runQueue(t.Context())
		require.NoError(t, err)
		require.Equal(t, want, got.sum, m.Name)
		require.Greater(t, prefetched, int(s.tally.events/2), m.Name)
	}
}
