package running

import (
	"strconv"

	"github.com/spf13/cobra"

	"gossip/cmd/gossip/internal/syntax"
	"gossip/internal/base/problem"
	"gossip/internal/cluster/record"
)

// Begin checks the shared flags before a command runs.
func (c *Command) Begin(cmd *cobra.Command, _ []string) error {
	if err := cmd.ValidateRequiredFlags(); err != nil {
		return problem.Usagef("%v", err)
	}
	if err := syntax.CheckExclusive(cmd.Flags()); err != nil {
		return err
	}
	if err := record.ValidName(c.Network); err != nil {
		return problem.AsUsage(err)
	}

	c.Flags = cmd.Flags()
	c.Parsed = true
	c.warnOfNetworkFlags(cmd)
	return nil
}

// warnOfNetworkFlags warns of -N and --state-dir if the command has no use for them, and of a -N that is meant as -n.
func (c *Command) warnOfNetworkFlags(cmd *cobra.Command) {
	_, err := strconv.Atoi(c.Network)
	meansNodes := err == nil && cmd.Flag("num-nodes") != nil && !c.Flags.Changed("num-nodes")
	hint := ""
	if meansNodes {
		hint = "; for the number of nodes, write -n " + c.Network
	}

	// The web UI of any command can also show a running network.
	usesNetwork := syntax.UsesNetwork(cmd) || c.Flags.Changed("ui")
	noEffect := " has no effect, because " + cmd.Name() + " uses no running network"
	switch {
	case c.Flags.Changed("network") && !usesNetwork:
		c.WarnOnce("-N " + c.Network + noEffect + hint)
	case c.Flags.Changed("network") && meansNodes:
		c.WarnOnce("-N " + c.Network + " is the name of the network" + hint)
	}
	if c.Flags.Changed("state-dir") && !usesNetwork {
		c.WarnOnce("--state-dir" + noEffect)
	}
}
