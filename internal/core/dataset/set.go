package dataset

import (
	"fmt"
	"math"
)

// Table is a list of examples, one per row. The zero value is empty.
type Table struct {
	Features int       // the number of values in each row
	Values   []float64 // the values of all rows, row by row
	Classes  []uint8   // 0 or 1, one for each row
}

// Len returns the number of rows.
func (t *Table) Len() int { return len(t.Classes) }

// Row returns the features of row i.
func (t *Table) Row(i int) []float64 { return t.Values[i*t.Features : (i+1)*t.Features] }

func (t *Table) addRow(from *Table, i int) {
	t.Values = append(t.Values, from.Row(i)...)
	t.Classes = append(t.Classes, from.Classes[i])
}

// pick returns a table with a copy of the given rows.
func (t *Table) pick(rows []int) Table {
	picked := Table{Features: t.Features, Values: make([]float64, 0, len(rows)*t.Features)}
	for _, i := range rows {
		picked.addRow(t, i)
	}
	return picked
}

func (t *Table) swapClasses() {
	for i := range t.Classes {
		t.Classes[i] ^= 1
	}
}

func (t *Table) countClasses() (counts [2]int) {
	for _, class := range t.Classes {
		counts[class]++
	}
	return counts
}

// Limits of a Table.
const (
	MaxFeatures = 10_000    // a model must fit into one packet
	MaxCells    = 4_000_000 // rows times features; each node process reads them all at its start
	MaxValue    = 1e100     // the sum of squares must be finite
)

// Set holds the training and test rows of a Table, ready for learning. It never changes, so goroutines may share it.
//
// Class 0 is the more frequent class of the training rows, so that a model without weights predicts that class.
type Set struct {
	Train, Test Table
}

// testEvery says that one in this many rows is a test row.
const testEvery = 10

// New makes a Set. Rows 1, 11, 21 and so on are the test rows. If these misrepresent the classes, as in a table whose
// classes alternate, the test rows are every tenth row of each class instead. Each class needs at least two rows.
func New(all *Table) (*Set, error) {
	if counts := all.countClasses(); min(counts[0], counts[1]) < 2 {
		return nil, fmt.Errorf("each class needs a row for training and one for testing, but they have %d and %d",
			counts[0], counts[1])
	}

	s := divide(all, false)
	if !s.hasTypicalTest() {
		s = divide(all, true)
	}

	if counts := s.Train.countClasses(); counts[1] > counts[0] {
		s.Train.swapClasses()
		s.Test.swapClasses()
	}

	for column := range all.Features {
		s.standardize(column)
	}
	return s, nil
}

// divide makes every tenth row a test row. With byClass, it counts the rows of each class separately.
func divide(all *Table, byClass bool) *Set {
	var train, test []int
	var seen [2]int // the number of rows so far, by class
	for i, class := range all.Classes {
		position := i
		if byClass {
			position = seen[class]
		}
		seen[class]++

		if position%testEvery == 0 {
			test = append(test, i)
		} else {
			train = append(train, i)
		}
	}
	return &Set{Train: all.pick(train), Test: all.pick(test)}
}

// hasTypicalTest reports whether each class has about the expected number of test rows: from half to twice as many.
func (s *Set) hasTypicalTest() bool {
	train := s.Train.countClasses()
	for class, testRows := range s.Test.countClasses() {
		allRows := testRows + train[class]
		isTooFew := 2*testEvery*testRows < allRows  // testRows < allRows/testEvery / 2, without rounding
		isTooMany := testEvery*testRows > 2*allRows // testRows > allRows/testEvery * 2
		if isTooFew || isTooMany {
			return false
		}
	}
	return true
}

// maxDeviations bounds the magnitude of a standardized value. Only a test row can reach the bound, in a column that
// hardly varies among the training rows.
const maxDeviations = 1e6

// standardize gives a feature the mean 0 and the standard deviation 1 over the training rows. A feature that is
// constant there becomes 0.
func (s *Set) standardize(column int) {
	mean, deviation := s.Train.meanAndDeviation(column)
	for _, t := range []*Table{&s.Train, &s.Test} {
		for i := range t.Len() {
			row := t.Row(i)
			if deviation == 0 {
				row[column] = 0
				continue
			}
			standardized := (row[column] - mean) / deviation
			row[column] = min(max(standardized, -maxDeviations), maxDeviations)
		}
	}
}

// meanAndDeviation returns the mean and the standard deviation of a feature.
func (t *Table) meanAndDeviation(column int) (mean, deviation float64) {
	count := float64(t.Len())

	// The sum is relative to the first value, so that the mean of equal values is exact.
	first := t.Values[column]
	sum := 0.0
	for i := range t.Len() {
		sum += t.Row(i)[column] - first
	}
	mean = first + sum/count

	squares := 0.0
	for i := range t.Len() {
		distance := t.Row(i)[column] - mean
		squares += float64(distance * distance)
	}
	return mean, math.Sqrt(squares / count)
}

// Size holds the dimensions of a Set.
type Size struct {
	TrainingRows int `json:"training_rows"`
	TestRows     int `json:"test_rows"`
	Features     int `json:"features"`
}

// Size returns the numbers of rows and features.
func (s *Set) Size() Size {
	return Size{TrainingRows: s.Train.Len(), TestRows: s.Test.Len(), Features: s.Train.Features}
}

// BaselineError returns the test error of always predicting class 0, which is the more frequent class.
func (s *Set) BaselineError() float64 {
	return float64(s.Test.countClasses()[1]) / float64(s.Test.Len())
}
