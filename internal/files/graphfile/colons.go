package graphfile

import (
	"slices"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// This file splits the lines of an adjacency list such as "1: 2, 3", "1: [2, 3]" or "New York: Oslo, Paris".

// wordAndColon matches a line that certainly belongs to such a list.
var wordAndColon = lazyre.New(`^\s*[\pL\pM\pN_.-]+ ?:(\s*$|\s+[\pL\pN_\["])`)

// nameAndColon matches a line with any name before its colon. It also matches an edge of a node such as "Act 1: Rome".
var nameAndColon = lazyre.New(`^\s*("[^"]*"|([^,;\t{: ]| +[^#,;{: ])+(:\w+)*):(\s|$)`)

// findColons sets t.hasColons and t.colonSeparator, given the first record.
func (t *textTable) findColons(firstLine string) {
	lines := t.src.firstLines()
	nodes := make(map[string]bool)
	var lists strings.Builder
	allLinesFit := nameAndColon().MatchString(firstLine)
	for _, line := range lines {
		node, list := cutAtColon(line)
		allLinesFit = allLinesFit && nameAndColon().MatchString(line) && !isInteger(firstWord(node))
		nodes[node] = true
		lists.WriteString(list + "\n")
	}

	// Lines with equally many separators are edges of such nodes, unless a neighbor has its own line.
	var isNeighborListed bool
	t.colonSeparator, isNeighborListed = chooseColonSeparator(nodes, lists.String())
	rows, areEquallyWide := splitAll(lines, string(t.colonSeparator))
	areEdges := areEquallyWide && t.colonSeparator != ' ' && len(columnSet(rows, 1)) > 0 && !isNeighborListed
	t.hasColons = wordAndColon().MatchString(firstLine) || (allLinesFit && t.colonSeparator != 0 && !areEdges)
}

// chooseColonSeparator returns the one separator of the neighbors in lists, or 0 if all separators count.
func chooseColonSeparator(nodes map[string]bool, lists string) (separator rune, isNeighborListed bool) {
	separator, candidates := ' ', ",;|\t"
	for node := range nodes {
		if strings.Contains(node, " ") && !strings.HasPrefix(node, `"`) {
			separator = ','
		}
		if strings.Contains(node, "|") {
			candidates = ",;\t"
		}
	}
	if at := strings.IndexAny(lists, candidates); at >= 0 {
		separator = rune(lists[at])
	}

	// A neighbor that only begins with a node shows that the file has several separators, as in "a: b c, d".
	for neighbor := range strings.FieldsFuncSeq(lists, func(r rune) bool { return r == separator || r == '\n' }) {
		word, isNode := firstWord(neighbor), nodes[strings.TrimSpace(neighbor)]
		if (isInteger(word) && separator != '|') || (nodes[word] && !isNode) {
			return 0, false
		}
		isNeighborListed = isNeighborListed || isNode
	}
	return separator, isNeighborListed
}

// cutAtColon returns the node of a line, and its neighbors without brackets and without a comment.
func cutAtColon(line string) (node, list string) {
	line, _, _ = strings.Cut(line, " # ")
	node, list, found := strings.Cut(strings.Replace(line, ":\t", ": ", 1)+" ", ": ")
	if !found {
		node, list, _ = strings.Cut(line, ":")
	}
	return strings.TrimSpace(node), strings.Trim(list, " \t[]")
}

func firstWord(text string) string {
	text = strings.TrimSpace(text) + " "
	return text[:strings.IndexAny(text, " \t:,;")]
}

func (t *textTable) splitAfterColon(line string) (fields []string, dictionary string, err error) {
	var separated string
	if t.colonSeparator == 0 {
		separated = signsToSpaces.Replace(line)
	} else {
		node, list := cutAtColon(line)
		separated = node + string(t.colonSeparator) + list
		t.splitter.separator = t.colonSeparator
	}

	fields, dictionary, err = t.splitter.split(separated)
	fields = slices.DeleteFunc(fields, func(field string) bool { return field == "" })
	if len(fields) > 0 && !strings.Contains(line, ":") {
		err = table.Hinted("if the first line is a title, begin it with #; if it is an edge, use "+
			"--graph-format edgelist", "the first line has a colon after its node, but this line has none")
	}
	return fields, dictionary, err
}

var signsToSpaces = strings.NewReplacer(":", " ", ",", " ", ";", " ", "\t", " ", "[", " ", "]", " ")
