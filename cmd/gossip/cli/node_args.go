package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/spf13/cobra"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster"
	"gossip/internal/cluster/record"
	"gossip/internal/cluster/statedir"
	"gossip/internal/files/nodename"
	"gossip/internal/model/fault"
)

// nodeNames returns the names of the nodes of --network, which need not be running. The error is fs.ErrNotExist
// if there is no such network.
func (c *cli) nodeNames() (nodename.Table, error) {
	stateDir, err := c.findStateDir()
	if err != nil {
		return nodename.Table{}, err
	}
	dir := statedir.NetworkDir{Root: stateDir.Path, Network: c.network, Warn: c.warnOnce}
	return dir.ReadNames()
}

// withNodeNames calls parse with the node names of --network, and returns its result. If there is no such network,
// parse gets an empty table.
func withNodeNames[T any](c *cli, parse func(nodename.Table) (T, error)) (result T, _ error) {
	names, err := c.nodeNames()
	networkIsMissing := errors.Is(err, fs.ErrNotExist)
	if err != nil && !networkIsMissing {
		return result, err
	}

	result, err = parse(names)
	failedToFindNode := err != nil && problem.HintOf(err) == text.NodesHint // errors about a node have this hint
	if failedToFindNode && networkIsMissing {
		err = problem.WithHint(err, fmt.Sprintf("names from a graph file need a running network, and there is "+
			"none named %q\n%s", c.network, text.NodesHint))
	}
	return result, err
}

// parseNode returns the node that an argument names. It reads the state of the network only if the argument is
// not an ID.
func (c *cli) parseNode(arg string) (int, error) {
	if id, err := text.ParseNode(arg); err == nil {
		return id, nil
	}
	return withNodeNames(c, func(names nodename.Table) (int, error) { return names.Find(arg) })
}

// parseOptionalNode returns the node that the first argument names, or 0 if there are no arguments.
func (c *cli) parseOptionalNode(args []string) (int, error) {
	if len(args) == 0 {
		return 0, nil
	}
	return c.parseNode(args[0])
}

// parseNodeList returns the nodes of a comma-separated list of nodes and ranges.
func (c *cli) parseNodeList(arg string) ([]int, error) {
	return withNodeNames(c, func(names nodename.Table) ([]int, error) { return names.FindAll(arg) })
}

// wantsNodes checks the arguments NODE... of a command.
func wantsNodes(cmd *cobra.Command, args []string) error {
	return wants("a node ID")(cmd, args[:min(len(args), 1)]) // any number of further nodes may follow
}

// parseNodes returns the nodes of several arguments. Each argument is a node, or else a list as for parseNodeList.
func (c *cli) parseNodes(args []string) (ids []int, _ error) {
	for _, arg := range args {
		// Try a single node first, because the name of a node may contain a comma.
		id, err := c.parseNode(arg)
		if err == nil {
			ids = append(ids, id)
			continue
		}
		looksLikeList := strings.Contains(arg, ",") || strings.Contains(arg, "..")
		if !looksLikeList {
			return nil, err
		}

		listed, err := c.parseNodeList(arg)
		if err != nil {
			return nil, err
		}
		ids = append(ids, listed...)
	}
	return ids, nil
}

// cutTag splits NODES:NAME=VALUE at the first colon that is not part of the name of a node.
func cutTag(arg string) (nodes, tag string) {
	nodes = nodename.Split(arg, ":")[0]
	return nodes, strings.TrimPrefix(arg[len(nodes):], ":")
}

// openAndChoose opens the network, and returns the nodes that an argument such as 3,7 or 30% selects, ascending.
// isDrawn reports whether the seed took part in choosing them.
func (c *cli) openAndChoose(ctx context.Context, nodes string, seed uint64) (
	_ *cluster.Network, target cluster.Target, isDrawn bool, _ error) {
	network, err := c.open()
	if err != nil {
		return nil, target, false, err
	}

	rec := network.Record()
	choice, _ := fault.ParseDraw(nodes, rec.Names())
	if choice.AreHubs() {
		rec = network.Current(ctx).Record()
	}

	ids, isDrawn, err := fault.ChooseNodes(nodes, rec.Names(), rec.IDs(), rec.Degree, seed)
	if err != nil {
		return nil, target, false, problem.AsUsage(err)
	}
	if choice.AreHubs() {
		c.noteHubs(rec)
	}
	return network, cluster.Target{IDs: text.OrEmpty(ids), IsAll: fault.MeansAll(nodes)}, isDrawn, nil
}

// noteHubs adds a note if the hubs of a running network may not be what the user expects.
func (c *cli) noteHubs(rec record.Network) {
	if rec.HasMembership() {
		c.noteEach(fault.ContactsNote)
	}
	if fault.Degrees(rec.Degree).LacksHubs(rec.IDs()) {
		c.noteEach(fault.NoHubsNote)
	}
}
