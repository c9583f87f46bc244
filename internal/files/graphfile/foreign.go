package graphfile

import (
	"regexp"
	"slices"
	"strconv"
)

// A signature describes how the files of an unsupported format begin.
type signature struct {
	format     string
	pattern    string   // a regular expression for the text after any leading comments
	extensions []string // the file needs one of these extensions too; nil if the pattern is conclusive
}

// signatures lists the unsupported formats that would be read as tables, or whose errors would suggest a flag.
func signatures() []signature {
	const (
		yamlKey   = `[^\s,;#%]+:`
		laterLine = `(.*\n)*`
		tomlKey   = `[A-Za-z_"][\w."-]*`

		yamlNestedLine     = `( *-\s| +[\[{]| +\S.*:\s)` // an item of a list, brackets, or a key
		yamlNestedBlock    = yamlKey + `( .*\n` + laterLine + yamlKey + `)? *(#.*)?\n` + comments + yamlNestedLine
		yamlNestedBrackets = `(` + yamlKey + ` .*\n+)*` + yamlKey + ` +(\{|\[ *[\[{])`
	)

	return []signature{
		{format: "YAML", pattern: `--- *\n|- +\S`},
		{format: "YAML", pattern: yamlNestedBlock},
		{format: "YAML", pattern: yamlNestedBrackets},
		{format: "YAML", pattern: yamlKey + `\s+[^\s\[]`, extensions: []string{".yaml", ".yml"}},
		{format: "TOML or INI", pattern: `\[.*\]\s*\n` + comments + `\s*` + tomlKey + ` *=`},
		{format: "TOML or INI", pattern: tomlKey + ` += +["'\[{\d]`},
		{format: "ARFF", pattern: `(?i)@relation\s` + laterLine + `\s*@attribute\s`},
		{format: "BRITE", pattern: `Topology: *\( *\d+ Nodes`},
		{format: "DIMACS", pattern: `(c( .*)?\n+)*p +(edge|edges|col|sp|max|min|tw|cnf) +\d+ +\d+\s*\n`},
		{format: "GDF", pattern: `(?i)nodedef>`},
		{format: "LGL", pattern: `#`, extensions: []string{".lgl"}},
		{format: "Mermaid", pattern: `(graph|flowchart) +(TD|TB|BT|LR|RL)\b` + laterLine + `.*(--|==)`},
		{format: "TGF", pattern: laterLine + `#[ \t]*\n`, extensions: []string{".tgf"}},
		{format: "TSPLIB", pattern: `NAME *:` + laterLine + `DIMENSION *:`},
		{format: "UCINET DL", pattern: `(?i)\s*dl[\s,]+n[rm]? *=`},
		{format: "VNA", pattern: `(?i)\*(node|tie) +data\b`},
	}
}

// comments is a regular expression for any number of blank lines and comments.
const comments = `([ \t]*([#%].*)?\n)*`

// foreignFormat returns the name of the unsupported format that the table is in, or "" if it finds none.
func (t *textTable) foreignFormat() string {
	// The titles above a header, the corner of a matrix, or indented IDs may resemble another format.
	if t.hasNodeTitles() || t.format == Matrix || t.isColonListOfIDs() {
		return ""
	}

	for _, s := range signatures() {
		if s.matches(t.src.beginning, t.extension) {
			return s.format
		}
	}
	if t.isMETIS() {
		return "METIS"
	}
	return ""
}

// isColonListOfIDs reports whether the table is an adjacency list with lines such as "1: 2 3", and with exactly one
// line for each ID. In nested YAML, keys repeat, and the values are not keys.
func (t *textTable) isColonListOfIDs() bool {
	hasEdgesAfterColons := t.hasColons && len(t.edges) > 0
	if !hasEdgesAfterColons || !isInteger(t.sample[0].fields[0]) {
		return false
	}

	list := examineAdjacency(t.sample)
	return list.isClosed || (list.isPossible && !t.sampleIsWholeFile)
}

func (s signature) matches(beginning, extension string) bool {
	if s.extensions != nil && !slices.Contains(s.extensions, extension) {
		return false
	}
	return regexp.MustCompile(`^` + comments + `(` + s.pattern + `)`).MatchString(beginning)
}

// isMETIS reports whether the table is in the format of METIS. There, the first line has the numbers of nodes and
// edges, and line i after it lists the neighbors of node i. Each edge is thus listed in both directions.
func (t *textTable) isMETIS() bool {
	if len(t.sample) < 3 || len(t.sample[0].fields) < 2 {
		return false
	}
	counts, rows := t.sample[0], t.sample[1:]
	nodes, _ := strconv.Atoi(counts.fields[0])
	edges, _ := strconv.Atoi(counts.fields[1])

	// With the number of its line before it, a row belongs to an adjacency list. Lines beyond the sample are unknown.
	lastNode := rows[len(rows)-1].line - counts.line
	list := make([]record, len(rows))
	entries, hasKnownNeighbor := 0, false
	for i, r := range rows {
		node := r.line - counts.line // not i+1, because a node without neighbors has a blank line
		list[i].fields = []string{strconv.Itoa(node)}
		for _, field := range r.fields {
			neighbor, _ := strconv.Atoi(field)
			isOtherNode := neighbor >= 1 && neighbor <= nodes && neighbor != node
			if node > nodes || !isOtherNode {
				return false
			}
			if t.sampleIsWholeFile || neighbor <= lastNode {
				list[i].fields = append(list[i].fields, field)
				hasKnownNeighbor = true
			}
		}
		entries += len(r.fields)
	}
	return examineAdjacency(list).isSymmetric && hasKnownNeighbor && (entries == 2*edges || !t.sampleIsWholeFile)
}
