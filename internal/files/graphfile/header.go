package graphfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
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
		if field != strconv.Itoa(i) {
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
		if !recursAsNode || isTitleOfNumbers(table.ParseTitle(title)) {
			h.certain = true
			return
		}
	}
}

func isTitleOfNumbers(title table.Title) bool {
	return valueRank(title) >= 0 || title.NamesOtherQuantity()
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

// A columnPlan says what each column of an edge list holds.
type columnPlan struct {
	titles     []string // the titles of the columns; nil without a header
	ends       [2]int   // the indexes of the columns of the source and the target
	numbers    []numberField
	attributes []attributeField
	ignored    []string // the titles of the columns that are not read
}

// A numberField is a field that holds a number of the edge.
type numberField struct {
	index  int     // the index of the field in a record
	column *column // where edgeNumbers stores the numbers of this field; nil if they are not kept
}

// An attributeField is a field that holds an attribute of one end of the edge.
type attributeField struct {
	index int // the index of the field in a record
	end   int // 0 for the source, 1 for the target
	name  string
}

// findColumn returns the index of the column that a flag names by its title, or by its number from 1.
func (p *columnPlan) findColumn(flag, name string) (int, error) {
	name = strings.TrimSpace(name)
	number, err := strconv.Atoi(name)
	isInRange := number >= 1 && (p.titles == nil || number <= len(p.titles))
	if err == nil && isInRange {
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

// findEnds chooses the columns of the nodes. chosen is the value of --node-columns. Without that flag and without known
// titles, the nodes are in the first two columns, not counting a leading index, key, time or weight.
func (p *columnPlan) findEnds(chosen string, rows []record) (err error) {
	if chosen != "" {
		first, second, _ := strings.Cut(chosen, ",")
		if p.ends[0], err = p.findColumn("--node-columns", first); err != nil {
			return err
		}
		p.ends[1], err = p.findColumn("--node-columns", second)
		return err
	}

	source, target, found := findNodeTitles(p.titles)
	switch {
	case found:
		p.ends = [2]int{source, target}
	case len(p.titles) > 2 && (leadingTitle().MatchString(p.titles[0]) || hasKeyColumn(rows)):
		p.ends = [2]int{1, 2}
	default:
		p.ends = [2]int{0, 1}
	}
	return nil
}

// hasKeyColumn reports whether the first column identifies the edges: its values are all distinct and occur in neither
// of the next two columns, while these two have names in common. The leaves of a star are distinct too, but there the
// second column has a single value.
func hasKeyColumn(rows []record) bool {
	areDistinct := len(columnSet(rows, 0)) == len(rows)
	recurs := overlap(rows, 0, 1) > 0 || overlap(rows, 0, 2) > 0
	if !areDistinct || recurs {
		return false
	}

	second := columnSet(rows, 1)
	isSharedName := func(field string) bool { return second[field] && isWord(field) }
	return len(second) > 1 && columnHas(rows, 2, isSharedName)
}

// planOtherColumns uses the titles to decide what each column holds, apart from the two columns of the nodes. It
// returns a remark that tells the user how the header was read. line is the line number of the header.
func (p *columnPlan) planOtherColumns(numbers *edgeNumbers, line int) (remark string, err error) {
	chosen := -1 // the index of the column that --edge-column names; -1 if it names none
	if numbers.chosen != "" && numbers.chosen != NoColumn {
		if chosen, err = p.findColumn("--edge-column", numbers.chosen); err != nil {
			return "", err
		}
	}

	for i, title := range p.titles {
		end, name := nodeAttribute(title)
		switch {
		case i == chosen:
			p.numbers = append(p.numbers, numberField{i, numbers.weights(title)})
		case i == p.ends[0], i == p.ends[1], title == "": // skip the nodes, and any column without a title
		case name != "": // a title such as source_label
			p.attributes = append(p.attributes, attributeField{index: i, end: end, name: name})
		case chosen < 0 && numbers.column(title, "") != nil: // a known title of numbers, such as "latency"
			p.numbers = append(p.numbers, numberField{i, numbers.column(title, "")})
		default:
			p.ignored = append(p.ignored, title)
		}
	}
	return p.headerRemark(line), nil
}

// headerRemark says how the header in the given line was read, and names the ignored columns.
func (p *columnPlan) headerRemark(line int) string {
	remark := fmt.Sprintf("line %d was read as a header", line)
	_, _, hasKnownTitles := findNodeTitles(p.titles)
	if !hasKnownTitles && len(p.titles) > 2 {
		source, target := p.titles[p.ends[0]], p.titles[p.ends[1]]
		remark += fmt.Sprintf(" with the nodes in %s and %s", table.Quote(source), table.Quote(target))
	}
	if len(p.ignored) > 0 {
		remark += " (ignored columns: " + quoteAll(p.ignored) + ")"
	}
	return remark
}
