package datafile

import (
	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/core/dataset"
)

// categories numbers the texts of a categorical column from 0, in the order of the rows.
type categories map[string]int

// number returns the number of a cell's category, and adds the category if it is new.
func (c categories) number(cell string) int {
	if _, isKnown := c[cell]; !isKnown {
		c[cell] = len(c)
	}
	return c[cell]
}

// features returns how many features the column becomes, which is usually one per category. A column with at most two
// categories becomes a single feature. This includes a numeric column, which has no categories.
func (c categories) features() int {
	if len(c) <= 2 {
		return 1
	}
	return len(c)
}

// encodeCategories applies one-hot encoding to t: it replaces the number of a category by one feature per category,
// of which one is 1 and the others are 0. Before the encoding, t has one feature per column, and columns[i] holds the
// categories of column i.
func encodeCategories(t *dataset.Table, columns []categories) error {
	features := 0
	for _, c := range columns {
		features += c.features()
	}

	if features == t.Features { // every column stays a single feature
		return nil
	}
	if features > dataset.MaxFeatures || features > dataset.MaxCells/t.Len() {
		return problem.Usagef("with a feature for each category, the table has %s features in %s rows; the maximum is "+
			"%s features and %s numbers", text.Thousands(features), text.Thousands(t.Len()),
			text.Thousands(dataset.MaxFeatures), text.Thousands(dataset.MaxCells)).
			WithHint("remove the columns with the most categories, or " + sampleHint)
	}

	values := make([]float64, features*t.Len())
	at := 0 // the index in values of the first feature that x becomes
	for i, x := range t.Values {
		column := i % len(columns) // t.Values holds one row after another
		width := columns[column].features()
		if width == 1 {
			values[at] = x
		} else {
			category := int(x)
			values[at+category] = 1
		}
		at += width
	}

	t.Features = features
	t.Values = values
	return nil
}
