package nodeargs

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/cluster/statedir"
	"gossip/internal/files/nodename"
)

// Names returns the names of the nodes of --network, which need not be running. The error is fs.ErrNotExist
// if there is no such network.
func Names(c *running.Command) (nodename.Table, error) {
	stateDir, err := c.FindStateDir()
	if err != nil {
		return nodename.Table{}, err
	}
	dir := statedir.NetworkDir{Root: stateDir.Path, Network: c.Network, Warn: c.WarnOnce}
	return dir.ReadNames()
}

// WithNames calls parse with the node names of --network, and returns its result. If there is no such network,
// parse gets an empty table.
func WithNames[T any](c *running.Command, parse func(nodename.Table) (T, error)) (result T, _ error) {
	names, err := Names(c)
	networkIsMissing := errors.Is(err, fs.ErrNotExist)
	if err != nil && !networkIsMissing {
		return result, err
	}

	result, err = parse(names)
	if errors.Is(err, text.ErrNotANode) && networkIsMissing {
		hint := fmt.Sprintf("names from a graph file need a running network, and there is none named %q", c.Network)
		err = problem.WithHint(err, hint)
	}
	return result, err
}

// Parse returns the node that an argument names. It reads the state of the network only if the argument is
// not an ID.
func Parse(c *running.Command, arg string) (int, error) {
	if id, err := text.ParseNode(arg); err == nil {
		return id, nil
	}
	return WithNames(c, func(names nodename.Table) (int, error) { return names.Find(arg) })
}

// ParseOptional returns the node that the first argument names, or 0 if there are no arguments.
func ParseOptional(c *running.Command, args []string) (int, error) {
	if len(args) == 0 {
		return 0, nil
	}
	return Parse(c, args[0])
}

// ParseList returns the nodes of a comma-separated list of nodes and ranges.
func ParseList(c *running.Command, arg string) ([]int, error) {
	return WithNames(c, func(names nodename.Table) ([]int, error) { return names.FindAll(arg) })
}

// ParseAll returns the nodes of several arguments. Each argument is a node, or else a list as for ParseList. A
// range skips the gaps between its ends.
func ParseAll(c *running.Command, args []string, gaps ...int) (ids []int, _ error) {
	for _, arg := range args {
		// Try a single node first, because the name of a node may contain a comma.
		id, err := Parse(c, arg)
		if err == nil {
			ids = append(ids, id)
			continue
		}
		looksLikeList := strings.Contains(arg, ",") || strings.Contains(arg, "..")
		if !looksLikeList {
			return nil, err
		}

		listed, err := WithNames(c, func(names nodename.Table) ([]int, error) { return names.FindWithGaps(arg, gaps) })
		if err != nil {
			return nil, err
		}
		ids = append(ids, listed...)
	}
	return ids, nil
}
