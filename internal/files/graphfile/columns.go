package graphfile

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// planColumns decides from the first rows what each column holds.
func (l *edgeList) planColumns(rows []record) error {
	if l.header != nil {
		isTableOfNodes := l.header.isOfNodes() && l.opts.NodeColumns == "" && l.opts.Format == ""
		if isTableOfNodes {
			return table.Hinted("use the table of the edges, or choose the columns of their ends with --node-columns",
				"the file is a table of nodes, with the columns %s", quoteAll(l.header.titles))
		}
		l.header.confirm(rows)
		if l.header.certain {
			l.plan.titles = l.header.titles
		}
	}

	if err := l.plan.findEnds(l.opts.NodeColumns, rows); err != nil {
		return err
	}
	if l.plan.titles == nil {
		return l.planUntitled(rows)
	}

	l.maxFields = len(l.plan.titles)
	remark, err := l.plan.planOtherColumns(&l.numbers, l.header.line)
	l.remark("%s", remark)

	_, _, hasKnownTitles := findNodeTitles(l.plan.titles)
	l.hasGuessedColumns = !hasKnownTitles && l.opts.NodeColumns == "" && l.plan.ignored != nil
	if l.hasGuessedColumns && l.header.hasDefaultTitles() && l.plan.ends[0] == 0 && l.opts.Format == "" {
		return cmp.Or(err, l.checkFirstColumn(rows))
	}
	return err
}

// planUntitled plans a table without a header. The column after the nodes has the numbers of the edges, and any
// further columns are ignored.
func (l *edgeList) planUntitled(rows []record) error {
	least, most := widths(rows)
	knowsEnds := l.opts.Format == EdgeList || l.opts.NodeColumns != "" || l.hints.konect
	if least >= 3 && hasConnectorColumn(l.sample) && l.opts.NodeColumns == "" {
		l.plan.ends = [2]int{0, 2}
		knowsEnds = true
	}

	if !knowsEnds || l.mayHaveTimes {
		if err := cmp.Or(l.checkFirstColumn(rows), l.checkLaterColumns(rows)); err != nil {
			return err
		}
	}

	l.hasGuessedColumns = !knowsEnds && least > 3
	if !knowsEnds && l.opts.EdgeColumn == "" {
		// Without other evidence, a line may have two nodes and a number. It may have more fields if all rows are
		// equally wide.
		l.maxFields = 3
		if l.hasLineOfCounts() { // the counts are not one of the rows
			least, _ = widths(rows[1:])
		}
		if least == most {
			l.maxFields = max(most, 3)
		}
	}
	return l.planNumberColumn(rows)
}

// planNumberColumn chooses the column of the numbers.
func (l *edgeList) planNumberColumn(rows []record) error {
	_, most := widths(rows)
	if chosen, err := strconv.Atoi(l.opts.EdgeColumn); err == nil {
		if chosen < 1 || chosen > most {
			return errNoColumn("--edge-column", l.opts.EdgeColumn, nil)
		}
		l.plan.numbers = []numberField{{chosen - 1, l.numbers.positional()}}
		return nil
	}

	// The column after the nodes usually has the numbers. If it has text instead, it is ignored.
	afterNodes := slices.Max(l.plan.ends[:]) + 1
	isIgnored := l.opts.EdgeColumn == "" && hasOnlyWords(rows, afterNodes)

	used := afterNodes // the number of leading columns that are read
	if !isIgnored {
		l.plan.numbers = []numberField{{afterNodes, l.numbers.positional()}}
		used++
	}
	if most > used && l.opts.EdgeColumn != NoColumn {
		l.remark("ignored the columns from %d on", used+1)
	}
	return nil
}

// hasConnectorColumn reports whether the second column has only arrows and dashes, as in "1 -> 2".
func hasConnectorColumn(rows []record) bool {
	isOther := func(field string) bool { return !slices.Contains([]string{"-", "--", "->", "<->"}, field) }
	return !columnHas(rows, 1, isOther)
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
