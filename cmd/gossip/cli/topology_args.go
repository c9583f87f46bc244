package cli

import (
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// randomSeedLimit keeps the seeds that we choose short enough to type again.
const randomSeedLimit = 1_000_000

// topologyArgs are the arguments TOPOLOGY [PARAM] of a command, and its settings.
type topologyArgs struct {
	*scenario.Scenario
	seedIsRandom bool // the seed was not given, and the network depends on it
}

// addTo declares the arguments and flags on a command.
func (t *topologyArgs) addTo(cmd *cobra.Command, command settings.Command) {
	markTakesTopology(cmd)
	t.Scenario = scenario.New(cmd.Flags(), command)
}

// spec returns the specification of the graph that the arguments describe; see scenario.Scenario.Spec.
func (t *topologyArgs) spec(args []string) (topology.Spec, error) {
	t.Topology = args
	spec, err := t.Spec()
	const drawsCities = false
	spec.Seed = t.chooseSeed(spec.Kind, drawsCities)
	return spec, err
}

// chooseSeed returns the seed of the network. It draws a seed if the user gave none and the network is random: either
// the kind of topology is random, or drawsCities is true. drawsCities means that --latency world puts the nodes into
// random cities.
func (t *topologyArgs) chooseSeed(kindName string, drawsCities bool) uint64 {
	kind, _ := topology.Lookup(kindName)
	needsSeed := kind.Random || drawsCities
	if needsSeed && !t.Seed.Given {
		t.Seed.Value = rand.Uint64N(randomSeedLimit)
		t.seedIsRandom = true
	}
	return t.Seed.Value
}

// hasSeed reports whether the user has given a seed, or chooseSeed has drawn one.
func (t *topologyArgs) hasSeed() bool { return t.Seed.Given || t.seedIsRandom }

// noteSeed prints the seed if we chose it.
func (t *topologyArgs) noteSeed(c *cli) {
	if t.seedIsRandom && !c.quiet {
		c.noteRandomSeed(t.Seed.Value)
	}
}

// completeTopology offers the kinds, and then the argument of the chosen kind.
func completeTopology(cmd *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	continuesList := sweepsLists(cmd) && strings.Contains(word, ",") && !slices.Contains(args, topology.File)
	if continuesList {
		return completeList(completeTopology)(cmd, nil, word)
	}

	var offers []cobra.Completion
	if len(args) == 0 {
		for _, kind := range topology.Kinds() {
			offers = append(offers, cobra.CompletionWithDesc(topology.UsualName(kind.Name), kind.Summary))
		}
		return offers, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder
	}

	kind, err := topology.Lookup(args[0])
	if err != nil || len(args) > 1 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	for _, param := range kind.Params {
		if param.Type == topology.Path {
			return nil, cobra.ShellCompDirectiveDefault
		}

		value, _, _ := strings.Cut(param.Default, ",") // a default may read "8, or fewer below 17 nodes"
		_, err := param.Parse(value)
		isFormula := err != nil
		if param.Positional() && !isFormula {
			doc := text.Words(param.Name) + ": " + param.Doc
			offers = append(offers, cobra.CompletionWithDesc(value, doc))
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}

func kindNames() []string {
	var names []string
	for _, kind := range topology.Kinds() {
		names = append(names, topology.UsualName(kind.Name))
	}
	return names
}

// wantsTopology is like wants, for the arguments TOPOLOGY [PARAM]. topologyName is the description of TOPOLOGY that is
// passed to wants. A topology in two words, such as "power law", counts as one argument.
func wantsTopology(topologyName string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		return wants(topologyName, "[the parameter of the topology]")(cmd, scenario.NormalizeTopology(args))
	}
}
