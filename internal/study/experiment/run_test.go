package experiment

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMissingRunsComeWithAnError(t *testing.T) {
	d, err := ParseDesign("-n", "8", "--runs", "3", "--seed", "1")
	require.NoError(t, err)
	d.Workers = 1

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	runs, err := d.MakeRuns(ctx, func(done, _ int, _ float64) {
		if done == 1 {
			cancel()
		}
	})
	require.ErrorIs(t, err, context.Canceled)
	require.NotNil(t, runs[0], "the finished run is kept")
	assert.Equal(t, []*Run{nil, nil}, runs[1:])

	_, err = d.MakeMoreRuns(ctx, []Run{*runs[0]}, nil)
	assert.ErrorIs(t, err, context.Canceled)
}
