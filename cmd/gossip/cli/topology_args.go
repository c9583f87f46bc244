package cli

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/core/gossip"
	"gossip/internal/model/flags"
	"gossip/internal/model/netmodel"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// randomSeedLimit keeps the seeds that we choose short enough to type again.
const randomSeedLimit = 1_000_000

// topologyArgs are the arguments and flags that describe a graph: TOPOLOGY [PARAM], --seed, and the flags of
// some kinds. The table in package topology says which kinds there are, and what they take.
type topologyArgs struct {
	seed         flags.Seed
	values       map[string]float64 // of the flags that are given, by the name of the parameter
	file         topology.FileOptions
	seedIsRandom bool   // the seed was not given, and the graph depends on it
	defaultNote  string // why the topology is not the usual default; "" if it is, or if it was named

	regions   netmodel.Inputs    // the zones and the matrix, if the command declares their flags
	placement netmodel.Placement // of the nodes in the matrix
}

// addTo declares the arguments and flags on a command.
func (t *topologyArgs) addTo(cmd *cobra.Command) {
	markTakesTopology(cmd)
	fs := cmd.Flags()
	fs.Var(&t.seed, "seed", "seed for random topologies; the same seed gives the same graph (default: random)")
	scenario.AddGraphFlags(fs, &t.file)
	t.values = make(map[string]float64)
	for _, kind := range topology.Kinds() {
		for _, param := range kind.Params {
			if param.Positional() || fs.Lookup(param.Flag) != nil {
				continue
			}
			usage := fmt.Sprintf("for the %s topology: %s (default %s)", kind.Name, param.Doc, param.Default)
			read := func(arg string) (_ string, err error) {
				if t.values[param.Name], err = text.ParseShare(arg); err != nil {
					t.values[param.Name], err = param.Parse(arg) // its error says more
				}
				return arg, err
			}
			fs.Var(flags.New(new(string), "", "number", read, strings.Clone), param.Flag, usage)
		}
	}
}

// graphFileFlagGroup is the part of the help with the flags of experiment.AddGraphFlags.
func graphFileFlagGroup() flagGroup {
	return flagGroup{"Topology File Flags:",
		"graph-format graph-header node-columns edge-column largest-component"}
}

// spec returns the graph that the arguments describe, with n nodes. It checks what it can without generating
// it.
func (t *topologyArgs) spec(args []string, n int) (topology.Spec, error) {
	spec, err := t.specWithoutSize(args)
	if err != nil {
		return spec, scenario.ExplainMisplaced(err, args)
	}
	if spec.N = n; spec.Kind != topology.File { // a file has its own number of nodes
		if t.placement, err = t.regions.Place(&spec, topology.FileInfo{}); err != nil {
			return spec, err
		}
	}
	spec, err = spec.Resolved()
	return spec, scenario.TopologyError(err, args)
}

// readRegions reads the matrix, and returns the number of nodes: n if it was given, and else the one that the
// matrix or the sizes of the zones imply, if any.
func (t *topologyArgs) readRegions(args []string, n int, given bool) (int, error) {
	if err := t.regions.Read(); err != nil || given {
		return n, err
	}
	kind := ""
	if len(args) > 0 {
		kind = args[0]
	}
	return cmp.Or(t.regions.Nodes(kind), n), nil
}

// specWithoutSize is spec for a number of nodes that is not known yet. It leaves out the checks that depend
// on it.
func (t *topologyArgs) specWithoutSize(args []string) (topology.Spec, error) {
	name := topology.Random
	if len(args) > 0 {
		name = args[0]
	}
	kind, err := topology.Lookup(name)
	if err != nil {
		return topology.Spec{}, problem.AsUsage(err)
	}
	spec := topology.Spec{Kind: kind.Name, Values: make(map[string]float64), Seed: t.seed.Value, File: t.file}
	if err := scenario.CheckGraphFlags(kind.Name, t.file); err != nil {
		return spec, err
	}
	if err := spec.SetArgument(kind, args); err != nil {
		return spec, problem.AsUsage(err)
	}
	for name, value := range t.values {
		if err := kind.CheckFlag(name, strings.ReplaceAll(name, "_", "-")); err != nil {
			return spec, problem.AsUsage(err)
		}
		spec.Values[name] = value
	}
	if kind.Random && !t.seed.Given {
		spec.Seed, t.seedIsRandom = rand.Uint64N(randomSeedLimit), true
	}
	return spec, nil
}

// layOut generates the graph for a network of n processes. A file has its own number of nodes, which must be
// n if n was given. hosts is 0 for a network on this machine. protocol is nil for a user's program.
func (t *topologyArgs) layOut(args []string, n int, given bool, hosts int,
	protocol *gossip.Protocol) (topology.Spec, *topology.Graph, error) {
	n, err := t.readRegions(args, n, given)
	if err != nil {
		return topology.Spec{}, nil, err
	}
	if len(args) == 0 && protocol != nil && !protocol.HasMembership() {
		args, t.defaultNote = scenario.UsualTopology(protocol.Info(), n)
	}
	spec, err := t.spec(args, n)
	if err != nil {
		return spec, nil, err
	}
	graph, err := cluster.GenerateGraph(spec, hosts)
	if err == nil && given && graph.Len() != n {
		err = problem.Usagef("the file has %s, not %d", text.Amount(graph.Len(), "node"), n).
			WithHint("omit -n: the file determines the number of nodes")
	}
	if err == nil && protocol != nil {
		err = scenario.CheckWeights(protocol, graph)
	}
	if err == nil && spec.Kind == topology.File {
		spec.N = graph.Len()
		t.placement, err = t.regions.Place(&spec, graph.FileInfo())
	}
	return spec, graph, err
}

// noteSeedAndIDs prints a seed that we chose, and which ids differ from those in a file.
func (t *topologyArgs) noteSeedAndIDs(c *cli, spec topology.Spec, graph *topology.Graph) {
	if t.defaultNote != "" && !c.quiet {
		c.note("note: %s", t.defaultNote)
	}
	t.noteSeed(c, spec)
	noteGraphFile(c, graph.FileInfo())
}

// noteSeed prints the seed if we chose it.
func (t *topologyArgs) noteSeed(c *cli, spec topology.Spec) {
	if t.seedIsRandom && !c.quiet {
		c.noteRandomSeed(spec.Seed)
	}
}

// completeTopology offers the kinds, and then the argument of the chosen kind.
func completeTopology(_ *cobra.Command, args []string, _ string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	var offers []cobra.Completion
	if len(args) == 0 {
		for _, kind := range topology.Kinds() {
			offers = append(offers, cobra.CompletionWithDesc(kind.Name, kind.Summary))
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
		if param.Positional() {
			doc := text.Words(param.Name) + ": " + param.Doc
			value, _, _ := strings.Cut(param.Default, ",") // an exception may follow
			offers = append(offers, cobra.CompletionWithDesc(value, doc))
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}

func kindNames() []string {
	var names []string
	for _, kind := range topology.Kinds() {
		names = append(names, kind.Name)
	}
	return names
}
