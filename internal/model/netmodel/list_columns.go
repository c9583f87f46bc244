package netmodel

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// Columns chooses the columns of a list, each by its title or by its number from 1. An empty field is detected.
type Columns struct {
	Places string // the value of --node-columns: two columns, separated by a comma
	Time   string // the value of --edge-column
}

func (c Columns) areGiven() bool { return c != Columns{} }

// A list is a table with two places and a time on each line. These patterns match the titles of the places.
var (
	fromTitle = lazyre.New(`(?i)^(from|source|src|origin|sender)(\PL|$)`)
	toTitle   = lazyre.New(`(?i)^(to|target|dst|dest|destination|receiver)(\PL|$)`)
)

// listColumns holds the indexes of the columns of a list.
type listColumns struct{ from, to, time int }

// plainColumns returns the columns of a list that has no others, and whose header does not give another order.
func plainColumns() listColumns { return listColumns{from: 0, to: 1, time: 2} }

// findListColumns returns the columns that the flags choose, and detects the others. Without flags, found is false if
// the table does not show all three, as is the case for a matrix.
func findListColumns(lines []table.Row, given Columns) (c listColumns, found bool, _ error) {
	places, err := findPlaces(lines, given.Places)
	if err != nil {
		return c, false, err
	}
	times, err := findTimes(lines[0], given.Time)
	if err != nil {
		return c, false, err
	}

	// Of three columns, the flags need to choose only the places or only the time.
	if given.areGiven() && len(lines[0].Cells) == 3 {
		if len(places) == 2 && given.Time == "" {
			times = otherColumns(places)
		}
		if len(places) != 2 && len(times) == 1 {
			places = otherColumns(times)
		}
	}

	if len(places) != 2 || len(times) != 1 {
		return c, false, nil
	}
	c = listColumns{from: places[0], to: places[1], time: times[0]}
	overlaps := c.from == c.to || slices.Contains(places, c.time)
	if overlaps && given.areGiven() {
		return c, false, table.Hinted("choose other columns", "the two places and the time must be in three different "+
			"columns, not in columns %d, %d and %d", c.from+1, c.to+1, c.time+1)
	}
	return c, !overlaps, nil
}

// otherColumns returns those of the first three columns that are not taken.
func otherColumns(taken []int) []int {
	return slices.DeleteFunc([]int{0, 1, 2}, func(column int) bool { return slices.Contains(taken, column) })
}

// findPlaces returns the columns of the two places, or nil. chosen is the value of --node-columns.
func findPlaces(lines []table.Row, chosen string) (places []int, _ error) {
	if chosen != "" {
		for name := range strings.SplitSeq(chosen, ",") {
			column, err := chosenColumn(lines[0], "--node-columns", name)
			if err != nil {
				return nil, err
			}
			places = append(places, column)
		}
		return places, nil
	}

	header := lines[0].Cells
	from := columnsMatching(header, fromTitle())
	to := columnsMatching(header, toTitle())
	if from == nil && to == nil {
		return columnsWithSameNames(lines), nil
	}

	from = withoutAttributes(from, header, fromTitle())
	to = withoutAttributes(to, header, toTitle())
	if len(from) != 1 || len(to) != 1 {
		return nil, nil
	}
	return []int{from[0], to[0]}, nil
}

// withoutAttributes reduces several columns to those whose title has no suffix. So it prefers source to source_zone.
func withoutAttributes(columns []int, header []string, title *regexp.Regexp) []int {
	if len(columns) == 1 {
		return columns
	}
	hasSuffix := func(column int) bool { return title.FindString(header[column]) != header[column] }
	return slices.DeleteFunc(columns, hasSuffix)
}

// columnsWithSameNames returns the only two columns of names that have a name in common, or else nil. A matrix has at
// most one column of names, and a column of dates or remarks has no name in common with a column of places.
func columnsWithSameNames(lines []table.Row) (pair []int) {
	body := lines
	if hasTitles := !slices.ContainsFunc(lines[0].Cells, isTime); hasTitles {
		body = lines[1:]
	}

	firstColumnOf := make(map[string]int) // the first column that has each name
	for column := range lines[0].Cells {
		hasTime := func(l table.Row) bool { return isTime(l.Cell(column)) }
		if slices.ContainsFunc(body, hasTime) {
			continue
		}

		for _, l := range body {
			name := l.Cell(column)
			first, isKnown := firstColumnOf[name]
			switch {
			case isGapWord(name), isKnown && first == column:
			case !isKnown:
				firstColumnOf[name] = column
			case pair == nil:
				pair = []int{first, column}
			case pair[0] != first || pair[1] != column: // a second pair of columns could have the places too
				return nil
			}
		}
	}
	return pair
}

// findTimes returns the columns that could have the times. chosen is the value of --edge-column.
func findTimes(header table.Row, chosen string) ([]int, error) {
	if chosen != "" {
		column, err := chosenColumn(header, "--edge-column", chosen)
		return []int{column}, err
	}

	var all, preferred []int
	for column, cell := range header.Cells {
		title := table.ParseTitle(cell)
		if !title.SuggestsTimes() {
			continue
		}

		all = append(all, column)
		if !title.IsSecondary {
			preferred = append(preferred, column)
		}
	}

	if len(all) > 1 {
		return preferred, nil
	}
	return all, nil
}

// columnsMatching returns the indexes of the cells of a header that match a title.
func columnsMatching(header []string, title *regexp.Regexp) (columns []int) {
	for i, cell := range header {
		if title.MatchString(cell) {
			columns = append(columns, i)
		}
	}
	return columns
}

// chosenColumn returns the index of the column that a flag names by its title in any case, or by its number from 1.
func chosenColumn(header table.Row, flag, name string) (int, error) {
	name = strings.TrimSpace(name)
	number, err := strconv.Atoi(name)
	if err == nil && number >= 1 && number <= len(header.Cells) {
		return number - 1, nil
	}

	hasName := func(title string) bool { return strings.EqualFold(title, name) }
	column := slices.IndexFunc(header.Cells, hasName)
	switch {
	case column < 0:
		hint := fmt.Sprintf("give a number from 1 to %d, or one of %s", len(header.Cells), someLabels(header.Cells))
		return 0, table.Hinted(hint, "%s: line %d has no column %s", flag, header.Line, quoted(name))
	case slices.ContainsFunc(header.Cells[column+1:], hasName):
		return 0, table.Hinted("give the number of the column, counted from 1",
			"%s: line %d has several columns %s", flag, header.Line, quoted(name))
	}
	return column, nil
}

// columnsHint begins with the step that always works. With a topology file, the column flags apply only to that file.
const columnsHint = "begin the list with a header that has from, to and only one title of times, such as " +
	"from,to,count,rtt, and give each sample its own line\n" +
	"unless the topology is a file, --node-columns and --edge-column can choose the columns instead"

func unknownColumnsError(first table.Row, given Columns) error {
	hint := columnsHint
	switch {
	case given.Places != "":
		hint = "choose the column of the times with --edge-column"
	case given.Time != "":
		hint = "choose the columns of the places with --node-columns"
	}
	return table.Hinted(hint, "a list needs exactly one column of times and two of places, but line %d does "+
		"not say which of its %d columns these are", first.Line, len(first.Cells))
}

// checkTimeTitle refuses a column of times whose title names a statistic, unless --edge-column has chosen it.
func (c listColumns) checkTimeTitle(first table.Row, given Columns) error {
	title := first.Cells[c.time]
	if given.Time != "" || table.ParseTitle(title).Meaning != table.Statistic {
		return nil
	}

	hint := "use a list with latencies; if the column has them, give it the title rtt or latency\n" +
		fmt.Sprintf("unless the topology is a file, --edge-column %d accepts the column too", c.time+1)
	return table.Hinted(hint, "the title %s says that the column has no latencies", quoted(title))
}

// keep reduces the lines to the columns from, to and time, in this order.
func (c listColumns) keep(lines []table.Row) []table.Row {
	width := len(lines[0].Cells)
	for i, l := range lines {
		if len(l.Cells) == width {
			lines[i].Cells = []string{l.Cells[c.from], l.Cells[c.to], l.Cells[c.time]}
		} else {
			lines[i].Cells = nil // readPairs refuses this line
		}
	}
	return lines
}

// remark tells the user which columns were read. It returns "" for a list that leaves no doubt.
func (c listColumns) remark(first table.Row) string {
	title := first.Cells[c.time]
	hasTitles := isLabel(title)
	isPlain := len(first.Cells) == 3 && c == plainColumns()
	isTitleOfTimes := table.ParseTitle(title).SuggestsTimes()
	if isPlain && (isTitleOfTimes || !hasTitles) {
		return ""
	}

	name := func(column int) string { return strconv.Itoa(column + 1) }
	if hasTitles {
		name = func(column int) string { return quoted(first.Cells[column]) }
	}
	return fmt.Sprintf("read the times in column %s, and the places in %s and %s", name(c.time), name(c.from),
		name(c.to))
}
