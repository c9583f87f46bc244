package main

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"gossip/internal/base/text"
)

// pageWidth is the number of columns of the manual's text.
const pageWidth = 120

// notMeasured stands for a figure that this run does not have. Such a figure is NaN.
const notMeasured = "not measured"

// A table is a Markdown table. Its first row has the titles.
type table [][]string

func newTable(titles ...string) *table { return &table{titles} }

// add adds a row. Missing cells at its end are empty.
func (t *table) add(cells ...string) {
	row := make([]string, len((*t)[0]))
	copy(row, cells)
	*t = append(*t, row)
}

func (t *table) String() string {
	var b strings.Builder
	for i, row := range *t {
		fmt.Fprintf(&b, "| %s |\n", strings.Join(row, " | "))
		if i == 0 {
			fmt.Fprintf(&b, "|%s\n", strings.Repeat("---|", len(row)))
		}
	}
	return b.String()
}

// paragraph formats a text, and breaks it into lines.
func paragraph(format string, args ...any) string {
	return strings.Join(text.Wrap(fmt.Sprintf(format, args...), pageWidth), "\n") + "\n"
}

// listItem is paragraph for an item of a list.
func listItem(format string, args ...any) string {
	return "- " + strings.Join(text.Wrap(fmt.Sprintf(format, args...), pageWidth-2), "\n  ") + "\n"
}

// number writes a figure with so many significant digits: 30,900 or 0.44.
func number(x float64, digits int) string {
	if math.IsNaN(x) || math.IsInf(x, 0) {
		return notMeasured
	}
	if x == 0 {
		return "0"
	}
	x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', digits-1, 64), 64)
	magnitude := int(math.Floor(math.Log10(math.Abs(x)) + 1e-9))
	return text.Fixed(x, max(digits-1-magnitude, 0))
}

// amount is number with a unit.
func amount(x float64, digits int, unit string) string {
	if written := number(x, digits); written != notMeasured {
		return written + " " + unit
	}
	return notMeasured
}

// median returns the median of the values, or NaN if there are none, or one of them is NaN.
func median(values []float64) float64 { return quantile(values, 0.5) }

// quantile is median for any fraction. It interpolates between two values.
func quantile(values []float64, fraction float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	if len(sorted) == 0 || math.IsNaN(sorted[0]) {
		return math.NaN()
	}
	below, part := math.Modf(fraction * float64(len(sorted)-1))
	if part == 0 {
		return sorted[int(below)]
	}
	return (1-part)*sorted[int(below)] + part*sorted[int(below)+1]
}

// medianOf returns the median of a figure of each run.
func medianOf[Run any](runs []Run, figure func(Run) float64) float64 {
	var values []float64
	for _, run := range runs {
		values = append(values, figure(run))
	}
	return median(values)
}

// pairedRatio returns the median of the ratios between a figure of each run and that of the baseline's run at
// the same position. Such runs are close in time, so a change of the machine's speed affects both.
func pairedRatio[Run any](runs, baseline []Run, figure func(Run) float64) float64 {
	return median(pairedRatios(runs, baseline, figure))
}

func pairedRatios[Run any](runs, baseline []Run, figure func(Run) float64) (ratios []float64) {
	for i := range min(len(runs), len(baseline)) {
		ratios = append(ratios, figure(runs[i])/figure(baseline[i]))
	}
	return ratios
}
