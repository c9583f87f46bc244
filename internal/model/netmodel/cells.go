package netmodel

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
	"unicode"

	"gossip/internal/files/table"
	"gossip/internal/model/link"
)

// Limits of the file of a matrix.
const (
	maxFileSize  = 256 << 20 // bytes
	maxListLines = 1 << 20
	maxCells     = (MaxRows + 1) * (MaxRows + 2)
)

// matrixDialect returns how the tables of times are written.
func matrixDialect() table.Dialect {
	isHeader := func(cells []string) bool {
		return len(cells) > 1 && slices.ContainsFunc(cells[1:], isLabel) && !slices.ContainsFunc(cells, isTime)
	}
	return table.Dialect{Separators: "\t;|,", IsComment: isComment, IsHeader: isHeader}
}

// readLines returns the rows of a table.
func readLines(t *table.Table) (lines []table.Row, _ error) {
	cells := 0
	for row, err := range t.Rows {
		if t.Separator == ' ' {
			row.Cells = joinUnits(row.Cells)
		}
		lines, cells = append(lines, row), cells+len(row.Cells)
		if err := cmp.Or(err, table.AtLine(row.Line, checkSize(len(lines), len(row.Cells), cells))); err != nil {
			return nil, err
		}
	}
	hasLastCell := func(r table.Row) bool { return r.Width() == len(r.Cells) || len(r.Cells) == 1 }
	if t.Separator == '|' && !slices.ContainsFunc(lines, hasLastCell) { // a bar closes each line
		for i, r := range lines {
			lines[i].Cells = r.Cells[:len(r.Cells)-1]
		}
	}
	return lines, nil
}

func isComment(text string) bool {
	isRule := strings.Contains(text, "--") && strings.Trim(text, "|-: ") == ""
	return text[0] == '#' || text[0] == '%' || strings.HasPrefix(text, "sep=") || isRule
}

// joinUnits makes "90 ms" one cell.
func joinUnits(cells []string) (joined []string) {
	for _, cell := range cells {
		if last := len(joined) - 1; last >= 0 && isUnit(cell) && isNumber(joined[last]) {
			joined[last] += cell
		} else {
			joined = append(joined, cell)
		}
	}
	return joined
}

// checkSize refuses a table that is too large as soon as a line shows it. Labels add a line and a cell, and a
// final separator one more.
func checkSize(lines, width, cells int) error {
	switch {
	case width > MaxRows+2 || lines > MaxRows+1 && (width < 3 || width >= MaxRows):
		return fmt.Errorf("a matrix can have at most %d rows and columns", MaxRows)
	case lines > maxListLines || cells > maxCells:
		return fmt.Errorf("a list can have at most %d lines and %d cells; write a matrix instead", maxListLines,
			maxCells)
	}
	return nil
}

// unitOf returns the length of a unit of time, or 0 if the word is none.
func unitOf(word string) time.Duration {
	switch strings.ToLower(word) {
	case "s", "sec", "secs", "second", "seconds":
		return time.Second
	case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds":
		return time.Millisecond
	case "us", "µs", "μs", "usec", "usecs", "µsec", "micros", "microsecond", "microseconds":
		return time.Microsecond
	case "ns", "nsec", "nsecs", "nanos", "nanosecond", "nanoseconds":
		return time.Nanosecond
	}
	return 0
}

// isUnit reports whether a word after a number is its unit. In capitals it is rather a label, such as US.
func isUnit(word string) bool { return unitOf(word) > 0 && word == strings.ToLower(word) }

func isNumber(word string) bool {
	_, unit, ok := splitTime(word)
	return ok && unit == 0
}

// splitTime reads a number and the unit after it, which is 0 if there is none.
func splitTime(cell string) (x float64, unit time.Duration, ok bool) {
	end := strings.LastIndexAny(cell, "0123456789.") + 1
	number, unitText := cell[:end], strings.TrimSpace(cell[end:])
	x, ok = table.ParseNumber(number)
	unit = unitOf(unitText)
	return x, unit, ok && (unit > 0 || unitText == "")
}

// isGapWord reports whether a cell says that nothing was measured. Tables often mark their diagonal with x.
func isGapWord(cell string) bool { return table.IsMissing(cell) || strings.EqualFold(cell, "x") }

// timeFormat says how the times of a table are written.
type timeFormat struct {
	unit   time.Duration // of numbers without one
	titles []string      // above the header; they may name the unit
	marks  *table.Marks
}

func isTime(cell string) bool {
	_, _, ok := splitTime(cell)
	return ok
}

// isLabel reports whether a cell is neither a time nor a gap.
func isLabel(cell string) bool { return !isTime(cell) && !isGapWord(cell) }

// parse returns the time in a cell, or gap. Data sets write 0 or -1 for a failed measurement, so these are
// gaps, too. With a unit, 0 is a time.
func (f timeFormat) parse(line int, cell string) (time.Duration, error) {
	x, unit, ok := splitTime(cell)
	switch {
	case !ok && isGapWord(cell), ok && (x == -1 || x == 0 && unit == 0):
		return gap, nil
	case !ok:
		return 0, fmt.Errorf("%s is not a time such as 90, 90ms or 0.09s", quoted(cell))
	case unit == 0:
		unit = f.unit
	}
	f.marks.Add(line, cell)
	ns := math.Round(x * float64(unit))
	if ns < 0 || ns > float64(link.MaxLatency) {
		return 0, fmt.Errorf("%s is not a time from 0 to 1h", quoted(cell))
	}
	return time.Duration(ns), nil
}

// withUnitOf returns the format with the unit at the end of a title such as "rtt (s)" or "rtt_us", unless it
// has a unit already. The default is a unit in the lines above the header, or else milliseconds.
func (f timeFormat) withUnitOf(title string) (timeFormat, error) {
	words := strings.FieldsFunc(strings.ToLower(title), func(r rune) bool { return !unicode.IsLetter(r) })
	if f.unit == 0 && len(words) > 0 {
		last := words[len(words)-1]
		if slices.Contains([]string{"km", "mi", "miles", "distance", "minutes", "hours", "hops"}, last) {
			return f, fmt.Errorf("the header says %s, but the times must be in s, ms, us or ns", quoted(title))
		}
		f.unit = unitOf(last)
	}
	for word := range strings.FieldsSeq(strings.Join(f.titles, " ")) {
		if word = strings.Trim(word, `()[].,;:"`); isUnit(word) && word != "second" {
			f.unit = cmp.Or(f.unit, unitOf(word))
		}
	}
	f.unit = cmp.Or(f.unit, time.Millisecond)
	return f, nil
}
