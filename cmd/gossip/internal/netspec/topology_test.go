package netspec

import (
	"strconv"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gossip/internal/cluster/layout"
	"gossip/internal/model/settings"
	"gossip/topology"
)

// parseTopology reads a command line as the commands do.
func parseTopology(t *testing.T, n int, line ...string) (topology.Spec, *TopologyArgs, error) {
	t.Helper()
	var args TopologyArgs
	cmd := &cobra.Command{}
	args.AddTo(cmd, settings.DescribeTopology)
	fs := cmd.Flags()
	require.NoError(t, fs.Parse(append(line, "-n", strconv.Itoa(n))))
	spec, err := args.GraphSpec(fs.Args())
	return spec, &args, err
}

func TestTopologyArgs(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name   string
		line   []string
		kind   string
		values map[string]float64
	}{
		{"nothing", nil, "random", map[string]float64{"degree": 3}},
		{"kind", []string{"circular"}, "circular", map[string]float64{}},
		{"parameter", []string{"random", "5"}, "random", map[string]float64{"degree": 5}},
		{"flag", []string{"smallworld", "--rewire-probability", "0.5"}, "smallworld",
			map[string]float64{"k": 4, "rewire_probability": 0.5}},
		{"flag in percent", []string{"smallworld", "--rewire-probability", "5%"}, "smallworld",
			map[string]float64{"k": 4, "rewire_probability": 0.05}},
		{"flag first", []string{"--edge-probability=1", "erdos"}, "erdos",
			map[string]float64{"edge_probability": 1}},
		{"both", []string{"smallworld", "6", "--rewire-probability", "0"}, "smallworld",
			map[string]float64{"k": 6, "rewire_probability": 0}},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			spec, _, err := parseTopology(t, 16, tt.line...)
			require.NoError(t, err)
			assert.Equal(t, tt.kind, spec.Kind)
			assert.Equal(t, tt.values, spec.Values)
			assert.Equal(t, 16, spec.N)
		})
	}
}

// TestEveryKindCanBeNamed checks that each kind of topology is offered, and that each of its numbers can be
// given with its default.
func TestEveryKindCanBeNamed(t *testing.T) {
	t.Parallel()
	for _, kind := range topology.Kinds() {
		t.Run(kind.Name, func(t *testing.T) {
			assert.Contains(t, TopologyNames(), topology.UsualName(kind.Name))
			line := []string{kind.Name}
			if kind.Name == topology.File {
				line = append(line, "graph.txt")
			}
			spec, args, err := parseTopology(t, 64, line...)
			require.NoError(t, err)
			assert.Equal(t, kind.Random, args.seedIsRandom, "a seed is drawn if it matters")
			assert.Equal(t, kind.Name == topology.File, spec.Path == "graph.txt")
			assert.Equal(t, kind.Name, layout.TopologyOf(spec).Kind)
		})
	}
}

func TestSeeds(t *testing.T) {
	t.Parallel()
	spec, args, err := parseTopology(t, 16, "random", "--seed", "7")
	require.NoError(t, err)
	assert.False(t, args.seedIsRandom)
	assert.Equal(t, uint64(7), spec.Seed)

	spec, args, err = parseTopology(t, 16, "random")
	require.NoError(t, err)
	assert.True(t, args.seedIsRandom)
	assert.Less(t, spec.Seed, uint64(RandomSeedLimit))
}
