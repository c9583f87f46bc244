package graphfile

import (
	"slices"
	"strconv"
	"strings"

	"gossip/internal/files/table"
)

// A header is the first record of an edge list, if that record may hold the titles of the columns. Such a record may
// also be an edge between two named nodes. Often only the rest of the file shows whether it is a header or an edge.
type header struct {
	line       int
	titles     []string
	recognized bool // the record has known titles for the columns of the nodes
	recurs     bool // some field of the record occurs in the rows below it
	certain    bool // the record is certainly a header, and not an edge
}

// newHeader returns the header for the first record, or nil if that record cannot have titles. rows holds the records
// below it, as far as they are known.
func newHeader(r record, rows []record, opts Options) *header {
	if opts.Header == HeaderNo || len(r.fields) < 2 || r.dictionary != "" {
		return nil
	}
	h := &header{line: r.line, titles: r.fields}
	source, target, found := findNodeTitles(r.fields)
	h.recognized = found

	if opts.Header == HeaderYes {
		// A header of numbers alone holds counts, or the column numbers of pandas. It is skipped, but gives no titles.
		hasText := slices.ContainsFunc(r.fields, func(field string) bool { return !isPlainNumber(field) })
		if !hasText {
			return nil
		}
		h.certain = true
		return h
	}

	// Titles such as node1 and node2 are nodes if one of them recurs below, unless the record has another title.
	recurs := fieldSet(rows)
	h.recurs = slices.ContainsFunc(r.fields, func(field string) bool { return recurs[field] })
	if found && (recurs[r.fields[source]] || recurs[r.fields[target]]) {
		h.recognized = slices.ContainsFunc(r.fields, func(field string) bool {
			return isWord(field) && !recurs[field] && field != r.fields[source] && field != r.fields[target]
		})
	}

	hasThirdTitle := h.recognized && len(r.fields) > 2 && !isAnyNumber(r.fields[2])
	hasUntitledIndex := r.fields[0] == "" && len(r.fields) > 2
	if hasThirdTitle || hasUntitledIndex || slices.ContainsFunc(r.fields, opts.choosesTitle) {
		h.certain = true
		return h
	}

	cannotBeTitle := func(field string) bool {
		return isAnyNumber(field) || hasControls(field) || hasUnmatchedBracket(field)
	}
	if slices.ContainsFunc(r.fields, cannotBeTitle) {
		return nil
	}
	return h
}

// hasColumnNumbers reports whether a record has the titles 0, 1 and so on that pandas gives to unnamed columns. They
// differ from an edge only above a column of names.
func hasColumnNumbers(r record, rows []record) bool {
	isAboveNames := false
	for i, field := range r.fields {
		if digits, _ := integerDigits(field); digits != strconv.Itoa(i) {
			return false
		}
		isAboveNames = isAboveNames || hasOnlyWords(rows, i)
	}
	return isAboveNames
}

// hasNeighborTitles reports whether a record has the titles of an adjacency list, such as node and neighbors.
func hasNeighborTitles(r record) bool {
	return len(r.fields) == 2 && plainNodeTitle(r.fields[0]) == "" && peersTitle().MatchString(r.fields[1])
}

// hasDefaultTitles reports whether the titles are those that R gives to unnamed columns.
func (h *header) hasDefaultTitles() bool {
	return slices.Contains([]string{"V1 V2", "X1 X2"}, h.titles[0]+" "+h.titles[1])
}

// choosesTitle reports whether EdgeColumn or NodeColumns names a column by this title, in any case.
func (o Options) choosesTitle(title string) bool {
	if !isWord(title) {
		return false
	}
	nodeTitles := strings.Split(strings.ToLower(o.NodeColumns), ",")
	return strings.EqualFold(title, o.EdgeColumn) || slices.Contains(nodeTitles, strings.ToLower(title))
}

// plainNodeTitle removes the filler words from a title. It returns "from" for FromNodeId, and "1" both for node_1 and
// for node1_pub, which lnd writes.
func plainNodeTitle(title string) string {
	title = strings.ToLower(title)
	for _, filler := range []string{"node", "vertex", "id", "pub", "_", "-", ".", " ", ":"} {
		title = strings.ReplaceAll(title, filler, "")
	}
	return title
}

// findNodeTitles looks for a known pair of titles for the two nodes, and returns their indexes.
func findNodeTitles(titles []string) (source, target int, found bool) {
	const maxTitles = 1000
	plain := make([]string, min(len(titles), maxTitles))
	for i := range plain {
		if isWord(titles[i]) {
			plain[i] = plainNodeTitle(titles[i])
		}
	}

	isThirdNumber := func(title string) bool { return isInteger(title) && title != "1" && title != "2" }
	knownPairs := [][2]string{
		{"source", "target"}, {"source", "destination"}, {"source", "dest"},
		{"src", "dst"}, {"src", "dest"}, {"src", "tgt"}, {"src", "trg"},
		{"from", "to"}, {"origin", "destination"}, {"1", "2"},
		{"sender", "receiver"}, {"sender", "recipient"},
	}
	for _, pair := range knownPairs {
		source, target = slices.Index(plain, pair[0]), slices.Index(plain, pair[1])
		isSeries := pair[0] == "1" && slices.ContainsFunc(plain, isThirdNumber) // as in node1, node2 and node3
		if source >= 0 && target >= 0 && !isSeries {
			return source, target, true
		}
	}
	return 0, 0, false
}

// nodeAttribute splits a title such as source_label into the end of the edge (0 or 1) and the name of the attribute.
// For any other title, the name is "".
func nodeAttribute(title string) (end int, name string) {
	owner, name, _ := strings.Cut(strings.ToLower(title), "_")
	end = slices.Index([]string{"source", "target"}, owner)
	if end < 0 || !slices.Contains([]string{"label", "name", "latitude", "longitude", "lat", "lon"}, name) {
		return 0, ""
	}
	return end, name
}

// hasNodeAttributes reports whether the header has a title such as source_label.
func (h *header) hasNodeAttributes() bool {
	return slices.ContainsFunc(h.titles, func(title string) bool {
		_, name := nodeAttribute(title)
		return name != ""
	})
}

// isOfNodes reports whether the header belongs to a table of nodes, which Gephi exports beside the table of edges.
func (h *header) isOfNodes() bool {
	return !h.recognized && strings.EqualFold(h.titles[0], "id") &&
		slices.Contains([]string{"label", "name"}, strings.ToLower(h.titles[1]))
}

// confirm sets h.certain if the rows below the header show that it is not an edge.
func (h *header) confirm(rows []record) {
	// R writes no title above the row names, so its header is one field short.
	least, most := widths(rows)
	isOneShort := least == most && most == len(h.titles)+1
	beginsWithQuotedNumber := len(rows) > 0 && rows[0].quoted && isInteger(rows[0].fields[0])
	hasRowNames := beginsWithQuotedNumber || firstColumnCountsFrom(rows, 1)
	if isOneShort && hasRowNames {
		h.titles = append([]string{""}, h.titles...)
		h.certain = true
	}
	if h.certain {
		return
	}

	// A word above a column of numbers shows that the record is a header. But if one of the first two fields recurs as
	// a node, the record looks like an edge, and only a known title such as "weight" outweighs that.
	isLeadingTitle := func(field string) bool { return slices.Contains(h.titles[:2], field) }
	recursAsNode := columnHas(rows, 0, isLeadingTitle) || columnHas(rows, 1, isLeadingTitle)
	for i := 2; i < len(h.titles); i++ {
		title := h.titles[i]
		isWordAboveNumbers := isWord(title) && columnHas(rows, i, isAnyNumber) && !columnHas(rows, i, isWord)
		if !isWordAboveNumbers {
			continue
		}
		parsed := table.ParseTitle(title)
		if !recursAsNode || valueRank(parsed) >= 0 || parsed.NamesOtherQuantity() {
			h.certain = true
			return
		}
	}
}

// columnHas reports whether some field of a column passes a test.
func columnHas(rows []record, i int, test func(string) bool) bool {
	return slices.ContainsFunc(rows, func(r record) bool { return i < len(r.fields) && test(r.fields[i]) })
}

// hasOnlyWords reports whether a column has words, and no numbers.
func hasOnlyWords(rows []record, i int) bool {
	return columnHas(rows, i, isWord) && !columnHas(rows, i, isAnyNumber)
}

// fieldSet returns the distinct fields of all columns.
func fieldSet(rows []record) map[string]bool {
	set := make(map[string]bool)
	for _, r := range rows {
		for _, field := range r.fields {
			set[field] = true
		}
	}
	return set
}
