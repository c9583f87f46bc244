package form

import (
	"net/url"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/study/scenario"
)

func TestURLWithoutLatencyKeepsTheUsualOne(t *testing.T) {
	settings := url.Values{"preset": {"ethereum"}, "num-nodes": {"100"}}
	design, err := Design(settings)
	require.NoError(t, err)
	assert.Equal(t, "5ms..20ms", design.Points[0].Values["latency"].Text)
	assert.Contains(t, Commands(settings)[0], "--latency 5ms..20ms")

	sweep, err := scenario.Parse("--preset", "ethereum")
	require.NoError(t, err)
	assert.Equal(t, "world", sweep.PageSettings().Get("latency"))
}
