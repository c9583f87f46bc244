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

// notMeasured is printed for a figure that this run did not measure. The value of such a figure is NaN.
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

// paragraph formats a text like fmt.Sprintf, and wraps it to the width of the page.
func paragraph(format string, args ...any) string {
	lines := text.Wrap(fmt.Sprintf(format, args...), pageWidth)
	return strings.Join(lines, "\n") + "\n"
}

// listItem is like paragraph, but returns an item of a Markdown list.
func listItem(format string, args ...any) string {
	lines := text.Wrap(fmt.Sprintf(format, args...), pageWidth-2)
	return "- " + strings.Join(lines, "\n  ") + "\n"
}

// number formats x with the given number of significant digits, as in 30,900 or 0.44.
func number(x float64, digits int) string {
	if math.IsNaN(x) || math.IsInf(x, 0) {
		return notMeasured
	}
	if x == 0 {
		return "0"
	}

	// Round to the significant digits, and then find out how many of them follow the decimal point.
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(x, 'e', digits-1, 64), 64)
	logarithm := math.Log10(math.Abs(rounded))
	exponent := int(math.Floor(logarithm + 1e-9)) // the logarithm of a power of ten may be slightly too small
	decimals := max(digits-1-exponent, 0)
	return text.Fixed(rounded, decimals)
}

// amount is like number, but appends a unit.
func amount(x float64, digits int, unit string) string {
	if written := number(x, digits); written != notMeasured {
		return written + " " + unit
	}
	return notMeasured
}

// median returns the median of the values. It returns NaN if there are no values or if any value is NaN.
func median(values []float64) float64 { return quantile(values, 0.5) }

// quantile is like median for any fraction from 0 to 1. It interpolates between the two nearest values.
func quantile(values []float64, fraction float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	if len(sorted) == 0 || math.IsNaN(sorted[0]) { // NaNs are sorted first
		return math.NaN()
	}

	whole, part := math.Modf(fraction * float64(len(sorted)-1))
	below := int(whole)
	if part == 0 {
		return sorted[below]
	}
	return (1-part)*sorted[below] + part*sorted[below+1]
}

// medianOf returns the median of figure(run) over all runs.
func medianOf[Run any](runs []Run, figure func(Run) float64) float64 {
	var values []float64
	for _, run := range runs {
		values = append(values, figure(run))
	}
	return median(values)
}

// pairedRatio returns the median of figure(runs[i]) / figure(baseline[i]). The two runs of such a pair are close in
// time, so a change of the machine's speed affects both.
func pairedRatio[Run any](runs, baseline []Run, figure func(Run) float64) float64 {
	return median(pairedRatios(runs, baseline, figure))
}

// pairedRatios returns the ratios of which pairedRatio takes the median. It ignores runs that have no partner.
func pairedRatios[Run any](runs, baseline []Run, figure func(Run) float64) (ratios []float64) {
	for i := range min(len(runs), len(baseline)) {
		ratios = append(ratios, figure(runs[i])/figure(baseline[i]))
	}
	return ratios
}
