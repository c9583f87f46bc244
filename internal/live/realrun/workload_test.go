package realrun

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/model/runspec"
	"gossip/internal/model/trace"
	"gossip/internal/plugin/catalog"
	"gossip/internal/sim"
	"gossip/internal/test/testenv"
	"gossip/topology"
)

func TestARunWithoutMessagesEndsAsInTheSimulator(t *testing.T) {
	spec := topology.Spec{Kind: "line", N: 2}
	graph, err := topology.Generate(spec)
	require.NoError(t, err)

	for name, want := range map[string]trace.End{
		"flood":       trace.Quiet,
		"rumor":       trace.Quiet, // it has cycles, but only while it has a message
		"antientropy": trace.Expired,
	} {
		ctx := testenv.Patience(t)
		protocol, err := catalog.NewProtocol(name, nil)
		require.NoError(t, err)
		cfg := runspec.Config{Graph: graph, Protocol: protocol, Until: 500 * time.Millisecond}

		simulated, err := sim.Run(ctx, cfg)
		require.NoError(t, err)
		assert.Equal(t, want, simulated.End, name)

		p := &processes{Config: cfg, spec: spec, timeout: time.Minute}
		p.options.Program = testenv.Program(t)
		real, err := p.run(ctx)
		require.NoError(t, err)
		assert.Equal(t, want, real.End, name)
	}
}
