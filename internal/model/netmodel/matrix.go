package netmodel

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"gossip/internal/base/text"
	"gossip/internal/files/table"
	"gossip/internal/model/link"
)

// MaxRows limits the rows of a matrix, and the nodes among which all routes are computed.
const MaxRows = 4096

// gap stands for a time that was not measured. It is less than any time.
const gap = link.Gap

// A Matrix has the measured times between places, which are nodes or regions. Its JSON leaves out the times, and has
// only what is needed to assign nodes to rows.
type Matrix struct {
	Size   int      `json:"size"`
	Labels []string `json:"labels,omitempty"` // the labels of the rows and columns; nil if the file has none
	// HasOwnTime says for each row whether its cell on the diagonal has a time, which is the time within the region.
	HasOwnTime []bool `json:"has_own_time"`

	times [][]time.Duration // times[a][b] is the time from place a to place b, or gap
	rowOf map[string]int32  // the row of each label, by labelKey; made at the first use

	title   table.Title // the title of the times
	remarks []string    // what the user should know about how the file was read
}

// ReadMatrix reads a table of times: a matrix with or without labels, its lower triangle, a list with the
// columns from, to and time, or nested objects in JSON. Numbers without a unit have the given unit. If the given
// unit is 0, they have the unit that the header names, or else milliseconds. If columns are given, the file must be a
// list.
func ReadMatrix(r io.Reader, unit time.Duration, columns Columns) (*Matrix, error) {
	t, err := table.Read(r, matrixDialect(), maxFileSize)
	if err != nil {
		return nil, err
	}

	var m *Matrix
	format := timeFormat{unit: unit, isChosen: columns.Time != "", marks: new(table.Marks)}
	switch isJSON := jsonBeginning().MatchString(t.Text()); {
	case isJSON && columns.areGiven():
		err = table.Hinted("omit --node-columns and --edge-column", "the file is JSON, and has no columns to choose")
	case isJSON:
		m, err = readJSON([]byte(t.Text()), format)
	default:
		format.preamble = t.Titles
		m, err = readTable(t, format, columns)
	}
	if err != nil {
		return nil, err
	}
	if err := format.marks.Check(t.Separator); err != nil {
		return nil, err
	}

	hasTime := func(row []time.Duration) bool { return slices.Max(row) != gap }
	if !slices.ContainsFunc(m.times, hasTime) {
		return nil, errors.New("the file has no times: all of its cells are empty or 0")
	}

	for i, row := range m.times {
		m.HasOwnTime = append(m.HasOwnTime, row[i] != gap)
	}
	return m, nil
}

// readTable reads a matrix or a list.
func readTable(t *table.Table, format timeFormat, given Columns) (*Matrix, error) {
	lines, err := readLines(t)
	if err != nil {
		return nil, err
	}
	lines = withoutEmptyLines(lines)
	if len(lines) == 0 {
		return nil, errors.New("the file has no times")
	}

	columns, found, err := findListColumns(lines, given)
	switch {
	case err != nil:
		return nil, err
	case found:
		return readList(lines, columns, given, format)
	case given.areGiven():
		return nil, unknownColumnsError(lines[0], given)
	}

	hasListForm, err := isList(lines)
	if err != nil {
		return nil, err
	}
	if !hasListForm {
		return readGrid(lines, format)
	}
	if err := checkThirdColumn(lines[0]); err != nil {
		return nil, err
	}
	return readList(lines, plainColumns(), given, format)
}

// newMatrix returns a matrix of gaps.
func newMatrix(size int, labels []string) (*Matrix, error) {
	if size > MaxRows {
		return nil, fmt.Errorf("the table has %d nodes or regions, but the limit is %d", size, MaxRows)
	}

	m := &Matrix{Size: size, Labels: labels, times: make([][]time.Duration, size)}
	for i := range m.times {
		m.times[i] = slices.Repeat([]time.Duration{gap}, size)
	}
	return m, nil
}

// labeledMatrix returns a matrix of gaps with a row for each distinct label. Names keep the order
// in which they first appear, and numbers are sorted.
func labeledMatrix(all []string) (*Matrix, error) {
	isKnown := make(map[string]bool)
	var labels []string
	for _, label := range all {
		if key := labelKey(label); !isKnown[key] {
			isKnown[key] = true
			labels = append(labels, label)
		}
	}

	if allIntegers(labels) {
		// Comparing the lengths first sorts the integers by their values.
		slices.SortFunc(labels, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	}
	return newMatrix(len(labels), labels)
}

// labelKey returns the form that all spellings of a label share. It ignores case and the encoding of accents.
func labelKey(label string) string { return strings.ToLower(norm.NFC.String(label)) }

// row returns the row with a label.
func (m *Matrix) row(label string) (row int32, found bool) {
	if m.rowOf == nil {
		m.rowOf = make(map[string]int32)
		for i, known := range m.Labels {
			m.rowOf[labelKey(known)] = int32(i)
		}
	}
	row, found = m.rowOf[labelKey(label)]
	return row, found
}

// withoutEmptyLines removes the lines that have only separators, which spreadsheets write. There is one exception: a
// matrix without labels that has as many lines as columns. Its empty lines are rows without any time, so they stay.
func withoutEmptyLines(lines []table.Row) []table.Row {
	isEmpty := func(l table.Row) bool { return l.Width() == 0 }
	kept := slices.DeleteFunc(slices.Clone(lines), isEmpty)
	if len(kept) == 0 {
		return kept
	}

	first := kept[0].Cells
	isUnlabeledSquare := len(lines) == len(first) && !slices.ContainsFunc(first, isLabel)
	if isUnlabeledSquare {
		return lines
	}
	return kept
}

// hasNames reports whether the matrix has labels that are names, and not only numbers.
func (m *Matrix) hasNames() bool { return !allIntegers(m.Labels) }

// label returns the label of a row for a message.
func (m *Matrix) label(row int) string {
	if m.Labels == nil {
		return "row " + strconv.Itoa(row+1)
	}
	return quoted(m.Labels[row])
}

func allIntegers(words []string) bool {
	for _, word := range words {
		if _, err := strconv.ParseUint(word, 10, 64); err != nil {
			return false
		}
	}
	return true
}

// sizeText describes the size of the matrix for a message.
func (m *Matrix) sizeText() string { return text.Amount(m.Size, "row") }
