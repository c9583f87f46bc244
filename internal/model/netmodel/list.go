package netmodel

import (
	"errors"
	"fmt"
	"regexp"
	"slices"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// The titles of the columns of a list.
var (
	fromTitle = lazyre.New(`(?i)^(from|source|src|origin|sender)(\PL|$)`)
	toTitle   = lazyre.New(`(?i)^(to|target|dst|dest|destination|receiver)(\PL|$)`)
	listTitle = lazyre.New(`(?i)^(rtt|latency|delay|time|ping|weight|value|avg|mean|median|ms)(\PL|$)`)

	// sideTitle matches a column that a list has beside that of its times, such as rtt_max.
	sideTitle = lazyre.New(`(?i)^time$|min|max|std|dev|jitter|count|loss|sent|received|stamp`)
)

// keepListColumns reduces a table whose header has exactly one title for each column of a list to these three,
// in their order. It returns any other table as it is.
func keepListColumns(lines []table.Row) []table.Row {
	var columns []int32
	header := lines[0].Cells
	for _, title := range []*regexp.Regexp{fromTitle(), toTitle(), listTitle()} {
		matches := slices.DeleteFunc(countUp(len(header)), func(i int32) bool { return !title.MatchString(header[i]) })
		if len(matches) > 1 && title == listTitle() {
			matches = slices.DeleteFunc(matches, func(i int32) bool { return sideTitle().MatchString(header[i]) })
		}
		if len(matches) != 1 {
			return lines
		}
		columns = append(columns, matches[0])
	}
	for i, l := range lines {
		if len(l.Cells) == len(header) { // readList refuses the others
			lines[i].Cells = []string{l.Cells[columns[0]], l.Cells[columns[1]], l.Cells[columns[2]]}
		} else {
			lines[i].Cells = nil
		}
	}
	return lines
}

// hasListHeader reports whether a line names the columns of a list.
func hasListHeader(first table.Row) bool {
	return len(first.Cells) == 3 && listTitle().MatchString(first.Cells[2])
}

// isList reports whether each line has two places and the time between them.
func isList(lines []table.Row) (bool, error) {
	header := lines[0].Cells
	hasPlaces := slices.ContainsFunc(header, fromTitle().MatchString) &&
		slices.ContainsFunc(header[1:], toTitle().MatchString)
	last := lines[len(lines)-1].Cells
	hasPlaces = hasPlaces ||
		len(lines) > 1 && len(last) > 3 && isLabel(last[0]) && isLabel(last[1]) && !isGapWord(last[1])
	if len(header) > 3 && (hasPlaces || len(lines) > len(header)+2) { // a matrix has fewer lines
		return false, table.Hinted("begin the list with a header in which the two places have the titles from and to, "+
			"the time has the title rtt or latency, and the other columns have titles such as a and b",
			"a list needs exactly one column of times and two of places, but line %d does not say which of its %d "+
				"columns these are", lines[0].Line, len(header))
	}
	if len(lines[0].Cells) != 3 || len(last) != 3 {
		return hasListHeader(lines[0]), nil
	}
	hasTwoNames := func(l table.Row) bool {
		return len(l.Cells) == 3 && isLabel(l.Cells[0]) && isLabel(l.Cells[1]) &&
			!isLabel(l.Cells[2]) && !isGapWord(l.Cells[2])
	}
	if hasListHeader(lines[0]) || len(lines) > 4 || slices.ContainsFunc(lines, hasTwoNames) {
		return true, nil
	}
	if len(lines) == 4 && !slices.ContainsFunc(lines[0].Cells, isNumber) {
		lines = lines[1:] // the header has the names of three places, or unknown titles
	}
	if slices.ContainsFunc(lines, func(l table.Row) bool { return len(l.Cells) != 3 || !allIntegers(l.Cells[:2]) }) {
		return false, nil
	}
	if len(lines) < 3 {
		return true, nil
	}
	// Three lines of three numbers can be either. In a matrix, each place is nearest to itself.
	isMatrix := true
	for i, l := range lines[len(lines)-3:] {
		own, _, _ := splitTime(l.Cells[i])
		isMatrix = isMatrix && !slices.ContainsFunc(l.Cells, func(cell string) bool {
			x, _, _ := splitTime(cell)
			return x > 0 && x < own
		})
	}
	if !isMatrix && len(lines) == 3 {
		return false, errors.New("three lines of three numbers can be a matrix or a list of pairs; " +
			"give a list the header from,to,time, and the rows of a matrix labels")
	}
	return !isMatrix, nil
}

// readList reads lines with two places and a time.
func readList(lines []table.Row, format timeFormat) (*Matrix, error) {
	title := ""
	if isLabel(lines[0].Cells[2]) {
		if slices.ContainsFunc(lines[0].Cells[:2], listTitle().MatchString) && !hasListHeader(lines[0]) {
			return nil, errors.New("the times of a list must be in the third column, unless the two others " +
				"have the titles from and to")
		}
		title, lines = lines[0].Cells[2], lines[1:]
	}
	return readPairs(lines, format, title)
}

// readPairs reads rows of two places and a time, whose title may name the unit.
func readPairs(lines []table.Row, format timeFormat, title string) (*Matrix, error) {
	format, err := format.withUnitOf(title)
	if err != nil {
		return nil, err
	}
	var places []string
	for _, l := range lines {
		if len(l.Cells) != 3 || l.Cells[0] == "" || l.Cells[1] == "" {
			return nil, atPair(l, errors.New("a list needs two places and a time on each line"))
		}
		places = append(places, l.Cells[:2]...)
	}
	m, err := labeledMatrix(places)
	if err != nil {
		return nil, err
	}
	for _, l := range lines {
		from, _ := m.row(l.Cells[0])
		to, _ := m.row(l.Cells[1])
		entry := &m.times[from][to]
		if *entry != gap {
			return nil, atPair(l, table.Hinted("keep one time for each direction, such as the mean",
				"the time from %s to %s is given twice", quoted(l.Cells[0]), quoted(l.Cells[1])))
		}
		if *entry, err = format.parse(l.Line, l.Cells[2]); err != nil {
			return nil, atPair(l, err)
		}
	}
	return m, nil
}

// atPair adds the line of a row to an error, or its places if it is from JSON.
func atPair(l table.Row, err error) error {
	if l.Line == 0 {
		return fmt.Errorf("%s to %s: %w", quoted(l.Cells[0]), quoted(l.Cells[1]), err)
	}
	return table.AtLine(l.Line, err)
}
