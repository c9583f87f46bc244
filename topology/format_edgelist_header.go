package topology

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// A header is a first line without numbers. If it has only two fields, it may also be an edge between names,
// which only the rest of the file can show.
type header struct {
	line   int
	titles []string

	source, target int  // indexes of the titles
	weight         int  // -1 if there is no such column
	recognized     bool // source and target were found by their titles, not by their position
}

// newHeader returns nil if the fields cannot be a header.
func newHeader(line int, fields []string) *header {
	if len(fields) < 2 || slices.ContainsFunc(fields, func(f string) bool {
		return isNumber(withoutNumPyType(f)) || checkName(f) != nil
	}) {
		return nil
	}
	// FromNodeId is "from", and node_1 is "1".
	filler := strings.NewReplacer("node", "", "id", "", "_", "", "-", "", ".", "", " ", "")
	column := func(word string) int {
		return slices.IndexFunc(fields, func(f string) bool { return filler.Replace(strings.ToLower(f)) == word })
	}
	h := &header{line: line, titles: slices.Clone(fields), source: 0, target: 1, weight: column("weight")}
	for _, pair := range [][2]string{
		{"source", "target"}, {"source", "destination"}, {"src", "dst"}, {"src", "dest"}, {"from", "to"},
		{"1", "2"},
	} {
		if source, target := column(pair[0]), column(pair[1]); source >= 0 && target >= 0 {
			h.source, h.target, h.recognized = source, target, true
			return h
		}
	}
	if fields[0] == "" || fields[1] == "" {
		return nil
	}
	return h
}

// mayBeEdge reports whether the line could be an edge. A third title is not a weight.
func (h *header) mayBeEdge() bool { return len(h.titles) == 2 }

// check fails if it is unknown which columns have the nodes.
func (h *header) check() error {
	if h.recognized || h.mayBeEdge() || len(h.titles) == 3 && h.weight == 2 {
		return nil
	}
	return fmt.Errorf("%s is neither an edge nor a header with the columns source and target; %s",
		quoted(strings.Join(h.titles, " ")), blanksHint)
}

// pick returns the source, the target and, if there is one, the weight among the fields of a line.
func (h *header) pick(fields []string) ([]string, error) {
	if len(fields) > len(h.titles) || len(fields) <= max(h.source, h.target) {
		return nil, fmt.Errorf("the header has %d fields, but this line has %d", len(h.titles), len(fields))
	}
	if h.weight >= 0 && h.weight < len(fields) && fields[h.weight] != "" {
		return append(fields[:0], fields[h.source], fields[h.target], fields[h.weight]), nil
	}
	return append(fields[:0], fields[h.source], fields[h.target]), nil
}

// remark says that the line was read as a header, and which columns were not read.
func (h *header) remark() string {
	var ignored []string
	for i, title := range h.titles {
		if i != h.source && i != h.target && i != h.weight && title != "" {
			ignored = append(ignored, quoted(title))
		}
	}
	text := fmt.Sprintf("line %d was read as a header", h.line)
	if len(ignored) > 0 {
		text += " (ignored columns: " + strings.Join(ignored, ", ") + ")"
	}
	return text
}

// resolveHeader decides whether a first line with two names is an edge or a header. It is an edge if one of
// the names occurs again, or if it is the only line. Otherwise the edge would be disconnected from the rest:
// then it is a header if its titles are recognized or all nodes have IDs, and else ambiguous.
func (l *edgeList) resolveHeader() error {
	h := l.header
	if !h.mayBeEdge() {
		return nil
	}
	_, knownA := l.nodes.keys[h.titles[0]]
	_, knownB := l.nodes.keys[h.titles[1]]
	switch {
	case knownA || knownB || len(l.keys) == 0 && !h.recognized:
		l.header, l.line = nil, h.line
		return l.addFields(h.titles, "")
	case !h.recognized && len(l.nodes.names) > 0:
		return fmt.Errorf("%s and %s occur in no other line, so this is either a header or an edge that is "+
			"not connected to the rest: replace a header with the titles source and target, or put these "+
			"above an edge", quoted(h.titles[0]), quoted(h.titles[1]))
	case l.hasThirdField:
		return errors.New("the header has 2 fields, but other lines have 3: give every column a title, " +
			"such as source, target and weight")
	}
	return nil
}
