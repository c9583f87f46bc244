package cli

import (
	"cmp"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"gossip/internal/files/nodename"
	"gossip/internal/model/trace"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

const nodesDirective = cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveKeepOrder

// completeNodes offers the nodes that are not among the arguments yet.
func (c *cli) completeNodes(_ *cobra.Command, args []string, _ string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	return c.nodesExcept(args, ""), nodesDirective
}

// completeNodeList completes a list of nodes by one more. The list may go on after it.
func (c *cli) completeNodeList(_ *cobra.Command, _ []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	listed := listBefore(word)
	return c.nodesExcept(strings.Split(listed, ","), listed), nodesDirective | cobra.ShellCompDirectiveNoSpace
}

// listBefore returns a list without the item that is being typed.
func listBefore(word string) string { return word[:strings.LastIndexByte(word, ',')+1] }

// nodesExcept lists the IDs and then the names of the nodes that are not in words, each after a prefix. It reads
// the recorded state and asks no node.
func (c *cli) nodesExcept(words []string, prefix string) (offers []cobra.Completion) {
	network, err := c.open()
	if err != nil {
		return nil
	}
	rec := network.Record()
	names, ids := rec.Names(), rec.IDs()
	for _, word := range words {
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

const maxOffers = 10_000 // shells take too long for more

// offerNames lists the names of some nodes, or of all if ids is nil, each after a prefix. It omits names
// that are ambiguous.
func offerNames(names nodename.Table, prefix string, ids []int) (offers []cobra.Completion) {
	isAmbiguous := names.Ambiguous()
	for id := 1; id <= names.Len() && len(offers) < maxOffers; id++ {
		_, isWanted := slices.BinarySearch(ids, id)
		if (isWanted || ids == nil) && names.Argument(id) != "" && !isAmbiguous[names.Name(id)] {
			offers = append(offers, cobra.CompletionWithDesc(prefix+names.Argument(id), "node "+strconv.Itoa(id)))
		}
	}
	return offers
}

// completeSimulatedOrigins offers the values of simulate --from, with the names in the file of the topology.
func completeSimulatedOrigins(cmd *cobra.Command, args []string, word string) (
	[]cobra.Completion, cobra.ShellCompDirective) {
	offers := []cobra.Completion{"all", "random", "1"}
	if len(args) != 2 || !isSmallFile(args[1]) {
		return offers, cobra.ShellCompDirectiveNoFileComp
	}
	if kind, err := topology.Lookup(args[0]); err == nil && kind.Name == topology.File {
		if graph, err := topology.Load(args[1], typedGraphFlags(cmd)); err == nil {
			offers = append(offers, offerNames(nodename.FromFile(graph.FileInfo()), listBefore(word), nil)...)
		}
	}
	return offers, cobra.ShellCompDirectiveNoFileComp
}

// typedGraphFlags returns the values of the flags that decide how a graph file is read.
func typedGraphFlags(cmd *cobra.Command) topology.FileOptions {
	own := scenario.Simulation()
	cmd.Flags().Visit(func(f *pflag.Flag) {
		_ = own.FlagSet.Set(f.Name, f.Value.String()) // it fails only for the other flags
	})
	return own.GraphOptions()
}

// isSmallFile reports whether a file can be read while the user types.
func isSmallFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular() && info.Size() <= 4<<20
}

// completeTracedNodes offers the names in the trace file of replay.
func completeTracedNodes(_ *cobra.Command, args []string, word string) (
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
	var inProgram nodename.Table
	if header.Judged != nil {
		inProgram = header.Judged.Names.Table(min(header.NumNodes, maxOffers))
	}
	prefix := listBefore(word)
	return append(offerNames(inProgram, prefix, nil), offerNames(header.Table, prefix, nil)...), nodesDirective
}
