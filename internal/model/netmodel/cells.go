package netmodel

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"gossip/internal/files/table"
	"gossip/internal/model/link"
)

// The limits for a matrix file.
const (
	maxFileSize  = 256 << 20 // bytes
	maxListLines = 1 << 20
	maxCells     = maxMatrixLines * maxMatrixWidth

	maxMatrixLines = MaxRows + 1 // includes the line of labels
	maxMatrixWidth = MaxRows + 2 // includes the label of the row, and an empty cell after a final separator
)

// matrixDialect returns how the tables of times are written.
func matrixDialect() table.Dialect {
	// A header has no times, and at least one label. The first cell does not count as that label, because it may be the
	// corner of a matrix.
	isHeader := func(cells []string) bool {
		return len(cells) > 1 && slices.ContainsFunc(cells[1:], isLabel) && !slices.ContainsFunc(cells, isTime)
	}
	return table.Dialect{Separators: "\t;|,", IsComment: isComment, IsHeader: isHeader}
}

// readLines returns the rows of a table. It refuses a table that is too large.
func readLines(t *table.Table) (lines []table.Row, _ error) {
	cells := 0
	for row, err := range t.Rows {
		if err != nil {
			return nil, err
		}
		if t.Separator == ' ' {
			row.Cells = joinUnits(row.Cells)
		}

		lines = append(lines, row)
		cells += len(row.Cells)
		if err := checkSize(len(lines), len(row.Cells), cells); err != nil {
			return nil, table.AtLine(row.Line, err)
		}
	}

	// If a bar closes each line, as in Markdown, then each row ends with an empty cell that is not part of the table.
	if t.Separator == '|' && allRowsEndWithBar(lines) {
		for i, r := range lines {
			lines[i].Cells = r.Cells[:len(r.Cells)-1]
		}
	}
	return lines, nil
}

// allRowsEndWithBar reports whether each row has several cells, of which the last is empty.
func allRowsEndWithBar(rows []table.Row) bool {
	for _, r := range rows {
		if len(r.Cells) == 1 || r.Width() == len(r.Cells) {
			return false
		}
	}
	return true
}

// isComment reports whether a line is a comment, a spreadsheet's "sep=" line, or a horizontal rule such as |---|---|.
func isComment(text string) bool {
	isRule := strings.Contains(text, "--") && strings.Trim(text, "|-: ") == ""
	return text[0] == '#' || text[0] == '%' || strings.HasPrefix(text, "sep=") || isRule
}

// joinUnits joins each number with the unit that follows it, so that "90 ms" is one cell.
func joinUnits(cells []string) (joined []string) {
	for _, cell := range cells {
		last := len(joined) - 1
		if last >= 0 && table.IsUnit(cell) && isNumber(joined[last]) {
			joined[last] += cell
		} else {
			joined = append(joined, cell)
		}
	}
	return joined
}

// checkSize refuses a table that is too large. It gets the numbers of lines and cells so far, and the width of the
// latest line. Whether the table is a matrix or a list of pairs is not known yet, and a list may have more lines.
func checkSize(lines, width, cells int) error {
	canBeList := width >= 3 && width < MaxRows // a list has two places and a time on each line
	switch {
	case width > maxMatrixWidth, lines > maxMatrixLines && !canBeList:
		return fmt.Errorf("a matrix can have at most %d rows and columns", MaxRows)
	case lines > maxListLines || cells > maxCells:
		return fmt.Errorf("a list can have at most %d lines and %d cells; write a matrix instead", maxListLines,
			maxCells)
	}
	return nil
}

// isNumber reports whether a word is a number without a unit.
func isNumber(word string) bool {
	_, unit, ok := splitTime(word)
	return ok && unit == 0
}

// splitTime reads a number and the unit after it. The unit is 0 if the cell has none.
func splitTime(cell string) (x float64, unit time.Duration, ok bool) {
	end := strings.LastIndexAny(cell, "0123456789.") + 1
	number, unitText := cell[:end], strings.TrimSpace(cell[end:])
	x, ok = table.ParseNumber(number)
	unit = table.UnitOf(unitText)
	return x, unit, ok && (unit > 0 || unitText == "")
}

// isGapWord reports whether a cell says that nothing was measured. Tables often mark their diagonal with x.
func isGapWord(cell string) bool { return table.IsMissing(cell) || strings.EqualFold(cell, "x") }

// isTime reports whether a cell is a number, with or without a unit.
func isTime(cell string) bool {
	_, _, ok := splitTime(cell)
	return ok
}

// isLabel reports whether a cell is neither a time nor a gap.
func isLabel(cell string) bool { return !isTime(cell) && !isGapWord(cell) }

// timeFormat says how the times of a table are written.
type timeFormat struct {
	unit     time.Duration // the unit for numbers that are written without one; 0 if it is not known yet
	preamble []string      // the lines above the header, which may name the unit
	isChosen bool          // --edge-column has chosen the column of the times
	marks    *table.Marks  // collects the decimal marks of the numbers
}

// parse returns the time in a cell, or gap. Data sets write 0 or -1 for a failed measurement, so these numbers are
// gaps too. But 0 with a unit, such as 0ms, is a time.
func (f timeFormat) parse(line int, cell string) (time.Duration, error) {
	x, unit, ok := splitTime(cell)
	if !ok {
		if isGapWord(cell) {
			return gap, nil
		}
		return 0, fmt.Errorf("%s is not a time such as 90, 90ms or 0.09s", quoted(cell))
	}
	if x == -1 || (x == 0 && unit == 0) {
		return gap, nil
	}
	f.marks.Add(line, cell)

	if unit == 0 {
		unit = f.unit
	}
	ns := math.Round(x * float64(unit))
	if ns < 0 || ns > float64(link.MaxLatency) {
		return 0, fmt.Errorf("%s is not a time from 0 to 1h", quoted(cell))
	}
	return time.Duration(ns), nil
}

// setTitle reads the cell of the header that describes the times, and returns the format with its unit set.
func (m *Matrix) setTitle(title string, f timeFormat) (timeFormat, error) {
	m.title = table.ParseTitle(title).WithUnitFrom(f.preamble)
	unit, remarks, err := chooseUnit(m.title, f.unit, f.isChosen)

	f.unit = unit
	m.remarks = append(m.remarks, remarks...)
	return f, err
}
