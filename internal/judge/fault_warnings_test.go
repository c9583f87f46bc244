package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"gossip/internal/fault"
)

func TestFaultsThatNeedLatency(t *testing.T) {
	t.Parallel()
	tr := &trial{behaviors: with(syncs()), nodes: 2, faults: []string{"slow 1 by 3 from 1s", "reset 2 at 1s"}}
	assert.Empty(t, tr.result(t).Warnings)
	tr.change = func(c *Config) { c.Network.Latency = fault.Constant(0) }
	assert.Equal(t, []string{
		`fault "slow 1 by 3 from 1s" had no effect, because messages take no time; add --latency`,
		`fault "reset 2 at 1s" had no effect, because messages take no time; add --latency`,
	}, tr.result(t).Warnings)
}
