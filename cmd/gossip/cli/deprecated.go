package cli

import (
	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/model/flags"
	"gossip/internal/study/advise"
)

// This file has the flags that exist only for scripts written for release 7dd5df4. No help
// text mentions them.

// addNodesAlias adds --nodes to advise, as a hidden alias of --num-nodes. nodes is the variable of --num-nodes.
func addNodesAlias(cmd *cobra.Command, nodes *int) {
	var alias int
	fs := cmd.Flags()
	fs.Var(flags.Int(&alias, 0, advise.MinNodes, advise.MaxNodes), "nodes", "")
	fs.Lookup("nodes").Hidden = true

	cmd.PreRunE = func(*cobra.Command, []string) error {
		if !fs.Changed("nodes") {
			return nil
		}
		if fs.Changed("num-nodes") && alias != *nodes {
			return problem.Usagef("--nodes %d contradicts --num-nodes %d", alias, *nodes).
				WithHint("both flags set the number of nodes; use only --num-nodes")
		}
		*nodes = alias
		return nil
	}
}

// hideEveryRun removes --every-run from the help of simulate and run, which has --per run in its place.
func hideEveryRun(cmd *cobra.Command) { cmd.Flags().Lookup("every-run").Hidden = true }
