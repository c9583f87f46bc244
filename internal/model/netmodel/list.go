package netmodel

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"gossip/internal/base/text"
	"gossip/internal/files/table"
)

// hasListHeader reports whether a line names the columns of a list.
func hasListHeader(first table.Row) bool {
	return len(first.Cells) == 3 && resemblesTimeTitle(first.Cells[2])
}

// resemblesTimeTitle reports whether a cell is a title such as rtt or rtt_count, and so is unlikely to be a place.
func resemblesTimeTitle(cell string) bool {
	title := table.ParseTitle(cell)
	return title.BeginsLikeTime || title.SuggestsTimes()
}

// isList returns true if a table is a list, and false if it is a matrix. It returns an error if the table could be
// either. A list with more than three columns is an error too: findListColumns has not found its columns.
func isList(lines []table.Row) (bool, error) {
	if headerNamesRows(lines) {
		return false, nil
	}

	header := lines[0].Cells
	last := lines[len(lines)-1].Cells
	if len(header) > 3 && looksLikeWideList(lines) {
		return false, unknownColumnsError(lines[0], Columns{})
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

// headerNamesRows reports whether the first line has the names with which other lines begin, and times are below them.
// Such a table is a matrix, even if it has many more rows than columns.
func headerNamesRows(lines []table.Row) bool {
	columns, body := lines[0].Cells[1:], lines[1:]
	hasSecondName := func(l table.Row) bool { return isLabel(l.Cell(1)) }
	if len(columns) < 2 || slices.ContainsFunc(columns, isTime) || slices.ContainsFunc(body, hasSecondName) {
		return false
	}
	return mostLabelsMatch(firstColumn(body), columns)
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

// readList reads a list that has its places and times in the given columns. flags says which of them the user chose.
func readList(lines []table.Row, columns listColumns, flags Columns, format timeFormat) (*Matrix, error) {
	if err := columns.checkTimeTitle(lines[0], flags); err != nil {
		return nil, err
	}

	remark := columns.remark(lines[0])
	lines = columns.keep(lines)

	title := ""
	if cell := lines[0].Cells[2]; isLabel(cell) { // the first line is a header
		title = cell
		lines = lines[1:]
	}

	m, err := readPairs(lines, format, title)
	if err == nil && remark != "" {
		m.remarks = slices.Insert(m.remarks, 0, remark)
	}
	return m, err
}

// checkThirdColumn refuses a list of three columns whose header has the title of the times in another column.
func checkThirdColumn(first table.Row) error {
	hasTitles := isLabel(first.Cells[2])
	hasMisplacedTimes := slices.ContainsFunc(first.Cells[:2], resemblesTimeTitle) && !hasListHeader(first)
	if hasTitles && hasMisplacedTimes {
		return table.Hinted(columnsHint, "the times of a list must be in the third column, unless the two others "+
			"have the titles from and to")
	}
	return nil
}

// readPairs reads rows of two places and a time. title is the title of the times, which may name their unit.
func readPairs(lines []table.Row, format timeFormat, title string) (*Matrix, error) {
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

	if format, err = m.setTitle(title, format); err != nil {
		return nil, err
	}
	return m, m.setMeans(lines, format)
}

// setMeans gives each direction of a pair the mean of its times in the lines. Gaps do not count.
func (m *Matrix) setMeans(lines []table.Row, format timeFormat) error {
	repeats := make(map[[2]int32]int) // how many times a direction has in addition to its first
	missing := 0                      // the gaps between two different places
	for _, l := range lines {
		latency, err := format.parse(l.Line, l.Cells[2])
		if err != nil {
			return atPair(l, err)
		}

		from, _ := m.row(l.Cells[0])
		to, _ := m.row(l.Cells[1])
		switch sum := &m.times[from][to]; {
		case latency == gap && from == to: // a place needs no time to itself
		case latency == gap:
			missing++
		case *sum == gap:
			*sum = latency
		default:
			*sum += latency // maxListLines times of link.MaxLatency do not overflow
			repeats[[2]int32{from, to}]++
		}
	}

	for pair, count := range repeats {
		m.times[pair[0]][pair[1]] /= time.Duration(1 + count)
	}
	if len(repeats) > 0 {
		m.remarks = append(m.remarks, "averaged the times of "+text.Amount(len(repeats), "repeated pair"))
	}
	if missing > 0 {
		m.remarks = append(m.remarks, "skipped "+text.Amount(missing, "missing time"))
	}
	return nil
}

// atPair says in an error where the row is: by its line number, or by its two places if it is from JSON, and so has no
// line number.
func atPair(l table.Row, err error) error {
	if l.Line == 0 {
		return fmt.Errorf("%s to %s: %w", quoted(l.Cells[0]), quoted(l.Cells[1]), err)
	}
	return table.AtLine(l.Line, err)
}
