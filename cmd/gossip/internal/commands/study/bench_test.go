package study

import (
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/cmd/gossip/internal/clitest"
	"gossip/cmd/gossip/internal/running"
	"gossip/internal/cluster/record"
	"gossip/internal/live/load"
	"gossip/internal/model/settings"
)

func TestBenchFlags(t *testing.T) {
	t.Parallel()
	var plan load.Plan
	flags := pflag.NewFlagSet("bench", pflag.ContinueOnError)
	given := settings.Bind(flags, settings.Bench)
	for _, text := range []string{"0.01", "1", "2.5", "1e6"} {
		assert.NoError(t, flags.Set("rate", text), text)
	}
	for _, text := range []string{"", "0", "-1", "x", "NaN", "Inf", "1000001"} {
		assert.ErrorContains(t, flags.Set("rate", text), "it must be a number from 0.01 to 1000000", text)
	}
	require.NoError(t, flags.Set("size", "1MiB"))
	require.NoError(t, setLoad(new(running.Command), &plan, given, record.Network{}))
	assert.Equal(t, 1<<20, plan.Size)
	for _, text := range []string{"", "0", "1048577", "2MiB", "x"} {
		assert.ErrorContains(t, flags.Set("size", text),
			"it must be a size like 1MiB or 100000 from 1 to 1048576", text)
	}
}

func TestBenchOrigin(t *testing.T) {
	t.Parallel()
	c := clitest.WithoutNetworks(t)
	for arg, want := range map[string]int{"Gossip-Node-7": 7, "all": 0} {
		id, err := parseOrigin(c, arg)
		require.NoError(t, err)
		assert.Equal(t, want, id)
	}
	_, err := parseOrigin(c, "0")
	assert.Error(t, err)
}
