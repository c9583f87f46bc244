package scenario

import (
	"cmp"
	"strings"

	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/gossip"
	"gossip/internal/model/flags"
	"gossip/topology"
)

// AddGraphFlags adds the flags that decide how the file of a topology is read.
func AddGraphFlags(fs *pflag.FlagSet, opts *topology.FileOptions) {
	choice := func(to *string, words ...string) pflag.Value {
		value := flags.Choice(to, words...)
		*to = ""
		return value
	}
	fs.Var(choice(&opts.Format, topology.FileFormats()...), "graph-format",
		"`format` of the topology file: "+text.Or(topology.FileFormats())+" (default: detected)")
	fs.Var(choice(&opts.Header, "yes", "no"), "graph-header",
		"`answer` to whether the first line of the topology file has titles or counts: yes or no "+
			"(default: detected)")
	readColumns := func(arg string) (string, error) {
		return arg, topology.FileOptions{NodeColumns: cmp.Or(arg, ",")}.Validate()
	}
	fs.Var(flags.New(&opts.NodeColumns, "", "columns", readColumns, strings.Clone), "node-columns",
		"the two `columns` of the topology file that have the nodes, by title or number, like 2,3 "+
			"(default: detected)")
	fs.Var(flags.Text(&opts.EdgeColumn, "", "a title, a number or none"), "edge-column",
		"`column` or attribute of the topology file that has the weights or latencies of the edges, by title "+
			"or number, or none (default: detected)")
	fs.BoolVar(&opts.LargestComponent, "largest-component", false,
		"use only the largest connected component of the topology file")
}

// CheckGraphFlags refuses the flags of AddGraphFlags for a kind of topology that reads no file.
func CheckGraphFlags(kind string, opts topology.FileOptions) error {
	if given := opts.Settings(); len(given) > 0 && kind != topology.File {
		flag := "--" + strings.ReplaceAll(given[0].Name, "_", "-")
		return problem.Usagef("topology %s reads no file, so %s does not apply", kind, flag).
			WithHint("omit " + flag + ", or choose the topology file PATH")
	}
	return nil
}

// CheckWeights refuses a graph whose file has unusable weights, if the protocol needs them.
func CheckWeights(protocol *gossip.Protocol, g *topology.Graph) error {
	if !protocol.UsesWeights() {
		return nil
	}
	return problem.AsUsage(g.WeightError())
}

// checkFileWeights is CheckWeights for a point.
func (s *Scenario) checkFileWeights(setup *Setup, _ Combination) error {
	if setup.Topology.Kind != topology.File || s.merging {
		return nil
	}
	graph, err := setup.Graphs.Generate(setup.Topology)
	if err != nil {
		return problem.AsUsage(err)
	}
	return CheckWeights(setup.Protocol, graph)
}
