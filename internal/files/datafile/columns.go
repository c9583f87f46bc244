package datafile

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"gossip/internal/base/lazyre"
	"gossip/internal/files/table"
)

// A role says what a column is for.
type role int

const (
	numeric     role = iota // it is one feature
	categorical             // it has texts, each of which becomes a feature of 0 and 1
	key                     // it identifies the rows, and is left out
	class
)

// keyName matches names such as patient_id, PassengerId and "Sample code number".
var keyName = lazyre.New(`[a-z]I[dD]$|(?i:(^|\PL)(id|uuid|guid)(\PL|$)|` +
	`(^|\PL|row|user|patient|sample|customer)(id|idx|index|key|code|no|nr|number)\.?$|^(#|row)$)`)

const (
	maxNumericCategories = 20 // that look like numbers, such as 10-19
	manyRows             = 50 // among which the texts of a category would recur
)

// A sample is the first cells of a column, below the header.
type sample struct {
	cells    []string
	distinct int
}

func newSample(rows []table.Row, column int) (s sample) {
	seen := make(map[string]bool)
	for _, row := range rows {
		s.cells, seen[row.Cell(column)] = append(s.cells, row.Cell(column)), true
	}
	s.distinct = len(seen)
	return s
}

// roleOf decides a column that does not have the classes.
func (l layout) roleOf(column int, s sample) role {
	name := ""
	if column < len(l.names) {
		name = l.names[column]
	}
	isSavedIndex := strings.HasPrefix(strings.ToLower(name), "unnamed: 0") // pandas has read the index as a column
	mostlyDiffer := 2*s.distinct > len(s.cells)
	switch {
	case strings.EqualFold(name, "id"), isSavedIndex, column == 0 && l.names != nil && name == "", s.countsRows(column):
		return key
	case s.isText() && !mostlyDiffer, s.mixesCategories():
		return categorical
	case s.isText() && (s.isUnique() || len(s.cells) >= manyRows),
		keyName().MatchString(name) && mostlyDiffer && (!slices.ContainsFunc(s.cells, isFeature) || s.integers() != nil),
		column == 0 && (name == "" || isNumber(name)) && s.looksLikeIDs():
		return key
	}
	return numeric
}

// isText reports whether no cell is a number. Many different cells such as 45% or $3 are rather numbers that need a
// correction.
func (s sample) isText() bool {
	beginsWithLetter := func(cell string) bool {
		first, _ := utf8.DecodeRuneInString(cell)
		return unicode.IsLetter(first) && !isMissing(cell)
	}
	if slices.ContainsFunc(s.cells, isFeature) {
		return false
	}
	return slices.ContainsFunc(s.cells, beginsWithLetter) ||
		s.distinct > 1 && s.distinct <= min(maxNumericCategories, len(s.cells)/2)
}

// mixesCategories reports whether a column has a few different numbers and texts, such as 2, 3, 4 and 5more. The texts
// are too frequent to be mistakes.
func (s sample) mixesCategories() bool {
	texts := 0
	for _, cell := range s.cells {
		if !isFeature(cell) && !isMissing(cell) {
			texts++
		}
	}
	return texts > 2 && 10*texts >= len(s.cells) && s.distinct <= min(maxNumericCategories, len(s.cells)/2)
}

// isUnique reports whether hardly any cell is repeated. Some tables have a few subjects twice.
func (s sample) isUnique() bool { return 10*s.distinct >= 9*len(s.cells) }

// integers returns nil unless all cells are integers without a sign.
func (s sample) integers() []uint64 {
	numbers := make([]uint64, len(s.cells))
	for i, cell := range s.cells {
		var err error
		if numbers[i], err = strconv.ParseUint(cell, 10, 64); err != nil {
			return nil
		}
	}
	return numbers
}

// countsRows reports whether the column has the numbers of the rows. The first may start again, as the index of
// joined tables does.
func (s sample) countsRows(column int) bool {
	const minRows, minRowsOfPart = 4, 50 // fewer could do so by chance
	if column == 0 {
		return len(s.cells) >= minRows && isCount(s.cells[:min(len(s.cells), minRowsOfPart)])
	}
	return len(s.cells) >= 2*minRows && isCount(s.cells)
}

// looksLikeIDs reports whether a column has different integers that mostly ascend, or that have six digits or more.
// A feature such as an income can look the same, so roleOf applies this test only to the first column.
func (s sample) looksLikeIDs() bool {
	const minRows, smallestLongID = 20, 100_000
	ids := s.integers()
	if len(ids) < minRows || !s.isUnique() {
		return false
	}
	ascents := 0
	for i := 1; i < len(ids); i++ {
		if ids[i] > ids[i-1] {
			ascents++
		}
	}
	slices.Sort(ids)
	return 4*ascents >= 3*len(ids) || ids[len(ids)/2] >= smallestLongID
}
