package netspec

import (
	"math/rand/v2"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/netprint"
	"gossip/cmd/gossip/internal/running"
	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// RandomSeedLimit keeps the seeds that we choose short enough to type again.
const RandomSeedLimit = 1_000_000

// TopologyArgs are the arguments TOPOLOGY [PARAM] of a command, and its settings.
type TopologyArgs struct {
	*scenario.Scenario
	seedIsRandom bool // the seed was not given, and the network depends on it
}

// AddTo declares the arguments and flags on a command.
func (t *TopologyArgs) AddTo(cmd *cobra.Command, command settings.Command) {
	syntax.MarkTakesTopology(cmd)
	t.Scenario = scenario.New(cmd.Flags(), command)
}

// GraphSpec returns the specification of the graph that the arguments describe; see scenario.Scenario.Spec.
func (t *TopologyArgs) GraphSpec(args []string) (topology.Spec, error) {
	t.Topology = args
	spec, err := t.Spec()
	const drawsCities = false
	spec.Seed = t.chooseSeed(spec.Kind, drawsCities)
	return spec, err
}

// chooseSeed returns the seed of the network. It draws a seed if the user gave none and the network is random: either
// the kind of topology is random, or drawsCities is true. drawsCities means that --latency world puts the nodes into
// random cities.
func (t *TopologyArgs) chooseSeed(kindName string, drawsCities bool) uint64 {
	kind, _ := topology.Lookup(kindName)
	needsSeed := kind.Random || drawsCities
	if needsSeed && !t.Seed.Given {
		t.Seed.Value = rand.Uint64N(RandomSeedLimit)
		t.seedIsRandom = true
	}
	return t.Seed.Value
}

// HasSeed reports whether the user has given a seed, or chooseSeed has drawn one.
func (t *TopologyArgs) HasSeed() bool { return t.Seed.Given || t.seedIsRandom }

// NoteSeed prints the seed if we chose it.
func (t *TopologyArgs) NoteSeed(c *running.Command) {
	if t.seedIsRandom && !c.Quiet {
		netprint.NoteRandomSeed(c, t.Seed.Value)
	}
}

// TopologyNames returns the usual name of each kind of topology.
func TopologyNames() []string {
	var names []string
	for _, kind := range topology.Kinds() {
		names = append(names, topology.UsualName(kind.Name))
	}
	return names
}

// WantsTopology is like syntax.Wants, for the arguments TOPOLOGY [PARAM]. topologyName describes TOPOLOGY in
// errors. A topology in two words, such as "power law", counts as one argument.
func WantsTopology(topologyName string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		return syntax.Wants(topologyName, "[the parameter of the topology]")(cmd, scenario.NormalizeTopology(args))
	}
}
