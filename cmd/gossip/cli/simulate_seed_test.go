package cli

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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
	s := newTestStreams(nil)
	c := newCLI(s.streams)
	c.output = outputText

	require.ErrorIs(t, opts.runSweep(ctx, c, d), context.Canceled)
	assert.Equal(t, "seed: 7 (repeat with --seed 7)\n", s.stderr.String())
}
