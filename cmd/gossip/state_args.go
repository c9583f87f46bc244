package main

import (
	"context"
	"regexp"
	"slices"

	"github.com/spf13/cobra"

	"gossip/internal/cluster"
)

// addNodeFlag declares --node, for openNodeOrFirst.
func (c *cli) addNodeFlag(cmd *cobra.Command) *string {
	node := cmd.Flags().String("node", "", "`ID` of the node to contact (default: the first that responds)")
	registerCompletions(cmd, map[string]completer{"node": c.completeNodes})
	return node
}

// openNodeOrFirst is openNode, but without an argument it returns the first node that answers. It only dials:
// a write that was tried at several nodes might count twice.
func (c *cli) openNodeOrFirst(ctx context.Context, arg string) (int, *cluster.Network, error) {
	if arg != "" {
		return c.openNode(arg)
	}
	network, err := c.open()
	if err != nil {
		return 0, nil, err
	}
	for _, node := range network.State().Nodes {
		connected, failed := network.Dial(ctx, node.ID)
		if err = failed; err == nil {
			return node.ID, network, connected.Close()
		}
	}
	return 0, nil, err
}

// allowNegative lets add and set-input take -3 without a -- before it. It puts a blank before such a number,
// so that it is no flag.
func allowNegative(root *cobra.Command, args []string) []string {
	cmd, _, _ := root.Find(args)
	first := slices.Index(args, cmd.Name()) + 1
	if cmd.Name() == "add" {
		first++ // behind the key
	} else if cmd.Name() != "set-input" {
		return args
	}
	args, negative := slices.Clone(args), regexp.MustCompile(`^-[\d.]`)
	for i := first; i < len(args) && !slices.Contains(args[:i], "--"); i++ {
		if negative.MatchString(args[i]) {
			args[i] = " " + args[i]
		}
	}
	return args
}
