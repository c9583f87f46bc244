package study

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/base/problem"
	"gossip/internal/model/flags"
	"gossip/internal/study/advise"
)

// This file has the flags that exist only for scripts written for release 7dd5df4. No help
// text mentions them.

// nodesAlias is the flag --nodes of advise, a hidden alias of --num-nodes.
type nodesAlias struct{ nodes int }

func (a *nodesAlias) addTo(fs *pflag.FlagSet) {
	fs.Var(flags.Int(&a.nodes, 0, advise.MinNodes, advise.MaxNodes), "nodes", "")
	fs.Lookup("nodes").Hidden = true
}

// apply passes the value of the alias, if it was given, to nodes, the variable of --num-nodes.
func (a *nodesAlias) apply(fs *pflag.FlagSet, nodes *int) error {
	if !fs.Changed("nodes") {
		return nil
	}
	if fs.Changed("num-nodes") && a.nodes != *nodes {
		return problem.Usagef("--nodes %d contradicts --num-nodes %d", a.nodes, *nodes).
			WithHint("both flags set the number of nodes; use only --num-nodes")
	}

	*nodes = a.nodes
	return nil
}

// hideEveryRun removes --every-run from the help of simulate and run, which has --per run in its place.
func hideEveryRun(cmd *cobra.Command) { cmd.Flags().Lookup("every-run").Hidden = true }
