package graphfile

import (
	"regexp"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// checkForeign refuses a table in an unsupported format, whose lines would otherwise be taken for edges.
func (t *textTable) checkForeign() error {
	matches := func(pattern string) bool { return regexp.MustCompile(pattern).MatchString(t.src.beginning) }
	name := ""
	switch {
	case matches(`^(c( .*)?\n+)*p +(edge|edges|col|sp|max|min|tw) +\d+ +\d+\s*\n`):
		name = "DIMACS"
	case matches(`^(?i)\s*dl[\s,]+n[rm]? *=`):
		name = "UCINET DL"
	case t.extension == ".lgl" && strings.HasPrefix(t.src.beginning, "#"):
		name = "LGL"
	case t.extension == ".tgf" && matches(`(?m)^#\s*$`):
		name = "TGF"
	case len(t.sample[0].fields) >= 2 && t.isMETIS():
		name = "METIS"
	default:
		return nil
	}
	return table.Hinted("convert it to an edge list or GraphML; if it is an edge list, add --graph-format edgelist",
		"the file is in the %s format, which is not supported", name)
}

// isMETIS reports whether the table is in the format of METIS. There, the first line has the numbers of nodes and
// edges, and line i after it lists the neighbors of node i. Each edge is thus listed in both directions.
func (t *textTable) isMETIS() bool {
	counts, rows := t.sample[0], t.sample[1:]
	nodes, _ := strconv.Atoi(counts.fields[0])
	edges, _ := strconv.Atoi(counts.fields[1])
	if len(rows) < 2 {
		return false
	}

	isListed := make(map[[2]int]bool) // by node and neighbor
	entries := 0
	for _, r := range rows {
		node := r.line - counts.line // not the index of r, because a node without neighbors has a blank line
		for _, field := range r.fields {
			neighbor, _ := strconv.Atoi(field)
			isOtherNode := neighbor >= 1 && neighbor <= nodes && neighbor != node
			if node > nodes || !isOtherNode {
				return false
			}
			isListed[[2]int{node, neighbor}] = true
		}
		entries += len(r.fields)
	}

	// Each edge must be listed in the other direction too, unless the line of the neighbor lies beyond the sample.
	lastNode := rows[len(rows)-1].line - counts.line
	hasMutualEdge := false
	for pair := range isListed {
		node, neighbor := pair[0], pair[1]
		if isListed[[2]int{neighbor, node}] {
			hasMutualEdge = true
		} else if t.sampleIsWholeFile || neighbor <= lastNode {
			return false
		}
	}

	if t.sampleIsWholeFile {
		return entries == 2*edges
	}
	return hasMutualEdge
}
