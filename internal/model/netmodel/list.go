package netmodel

import (
	"errors"
	"fmt"
	"regexp"
	"slices"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// A list is a table with two places and a time on each line. These patterns match the titles of its columns.
var (
	fromTitle = lazyre.New(`(?i)^(from|source|src|origin|sender)(\PL|$)`)
	toTitle   = lazyre.New(`(?i)^(to|target|dst|dest|destination|receiver)(\PL|$)`)
	timeTitle = lazyre.New(`(?i)^(rtt|latency|delay|time|ping|weight|value|avg|mean|median|ms)(\PL|$)`)

	// sideTitle matches the title of a column with a statistic or a timestamp, such as rtt_max. If timeTitle matches
	// several columns, those that sideTitle matches too are ruled out.
	sideTitle = lazyre.New(`(?i)^time$|min|max|std|dev|jitter|count|loss|sent|received|stamp`)
)

// keepListColumns reduces a list to the columns from, to and time, in this order. The header must have exactly one
// title for each of the three. Any other table is returned as it is.
func keepListColumns(lines []table.Row) []table.Row {
	header := lines[0].Cells
	from := columnsMatching(header, fromTitle())
	to := columnsMatching(header, toTitle())
	times := columnsMatching(header, timeTitle())
	if len(times) > 1 {
		times = slices.DeleteFunc(times, func(i int) bool { return sideTitle().MatchString(header[i]) })
	}
	if len(from) != 1 || len(to) != 1 || len(times) != 1 {
		return lines
	}

	for i, l := range lines {
		if len(l.Cells) == len(header) {
			lines[i].Cells = []string{l.Cells[from[0]], l.Cells[to[0]], l.Cells[times[0]]}
		} else {
			lines[i].Cells = nil // readPairs refuses this line
		}
	}
	return lines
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

// hasListHeader reports whether a line names the columns of a list.
func hasListHeader(first table.Row) bool {
	return len(first.Cells) == 3 && timeTitle().MatchString(first.Cells[2])
}

// isList returns true if a table is a list, and false if it is a matrix. It returns an error if the table could be
// either. A list with more than three columns is an error too: keepListColumns has failed to reduce it.
func isList(lines []table.Row) (bool, error) {
	header := lines[0].Cells
	last := lines[len(lines)-1].Cells
	if len(header) > 3 && looksLikeWideList(lines) {
		return false, table.Hinted("begin the list with a header in which the two places have the titles from and to, "+
			"the time has the title rtt or latency, and the other columns have titles such as a and b",
			"a list needs exactly one column of times and two of places, but line %d does not say which of its %d "+
				"columns these are", lines[0].Line, len(header))
	}

	if len(header) != 3 || len(last) != 3 {
		return hasListHeader(lines[0]), nil // a malformed list stays a list, so that readPairs reports the bad line
	}

	isTooLongForMatrix := len(lines) > 4 // a matrix with three columns has at most three rows and a header
	if hasListHeader(lines[0]) || isTooLongForMatrix || slices.ContainsFunc(lines, isNamedPair) {
		return true, nil
	}
	return isShortList(lines)
}

// looksLikeWideList reports whether a table with more than three columns is a list.
func looksLikeWideList(lines []table.Row) bool {
	header := lines[0].Cells
	last := lines[len(lines)-1].Cells

	hasPlaceTitles := slices.ContainsFunc(header, fromTitle().MatchString) &&
		slices.ContainsFunc(header[1:], toTitle().MatchString)
	lastHasTwoNames := len(lines) > 1 && len(last) > 3 && isLabel(last[0]) && isLabel(last[1])
	isTooLongForMatrix := len(lines) > len(header)+2 // a matrix has about as many lines as columns
	return hasPlaceTitles || lastHasTwoNames || isTooLongForMatrix
}

// isNamedPair reports whether a line consists of two names and a time.
func isNamedPair(l table.Row) bool {
	if len(l.Cells) != 3 {
		return false
	}
	return isLabel(l.Cells[0]) && isLabel(l.Cells[1]) && isTime(l.Cells[2]) && !isGapWord(l.Cells[2])
}

// isShortList is isList for a table with three columns and at most four lines. Such a table is either a matrix of
// three places, or a list whose places are integers.
func isShortList(lines []table.Row) (bool, error) {
	if len(lines) == 4 && !slices.ContainsFunc(lines[0].Cells, isNumber) {
		lines = lines[1:] // skip a header: the three places of a matrix, or unknown titles of a list
	}

	// In a list, the first two cells of each line are places.
	for _, l := range lines {
		if len(l.Cells) != 3 || !allIntegers(l.Cells[:2]) {
			return false, nil
		}
	}

	switch {
	case len(lines) < 3: // too short for a matrix
		return true, nil
	case hasShortestDiagonal(lines[len(lines)-3:]): // in a matrix, each place is nearest to itself
		return false, nil
	case len(lines) == 3:
		return false, errors.New("three lines of three numbers can be a matrix or a list of pairs; " +
			"give a list the header from,to,time, and the rows of a matrix labels")
	}
	return true, nil // four lines, and the last three are not a matrix
}

// hasShortestDiagonal reports whether each line of a square has its lowest number on the diagonal. In the other cells,
// it ignores zeros and negative numbers, which are gaps.
func hasShortestDiagonal(square []table.Row) bool {
	for i, l := range square {
		onDiagonal, _, _ := splitTime(l.Cells[i])
		for _, cell := range l.Cells {
			if x, _, _ := splitTime(cell); x > 0 && x < onDiagonal {
				return false
			}
		}
	}
	return true
}

// readList reads lines with two places and a time.
func readList(lines []table.Row, format timeFormat) (*Matrix, error) {
	first := lines[0]
	hasTitles := isLabel(first.Cells[2])
	if !hasTitles {
		return readPairs(lines, format, "")
	}

	hasMisplacedTimes := slices.ContainsFunc(first.Cells[:2], timeTitle().MatchString) && !hasListHeader(first)
	if hasMisplacedTimes {
		return nil, errors.New("the times of a list must be in the third column, unless the two others " +
			"have the titles from and to")
	}
	return readPairs(lines[1:], format, first.Cells[2])
}

// readPairs reads rows of two places and a time. title is the title of the times, which may name their unit.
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

// atPair says in an error where the row is: by its line number, or by its two places if it is from JSON, and so has no
// line number.
func atPair(l table.Row, err error) error {
	if l.Line == 0 {
		return fmt.Errorf("%s to %s: %w", quoted(l.Cells[0]), quoted(l.Cells[1]), err)
	}
	return table.AtLine(l.Line, err)
}
