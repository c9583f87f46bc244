package study

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
)

func TestADrawnSeedIsNamedIfThereAreNoResults(t *testing.T) {
	t.Parallel()
	opts := simulateOptionsOf(t, "line", "-n", "3")
	opts.Seed.Value = 7 // as if it had been drawn
	d, err := opts.design()
	require.NoError(t, err)
	require.NoError(t, d.Fit(1<<30))

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	s := clitest.NewStreams(nil)
	c := running.New(s.Streams)
	c.Output = running.OutputText

	require.ErrorIs(t, opts.runSweep(ctx, c, d), context.Canceled)
	assert.Equal(t, "seed: 7 (repeat with --seed 7)\n", s.Stderr.String())
}
