package complete

import (
	"cmp"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/cmd/gossip/internal/running"
	"gossip/internal/files/nodename"
	"gossip/internal/model/trace"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// nodesDirective tells the shell to offer no files, and not to sort the nodes.
const nodesDirective = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder

// Nodes offers the nodes that are not among the arguments yet.
func Nodes(c *running.Command) Func {
	return func(_ *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return nodesExcept(c, args, ""), nodesDirective
	}
}

// NodeList offers the next node of a comma-separated list. The shell adds no space, so the list can go on.
func NodeList(c *running.Command) Func {
	return func(_ *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		listed := listBefore(word)
		return nodesExcept(c, strings.Split(listed, ","), listed), nodesDirective | cobra.ShellCompDirectiveNoSpace
	}
}

// nodesExcept offers the IDs and then the names of all nodes, except the nodes in excluded, which holds IDs or names as
// the user typed them. Each offer begins with prefix. It reads only the recorded state, and contacts no node.
func nodesExcept(c *running.Command, excluded []string, prefix string) (offers []cobra.Completion) {
	network, err := c.Open()
	if err != nil {
		return nil
	}

	rec := network.Record()
	names := rec.Names()
	ids := rec.IDs()
	for _, word := range excluded {
		if named, err := names.Find(strings.TrimSpace(word)); err == nil {
			ids = slices.DeleteFunc(slices.Clone(ids), func(id int) bool { return id == named })
		}
	}

	for _, id := range ids {
		node, _ := rec.Node(id)
		about := cmp.Or(names.Label(id), node.Addr)
		offers = append(offers, cobra.CompletionWithDesc(prefix+strconv.Itoa(id), about))
	}
	return append(offers, offerNames(names, prefix, ids)...)
}

const maxOffers = 10_000 // shells are too slow with more offers

// offerNames offers the names of the nodes in ids, or of all nodes if ids is nil. ids must be ascending. Each offer
// begins with prefix. Names that several nodes share are omitted.
func offerNames(names nodename.Table, prefix string, ids []int) (offers []cobra.Completion) {
	isAmbiguous := names.Ambiguous()
	for id := 1; id <= names.Len() && len(offers) < maxOffers; id++ {
		_, isListed := slices.BinarySearch(ids, id)
		if ids != nil && !isListed {
			continue
		}
		if argument := names.Argument(id); argument != "" && !isAmbiguous[names.Name(id)] {
			offers = append(offers, cobra.CompletionWithDesc(prefix+argument, "node "+strconv.Itoa(id)))
		}
	}
	return offers
}

// SimulatedOrigins offers the values of simulate --from, including the node names of a graph file.
func SimulatedOrigins(cmd *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	offers := []cobra.Completion{"all", "random", "hubs", "1"}
	if len(args) != 2 || !isSmallFile(args[1]) { // only the arguments "file PATH" have node names
		return offers, cobra.ShellCompDirectiveNoFileComp
	}

	if kind, err := topology.Lookup(args[0]); err == nil && kind.Name == topology.File {
		if graph, err := topology.Load(args[1], typedGraphFlags(cmd)); err == nil {
			names := nodename.FromFile(graph.FileInfo())
			offers = append(offers, offerNames(names, listBefore(word), nil)...)
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}

// typedGraphFlags returns the options for reading a graph file, from the flags that the user has typed so far.
func typedGraphFlags(cmd *cobra.Command) topology.FileOptions {
	simulation := scenario.Simulation()
	cmd.Flags().Visit(func(f *pflag.Flag) {
		_ = simulation.FlagSet.Set(f.Name, f.Value.String()) // it fails only for flags that do not matter here
	})
	return simulation.GraphOptions()
}

// isSmallFile reports whether a file is small enough to read while the user types.
func isSmallFile(path string) bool {
	const maxSize = 4 << 20 // bytes
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Size() <= maxSize
}

// TracedNodes offers the values of replay --node: the node names in the trace file.
func TracedNodes(_ *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) == 0 {
		return nil, nodesDirective
	}
	if info, err := os.Stat(args[0]); err != nil || !info.Mode().IsRegular() { // a pipe would block
		return nil, nodesDirective
	}

	file, err := os.Open(args[0])
	if err != nil {
		return nil, nodesDirective
	}
	defer file.Close()

	reader, err := trace.NewReader(file)
	if err != nil {
		return nil, nodesDirective
	}

	header := reader.Header()
	var programNames nodename.Table // the names that a judged program uses for its nodes
	if header.Judged != nil {
		programNames = header.Judged.Names.Table(min(header.NumNodes, maxOffers))
	}
	prefix := listBefore(word)
	offers := offerNames(programNames, prefix, nil)
	offers = append(offers, offerNames(header.Table, prefix, nil)...)
	return offers, nodesDirective
}
