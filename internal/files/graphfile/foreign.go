package graphfile

import (
	"regexp"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// checkForeign refuses a table in a format that is not read, because its lines would be taken for edges.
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

// isMETIS reports whether the first line has the numbers of nodes and edges, and line i after it has the
// neighbors of node i, each of which lists node i in turn.
func (t *textTable) isMETIS() bool {
	counts, rows := t.sample[0], t.sample[1:]
	nodes, _ := strconv.Atoi(counts.fields[0])
	edges, _ := strconv.Atoi(counts.fields[1])
	if len(rows) < 2 {
		return false
	}
	lists, ends, mutual := make(map[[2]int]bool), 0, 0
	for _, r := range rows {
		node := r.line - counts.line
		for _, field := range r.fields {
			neighbor, _ := strconv.Atoi(field)
			if neighbor < 1 || neighbor > nodes || neighbor == node || node > nodes {
				return false
			}
			lists[[2]int{node, neighbor}] = true
		}
		ends += len(r.fields)
	}
	lastNode := rows[len(rows)-1].line - counts.line
	for pair := range lists {
		if lists[[2]int{pair[1], pair[0]}] {
			mutual++
		} else if t.complete || pair[1] <= lastNode {
			return false
		}
	}
	return t.complete && ends == 2*edges || !t.complete && mutual > 0
}
