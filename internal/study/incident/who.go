package incident

import (
	"maps"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
)

// This file names the nodes of a count.

// maxListLength is the length of the longest list of nodes that a sentence may have, in bytes.
const maxListLength = 60

// Who names the nodes that have a count, as in "node 11" or "nodes 1..20". If some of them stand out, it names these
// and counts the others. If there are too many to name, it counts all. It returns "" if there are none.
func (s Summary) Who(counts measure.Counts) string {
	switch {
	case len(counts) == 0:
		return ""
	case s.idsVary():
		return "some nodes"
	case !s.canName(counts):
		return text.Count(len(counts), "different node")
	}

	main := mainNodes(counts)
	if rare := len(counts) - len(main); rare > 0 {
		return s.list(main) + " (and less often " + text.Count(rare, "other") + ")"
	}
	return s.list(main)
}

// idsVary reports whether the faults hit other nodes in each run, so that no ID is worth naming.
func (s Summary) idsVary() bool { return s.DrawsNodes && s.Runs > 1 }

// victims names the members that a minority believed dead. Most such members are a matter of chance, so it only counts
// them unless they form a few ranges.
func (s Summary) victims(counts measure.Counts) string {
	const maxRanges = 3
	if len(counts) == 0 || s.idsVary() {
		return s.Who(counts)
	}

	ranges := strings.Split(text.Ranges(mainNodes(counts)), ",")
	if len(ranges) > maxRanges {
		return text.Count(len(counts), "different node")
	}
	return s.Who(counts)
}

// canName reports whether Who names nodes, instead of counting them. counts must not be empty.
func (s Summary) canName(counts measure.Counts) bool {
	return !s.idsVary() && len(s.list(mainNodes(counts))) <= maxListLength
}

// mainNodes returns the nodes whose counts stand out, ascending. It divides the sorted counts where they fall most
// steeply, provided that they fall to less than half. Otherwise the differences may be chance, and it returns all.
func mainNodes(counts measure.Counts) []int {
	sorted := slices.Sorted(maps.Values(counts))
	least := sorted[0] // the least count of a main node
	steepest := 2.0
	for i := 1; i < len(sorted); i++ {
		if ratio := float64(sorted[i]) / float64(sorted[i-1]); ratio > steepest {
			least = sorted[i]
			steepest = ratio
		}
	}

	ids := slices.Sorted(maps.Keys(counts))
	return slices.DeleteFunc(ids, func(id int) bool { return counts[id] < least })
}

// list names some nodes, by their names if they have any and the list stays short.
func (s Summary) list(ids []int) string {
	hasName := func(id int) bool { return s.Names.Name(id) != "" }
	if !slices.ContainsFunc(ids, hasName) {
		return text.Nodes(ids)
	}

	var names []string
	for _, id := range ids {
		names = append(names, text.Printable(s.Names.Spell(id)))
	}

	if len(ids) == 1 {
		return "node " + text.Excerpt(names[0], maxListLength-len("node …"))
	}
	if list := "nodes " + text.And(names); len(list) <= maxListLength {
		return list
	}
	return text.Nodes(ids)
}
