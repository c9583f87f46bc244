package graphfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// A header is the first record of an edge list if that may have the titles of the columns. Unless that is
// certain, it may also be an edge between names, which only the rest of the file can show.
type header struct {
	line       int
	titles     []string
	recognized bool // it has known titles for the columns of the nodes
	certain    bool
}

// newHeader returns nil if a record cannot have titles.
func newHeader(r record, opts Options) *header {
	h := &header{line: r.line, titles: r.fields}
	_, _, h.recognized = findNodeTitles(r.fields)
	isChosen := func(title string) bool {
		return isWord(title) && (strings.EqualFold(title, opts.EdgeColumn) ||
			slices.Contains(strings.Split(strings.ToLower(opts.NodeColumns), ","), strings.ToLower(title)))
	}
	switch {
	case opts.Header == HeaderNo || len(r.fields) < 2 || r.dictionary != "":
		return nil
	case opts.Header == HeaderYes:
		if h.certain = true; !slices.ContainsFunc(r.fields, func(f string) bool { return !isNumber(f) }) {
			return nil // counts, or the column numbers of pandas
		}
	case h.recognized && len(r.fields) > 2 && !isValue(r.fields[2]), r.fields[0] == "" && len(r.fields) > 2,
		slices.ContainsFunc(r.fields, isChosen):
		h.certain = true
	case slices.ContainsFunc(r.fields, func(f string) bool { return isValue(f) || checkName(f) != nil }):
		return nil
	}
	return h
}

// plainNodeTitle returns "from" for FromNodeId, and "1" for node_1 and for the node1_pub of lnd.
func plainNodeTitle(title string) string {
	title = strings.ToLower(title)
	for _, filler := range []string{"node", "vertex", "id", "pub", "_", "-", ".", " ", ":"} {
		title = strings.ReplaceAll(title, filler, "")
	}
	return title
}

// findNodeTitles returns the indexes of known titles for the two nodes, and whether there are such.
func findNodeTitles(titles []string) (source, target int, found bool) {
	plain := make([]string, min(len(titles), 1000))
	for i := range plain {
		if isWord(titles[i]) {
			plain[i] = plainNodeTitle(titles[i])
		}
	}
	for _, pair := range [][2]string{
		{"source", "target"}, {"source", "destination"}, {"source", "dest"}, {"src", "dst"}, {"src", "dest"},
		{"src", "tgt"}, {"src", "trg"}, {"from", "to"}, {"origin", "destination"}, {"1", "2"},
		{"sender", "receiver"}, {"sender", "recipient"},
	} {
		source, target = slices.Index(plain, pair[0]), slices.Index(plain, pair[1])
		if source >= 0 && target >= 0 {
			return source, target, true
		}
	}
	return 0, 0, false
}

// nodeAttribute returns the end (0 or 1) and the attribute that a title such as source_label stands for, or "".
func nodeAttribute(title string) (end int, name string) {
	owner, name, _ := strings.Cut(strings.ToLower(title), "_")
	end = slices.Index([]string{"source", "target"}, owner)
	if end < 0 || !slices.Contains([]string{"label", "name", "latitude", "longitude", "lat", "lon"}, name) {
		return 0, ""
	}
	return end, name
}

func (h *header) hasNodeAttributes() bool {
	return slices.ContainsFunc(h.titles, func(title string) bool {
		_, name := nodeAttribute(title)
		return name != ""
	})
}

// isOfNodes reports whether the titles are those of a table of nodes, which Gephi exports beside the edges.
func (h *header) isOfNodes() bool {
	return !h.recognized && strings.EqualFold(h.titles[0], "id") &&
		slices.Contains([]string{"label", "name"}, strings.ToLower(h.titles[1]))
}

// confirm makes the header certain if the rows below show that it is one.
func (h *header) confirm(rows []record) {
	hasRowNames := len(rows) > 0 && rows[0].quoted && isInteger(rows[0].fields[0]) ||
		firstColumnCounts(rows, 1)
	if least, most := widths(rows); least == most && most == len(h.titles)+1 && hasRowNames {
		h.titles, h.certain = append([]string{""}, h.titles...), true // R has no title above the row names
	}
	isTitle := func(field string) bool { return slices.Contains(h.titles[:2], field) }
	hasNodes := columnHas(rows, 0, isTitle) || columnHas(rows, 1, isTitle)
	for i := 2; i < len(h.titles) && !h.certain; i++ { // a word above numbers
		h.certain = isWord(h.titles[i]) && columnHas(rows, i, isValue) && !columnHas(rows, i, isWord) &&
			(!hasNodes || slices.Contains(valueNames(), plainTitle(h.titles[i])))
	}
}

// columnHas reports whether some field of a column passes a test.
func columnHas(rows []record, i int, test func(string) bool) bool {
	return slices.ContainsFunc(rows, func(r record) bool { return i < len(r.fields) && test(r.fields[i]) })
}

// A columnPlan says what the fields of an edge list are, by their indexes.
type columnPlan struct {
	titles     []string // nil without a header
	ends       [2]int
	numbers    []numberField
	attributes []attributeField
}

type numberField struct {
	index  int
	column *column
}

// An attributeField has an attribute of one end of the edge.
type attributeField struct {
	index, end int
	name       string
}

// findColumn returns the index of the column with a title or a number, which a flag has given.
func (p *columnPlan) findColumn(flag, name string) (int, error) {
	name = strings.TrimSpace(name)
	number, err := strconv.Atoi(name)
	if err == nil && number >= 1 && (p.titles == nil || number <= len(p.titles)) {
		return number - 1, nil
	}
	hasName := func(title string) bool { return strings.EqualFold(title, name) }
	if i := slices.IndexFunc(p.titles, hasName); i >= 0 {
		return i, nil
	}
	return 0, errNoColumn(flag, name, p.titles)
}

// leadingTitle matches the title of an index, a time or a weight.
var leadingTitle = lazyre.New(`(?i)^(|id|index|unnamed: 0|weight|t|ts|` +
	`(.*[_ .])?(date|time|datetime)(stamp|step|[_ .].*)?)$`)

// findEnds chooses the columns of the nodes. If their titles are unknown, they are the first two after an
// index, a time or a weight.
func (p *columnPlan) findEnds(chosen string) (err error) {
	source, target, found := findNodeTitles(p.titles)
	switch first, second, _ := strings.Cut(chosen, ","); {
	case chosen != "":
		if source, err = p.findColumn("--node-columns", first); err == nil {
			target, err = p.findColumn("--node-columns", second)
		}
	case found:
	case len(p.titles) > 2 && leadingTitle().MatchString(p.titles[0]):
		source, target = 1, 2
	default:
		source, target = 0, 1
	}
	p.ends = [2]int{source, target}
	return err
}

// findTitled plans the other columns under a header, and returns a remark that names those it ignores.
func (p *columnPlan) findTitled(numbers *edgeNumbers, line int) (remark string, err error) {
	chosen := -1
	if numbers.chosen != "" && numbers.chosen != NoColumn {
		if chosen, err = p.findColumn("--edge-column", numbers.chosen); err != nil {
			return "", err
		}
	}
	var ignored []string
	for i, title := range p.titles {
		switch end, name := nodeAttribute(title); {
		case i == chosen:
			p.numbers = append(p.numbers, numberField{i, numbers.named(weightName, title)})
		case i == p.ends[0], i == p.ends[1], title == "":
		case name != "":
			p.attributes = append(p.attributes, attributeField{i, end, name})
		case chosen < 0 && numbers.column(title, "") != nil:
			p.numbers = append(p.numbers, numberField{i, numbers.column(title, "")})
		default:
			ignored = append(ignored, title)
		}
	}
	remark = fmt.Sprintf("line %d was read as a header", line)
	if _, _, found := findNodeTitles(p.titles); !found && len(p.titles) > 2 {
		remark += fmt.Sprintf(" with the nodes in %s and %s", table.Quote(p.titles[p.ends[0]]),
			table.Quote(p.titles[p.ends[1]]))
	}
	if len(ignored) > 0 {
		remark += " (ignored columns: " + quoteAll(ignored) + ")"
	}
	return remark, nil
}
