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
	numeric     role = iota // the column is one feature
	categorical             // the column has texts, which are one-hot encoded
	key                     // the column identifies the rows, and is left out
	class                   // the column has the class labels
)

// keyName matches names such as patient_id, PassengerId and "Sample code number".
var keyName = lazyre.New(`[a-z]I[dD]$|(?i:(^|\PL)(id|uuid|guid)(\PL|$)|` +
	`(^|\PL|row|user|patient|sample|customer)(id|idx|index|key|code|no|nr|number)\.?$|^(#|row)$)`)

const (
	// maxNumericCategories limits the categories of a column whose cells look like numbers, such as 10-19.
	maxNumericCategories = 20
	// manyRows is a number of rows that is large enough for the texts of a categorical column to recur.
	manyRows = 50
)

// A sample is the first cells of a column, below the header.
type sample struct {
	cells    []string
	distinct int // the number of different cells
}

func newSample(rows []table.Row, column int) (s sample) {
	seen := make(map[string]bool)
	for _, row := range rows {
		cell := row.Cell(column)
		s.cells = append(s.cells, cell)
		seen[cell] = true
	}
	s.distinct = len(seen)
	return s
}

// roleOf chooses the role of a column other than the column of the class labels.
func (l layout) roleOf(column int, s sample) role {
	name := ""
	if column < len(l.names) {
		name = l.names[column]
	}

	// pandas saves the row index without a name. If it reads such a file back, it calls that column "Unnamed: 0".
	isSavedIndex := strings.HasPrefix(strings.ToLower(name), "unnamed: 0")
	isUnnamedIndex := column == 0 && l.names != nil && name == ""
	if strings.EqualFold(name, "id") || isSavedIndex || isUnnamedIndex || s.countsRows(column) {
		return key
	}

	isText := s.isText()
	mostlyDiffer := 2*s.distinct > len(s.cells)
	if (isText && !mostlyDiffer) || s.mixesCategories() {
		return categorical
	}

	// Weaker signs of a key count only if the column is not categorical.
	hasRealName := name != "" && !isNumber(name)
	switch {
	case isText && (s.isUnique() || len(s.cells) >= manyRows):
		return key
	case keyName().MatchString(name) && mostlyDiffer && s.couldBeKeys():
		return key
	case column == 0 && !hasRealName && s.looksLikeIDs():
		return key
	}
	return numeric
}

// isText reports whether a column has texts and no numbers. Cells that do not begin with a letter, such as 45% or $3,
// count as texts only if they have a few different values. With many values, they are probably numbers that the user
// must correct.
func (s sample) isText() bool {
	if slices.ContainsFunc(s.cells, isFeature) {
		return false
	}

	beginsWithLetter := func(cell string) bool {
		first, _ := utf8.DecodeRuneInString(cell)
		return unicode.IsLetter(first) && !isMissing(cell)
	}
	if slices.ContainsFunc(s.cells, beginsWithLetter) {
		return true
	}
	return s.distinct > 1 && s.hasFewValues()
}

// mixesCategories reports whether a column has a few different numbers and texts, such as 2, 3, 4 and 5more. The texts
// must be too frequent to be mistakes.
func (s sample) mixesCategories() bool {
	texts := 0
	for _, cell := range s.cells {
		if !isFeature(cell) && !isMissing(cell) {
			texts++
		}
	}

	textsAreFrequent := texts > 2 && 10*texts >= len(s.cells) // at least 10% of the cells
	return textsAreFrequent && s.hasFewValues()
}

// hasFewValues reports whether the different cells are few enough to be categories, even if they look like numbers.
func (s sample) hasFewValues() bool {
	return s.distinct <= min(maxNumericCategories, len(s.cells)/2)
}

// couldBeKeys reports whether a column has either no numbers or only unsigned integers.
func (s sample) couldBeKeys() bool {
	return !slices.ContainsFunc(s.cells, isFeature) || s.integers() != nil
}

// isUnique reports whether at least 90% of the cells differ. It tolerates repeats, because some tables list a few
// subjects twice.
func (s sample) isUnique() bool { return 10*s.distinct >= 9*len(s.cells) }

// integers returns the cells as numbers, without the missing ones. It returns nil unless all are unsigned integers.
func (s sample) integers() (numbers []uint64) {
	for _, cell := range s.cells {
		if isMissing(cell) {
			continue
		}
		number, err := strconv.ParseUint(cell, 10, 64)
		if err != nil {
			return nil
		}
		numbers = append(numbers, number)
	}
	return numbers
}

// countsRows reports whether the column holds the row numbers.
func (s sample) countsRows(column int) bool {
	// Fewer rows than these could be consecutive by chance.
	const minRowsInFirstColumn, minRowsElsewhere = 4, 8
	if column > 0 {
		return len(s.cells) >= minRowsElsewhere && isCount(s.cells)
	}

	// Examine only the top of the first column, because the index of concatenated tables restarts with each table.
	const examinedRows = 50
	top := s.cells[:min(len(s.cells), examinedRows)]
	return len(s.cells) >= minRowsInFirstColumn && isCount(top)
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
	mostlyAscend := 4*ascents >= 3*len(ids) // in at least 75% of the rows

	slices.Sort(ids)
	median := ids[len(ids)/2]
	return mostlyAscend || median >= smallestLongID
}
