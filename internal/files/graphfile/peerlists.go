package graphfile

import (
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

const listSeparators = ",;|"

// peersTitle matches a title that announces several nodes.
var peersTitle = lazyre.New(`(?i)peers|neighbou?rs|targets|connections|links|friends`)

// checkPeerLists refuses a table that has all peers of a node in one cell, such as "A,C,D". A name may contain a comma
// too, so the sign of such a table is that at least half of the cells with several parts name other nodes.
func (t *textTable) checkPeerLists() error {
	if len(t.sample) == 0 || t.format == Matrix || t.format == SIF {
		return nil
	}

	// Without a title such as "peers", a single cell or a single known name may be a coincidence.
	needed := 2
	if peersTitle().MatchString(t.sample[0].field(t.ends[1])) {
		needed = 1
	}

	sources := columnSet(t.sample, t.ends[0])
	var lists []cell
	names := 0
	for _, r := range t.sample {
		source, target := r.field(t.ends[0]), r.field(t.ends[1])
		parts := splitList(target)
		if len(parts) < 2 {
			continue
		}

		// Spaces are common in names, such as South Sudan, so they make a list only if every word is a node.
		peers := t.countPeers(source, parts, sources)
		isList := peers == len(parts) || (peers >= needed && strings.ContainsAny(target, listSeparators))
		if isList && !sources[target] {
			lists = append(lists, cell{text: target, line: r.line})
		} else {
			names++
		}
	}
	if len(lists) < needed || len(lists) < names {
		return nil
	}

	err := table.Hinted(`write one edge per line, such as "a,b", or lines such as "a: b, c, d" without a header `+
		"and without quotes", "%s is a list of nodes, but a cell can have only one node", table.Quote(lists[0].text))
	return table.AtLine(lists[0].line, err)
}

// countPeers counts the parts of a cell that are nodes other than the source. The reading may have ended early, so it
// also looks among the sources of the sample.
func (t *textTable) countPeers(source string, parts []string, sources map[string]bool) (count int) {
	for _, part := range parts {
		_, isNode := t.nodes.find(part)
		if part != source && (isNode || sources[part]) {
			count++
		}
	}
	return count
}

// splitList splits a text such as "a, b", "a;b" or "['a', 'b']". Spaces separate the parts only if nothing else does.
// A tuple is the name of one node, so it has no parts.
func splitList(text string) []string {
	if strings.HasPrefix(text, "(") {
		return nil
	}

	parts := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(listSeparators, r) })
	if len(parts) == 1 {
		parts = strings.Fields(text)
	}

	for i, part := range parts {
		parts[i] = strings.Trim(part, ` []{}'"`)
	}
	return parts
}
