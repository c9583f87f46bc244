package report

import (
	"fmt"
	"math"
	"slices"
	"sort"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/spread"
)

// A population has the values of one metric in some nodes or runs.
type population struct {
	values []float64 // the values, ascending
	size   int       // the number of nodes or runs, including those without a value
}

// populationOf returns the values of a metric in the rows of a point.
func (r *Report) populationOf(p Summary, m measure.Metric) (all population) {
	for x := range r.rowsOf(p, []measure.Metric{m}) {
		all.size++
		if value := x.values[0]; value != nil {
			all.values = append(all.values, value.Mean)
		}
	}

	slices.Sort(all.values)
	return all
}

// missing returns the number of nodes or runs without a value.
func (p population) missing() int { return p.size - len(p.values) }

// fractionUpTo returns the fraction of the nodes or runs whose value is at most x.
func (p population) fractionUpTo(x float64) float64 {
	count := sort.Search(len(p.values), func(i int) bool { return p.values[i] > x })
	return float64(count) / float64(p.size)
}

// A distribution is the population of a point in a table. Its values have the unit of the heading.
type distribution struct {
	population
	heading heading
	in      scale
	of      *Summary
}

// A statistic is a number that describes a distribution.
type statistic struct {
	name, title string // a short name for the heading of a column, and a longer one for a line
	text        func(distribution) string
}

// locationStatistic returns a statistic that lies between the least and the largest value.
func locationStatistic(name, title string, of func(ascending []float64) float64) statistic {
	return statistic{name, title, func(d distribution) string {
		if len(d.values) == 0 {
			return "-"
		}
		return d.in.withDigits(of(d.values), digitsToTell(d.values[0], d.values[len(d.values)-1]))
	}}
}

// percentileStatistic returns the smallest value that a percentage of the values does not exceed.
func percentileStatistic(percent int) statistic {
	name, title := fmt.Sprintf("%d%%", percent), fmt.Sprintf("%dth percentile", percent)
	if percent == 50 {
		name, title = "median", "median"
	}
	return locationStatistic(name, title, func(ascending []float64) float64 {
		return ascending[spread.Rank(percent, len(ascending))-1]
	})
}

func (d distribution) deviationText() string {
	deviation := StatOf(d.values).SD
	if deviation == nil {
		return "-"
	}
	return text.FourDigits(*deviation)
}

// digitsToTell returns how many significant digits show the differences between values from least to most. It is more
// than 4 for values that are close together, such as the estimates of an aggregation.
func digitsToTell(least, most float64) int {
	const usual, ofDifference = 4, 2
	if NearlyEqual(least, most) {
		return usual
	}
	size := max(math.Abs(least), math.Abs(most))
	shared := math.Floor(math.Log10(size)) - math.Floor(math.Log10(most-least)) // the digits that all values share
	return max(usual, int(shared)+ofDifference)
}

// histogramOf returns a statistic for each bin of a histogram, which counts the values in it. rows says what the values
// belong to, such as "nodes".
func histogramOf(all []distribution, rows string) (counts []statistic) {
	bins, hasBins := binsOf(all)
	if !hasBins {
		return nil
	}

	preposition := " in "
	if bins.areSingleValues() {
		preposition = " with "
	}
	for bin := bins.first; bin <= bins.last; bin++ {
		count := func(d distribution) string {
			start := sort.Search(len(d.values), func(i int) bool { return bins.of(d.values[i]) >= bin })
			end := sort.Search(len(d.values), func(i int) bool { return bins.of(d.values[i]) > bin })
			return text.Thousands(end - start)
		}
		counts = append(counts, statistic{title: rows + preposition + bins.title(bin), text: count})
	}
	return counts
}

// A binning divides a range of values into bins of one width. Bin k begins at k times the width.
type binning struct {
	width       float64
	first, last float64 // the numbers of the first and the last bin
	areWhole    bool    // all values are whole numbers
	digits      int     // the significant digits of an edge
}

// edgeRounding is a tolerance, in bins. A value such as 0.3 is on the edge of a bin, although 0.3/0.1 is less than 3.
const edgeRounding = 1e-6

// binsOf returns the bins that some distributions share. There are none if all values are equal.
func binsOf(all []distribution) (b binning, hasBins bool) {
	least, most := math.Inf(1), math.Inf(-1)
	b.areWhole = true
	for _, d := range all {
		if len(d.values) > 0 {
			least, most = min(least, d.values[0]), max(most, d.values[len(d.values)-1])
		}
		hasDecimals := slices.ContainsFunc(d.values, func(x float64) bool { return x != math.Trunc(x) })
		b.areWhole = b.areWhole && !hasDecimals && !d.in.isSymbol // a time or a percentage is whole only by chance
	}
	hasRange := least < most && !math.IsInf(most-least, 0) && !NearlyEqual(least, most)
	if !hasRange {
		return b, false
	}

	b.width = binWidth(most-least, b.areWhole)
	b.digits = digitsToTell(least, most) + 1
	b.first = math.Floor(least/b.width + edgeRounding)
	b.last = math.Floor(most/b.width + edgeRounding)
	if !b.areWhole { // the last bin includes its upper edge, so that a coverage of 100% gets no bin above it
		b.last = math.Ceil(most/b.width-edgeRounding) - 1
	}
	return b, true
}

// of returns the number of the bin that has a value.
func (b binning) of(x float64) float64 { return min(math.Floor(x/b.width+edgeRounding), b.last) }

func (b binning) areSingleValues() bool { return b.areWhole && b.width == 1 }

// title returns the range of a bin, or its only value.
func (b binning) title(bin float64) string {
	from, to := withDigits(bin*b.width, b.digits), withDigits((bin+1)*b.width, b.digits)
	switch {
	case b.areSingleValues():
		return from
	case !b.areWhole && bin == b.last:
		return fmt.Sprintf("[%s, %s]", from, to)
	}
	return fmt.Sprintf("[%s, %s)", from, to)
}

// binWidth returns the least round width that divides a range into few enough bins.
func binWidth(size float64, areWhole bool) float64 {
	const maxBins = 12 // there can be two more, because the range need not begin at an edge
	unit := math.Pow(10, math.Floor(math.Log10(size/maxBins)))
	if areWhole {
		unit = max(unit, 1)
	}

	for i := 0; ; i++ {
		if width := unit * float64(roundFactor(i)); size <= maxBins*width {
			return width
		}
	}
}
