package dataset

import (
	"fmt"
	"math"
)

// Table is a list of examples. The zero value has none.
type Table struct {
	Features int
	Values   []float64 // row by row
	Classes  []uint8   // 0 or 1, one for each row
}

// Len returns the number of rows.
func (t *Table) Len() int { return len(t.Classes) }

// Row returns the features of row i.
func (t *Table) Row(i int) []float64 { return t.Values[i*t.Features : (i+1)*t.Features] }

func (t *Table) addRow(from *Table, i int) {
	t.Values, t.Classes = append(t.Values, from.Row(i)...), append(t.Classes, from.Classes[i])
}

// pick returns a table with a copy of some rows.
func (t *Table) pick(rows []int) Table {
	picked := Table{Features: t.Features, Values: make([]float64, 0, len(rows)*t.Features)}
	for _, i := range rows {
		picked.addRow(t, i)
	}
	return picked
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

// Set is a Table that is ready for learning. It never changes, so goroutines may share it.
//
// Class 0 is the more frequent class of the training rows, so that a model without weights predicts that one.
type Set struct {
	Train, Test Table
}

// testEvery is the distance between two test rows.
const testEvery = 10

// New makes a Set. Rows 1, 11, 21 and so on are the test rows. If they misrepresent the classes, as in a table
// whose classes alternate, every tenth row of each class is one instead. Each class needs two rows.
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
		for _, classes := range [][]uint8{s.Train.Classes, s.Test.Classes} {
			for i := range classes {
				classes[i] ^= 1
			}
		}
	}
	for column := range all.Features {
		s.standardize(column)
	}
	return s, nil
}

func divide(all *Table, byClass bool) *Set {
	var train, test []int
	var seen [2]int
	for i, class := range all.Classes {
		position := i
		if byClass {
			position = seen[class]
		}
		if seen[class]++; position%testEvery == 0 {
			test = append(test, i)
		} else {
			train = append(train, i)
		}
	}
	return &Set{Train: all.pick(train), Test: all.pick(test)}
}

// hasTypicalTest reports whether the test rows are between a twentieth and a fifth of each class.
func (s *Set) hasTypicalTest() bool {
	train := s.Train.countClasses()
	for class, count := range s.Test.countClasses() {
		if all := count + train[class]; 2*testEvery*count < all || testEvery*count > 2*all {
			return false
		}
	}
	return true
}

// maxDeviations bounds a standardized value. Only a test row can exceed it, in a column that hardly varies.
const maxDeviations = 1e6

// standardize gives a feature the mean 0 and the standard deviation 1 over the training rows. A feature that is
// constant there becomes 0.
func (s *Set) standardize(column int) {
	train, count := &s.Train, float64(s.Train.Len())
	first, sum, squares := train.Values[column], 0.0, 0.0
	for i := range train.Len() {
		sum += train.Row(i)[column] - first // so that the mean of equal values is exact
	}
	mean := first + sum/count
	for i := range train.Len() {
		distance := train.Row(i)[column] - mean
		squares += float64(distance * distance)
	}
	deviation := math.Sqrt(squares / count)
	for _, t := range []*Table{train, &s.Test} {
		for i := range t.Len() {
			if x := &t.Row(i)[column]; deviation == 0 {
				*x = 0
			} else {
				*x = min(max((*x-mean)/deviation, -maxDeviations), maxDeviations)
			}
		}
	}
}

// Size is how large a Set is.
type Size struct {
	TrainingRows int `json:"training_rows"`
	TestRows     int `json:"test_rows"`
	Features     int `json:"features"`
}

// Size returns the numbers of rows and features.
func (s *Set) Size() Size { return Size{s.Train.Len(), s.Test.Len(), s.Train.Features} }

// BaselineError returns the test error of always predicting the more frequent class.
func (s *Set) BaselineError() float64 {
	return float64(s.Test.countClasses()[1]) / float64(s.Test.Len())
}
