package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
)

// This file makes the tables of times and of messages, whose values are means over the runs.

// minLinesOfPoint is the least number of lines that a point may use if the points are below each other.
const minLinesOfPoint = 4

// timeDigits is the number of significant digits that shows the time of a row, but not its rounding errors.
const timeDigits = 12

// An excerpt has some of the rows of one or more points. Each row has the values of all points for the first metric,
// then those for the second metric, and so on.
type excerpt struct {
	point *Summary // nil if the excerpt has all points
	rows  []row

	isThinned    bool // the step between the rows is longer than in CSV
	omitsRepeats bool // rows that equal both their neighbors are left out
}

// layoutsOfMeans returns the possible tables, the most readable first: with a column for each point, and then with the
// points below each other. Each comes with confidence intervals, and without them.
func (r *Report) layoutsOfMeans(metrics []measure.Metric) (tables []*rowTable) {
	const maxColumns = 12 // more never fit
	points := r.finishedPoints()
	if len(points)*len(metrics) <= maxColumns && r.canShareRows(points) {
		together := []excerpt{r.excerptOf(points, metrics, maxLines)}
		tables = append(tables, r.tableOfMeans(together, metrics, true), r.tableOfMeans(together, metrics, false))
	}

	var apart []excerpt
	for _, p := range points {
		e := r.excerptOf([]*Summary{p}, metrics, max(maxLines/len(points), minLinesOfPoint))
		e.point = p
		apart = append(apart, e)
	}
	return append(tables, r.tableOfMeans(apart, metrics, true), r.tableOfMeans(apart, metrics, false))
}

// canShareRows reports whether the points have the same messages, or have similar lengths and were all sampled
// at the multiples of one step.
func (r *Report) canShareRows(points []*Summary) bool {
	if r.rowKind() == measure.PerMessage {
		return !slices.ContainsFunc(points, func(p *Summary) bool {
			load, first := p.Setup.Load, points[0].Setup.Load
			return load.Count != first.Count || load.Warmup != first.Warmup
		})
	}

	const maxLengthRatio = 8 // a run that is much shorter than the longest would be over after a row or two
	step, longest := longestStep(points), 0.0
	for _, p := range points {
		longest = max(longest, p.inUnits(p.recordedLength()))
	}

	return !slices.ContainsFunc(points, func(p *Summary) bool {
		multiple := step / p.inUnits(p.step())
		isTooShort := longest > maxLines*step && maxLengthRatio*p.inUnits(p.recordedLength()) < longest
		return isTooShort || !NearlyEqual(multiple, math.Round(multiple))
	})
}

// longestStep returns the longest time between two rows of some point, in rounds or seconds.
func longestStep(points []*Summary) (step float64) {
	for _, p := range points {
		step = max(step, p.inUnits(p.step()))
	}
	return step
}

// excerptOf returns at most limit rows of some points. It takes the shortest round step that allows this, once the
// stretches in which nothing changes are reduced to their ends.
func (r *Report) excerptOf(points []*Summary, metrics []measure.Metric, limit int) excerpt {
	rowsBy := func(factor int) []row { return sharedTimeRows(points, metrics, factor) }
	hasOwnStep := func(p *Summary) bool { return p.inUnits(p.step()) < longestStep(points) }
	isThinned := r.rowKind() == measure.PerTime && slices.ContainsFunc(points, hasOwnStep)
	if r.rowKind() == measure.PerMessage {
		all := sharedMessageRows(points, metrics)
		rowsBy = func(factor int) []row { return everyNthMessage(all, factor) }
	}

	for i := 0; ; i++ {
		e := excerpt{rows: rowsBy(roundFactor(i)), isThinned: isThinned || i > 0}
		if len(e.rows) <= limit {
			return e
		}

		e.rows = withoutRepeats(e.rows)
		e.omitsRepeats = true
		if len(e.rows) <= limit {
			return e
		}
	}
}

// sharedTimeRows returns the rows of some points side by side, with a multiple of their longest step.
func sharedTimeRows(points []*Summary, metrics []measure.Metric, factor int) []row {
	length := func(p *Summary) float64 { return p.inUnits(p.recordedLength()) }
	longest := slices.MaxFunc(points, func(a, b *Summary) int { return cmp.Compare(length(a), length(b)) })
	step := time.Duration(math.Round(longestStep(points) * float64(longest.timeUnit())))
	times := longest.rowTimes(step * time.Duration(factor))

	var ofPoints [][]row
	for _, p := range points {
		rows := p.timeRows(metrics, times)
		end := length(p)
		for i, x := range rows {
			// An aggregation would have gone on converging, so only the first row after its end has its last values.
			isAfterLimit := p.Ends[trace.Expired] > 0 && x.time > end
			isAfterLastRow := p.Aggregates() && i > 0 && rows[i-1].time >= end
			if isAfterLimit || isAfterLastRow {
				clear(x.values)
			}
		}
		ofPoints = append(ofPoints, rows)
	}
	return sideBySide(ofPoints)
}

// sharedMessageRows returns the rows of some points side by side.
func sharedMessageRows(points []*Summary, metrics []measure.Metric) []row {
	var ofPoints [][]row
	for _, p := range points {
		ofPoints = append(ofPoints, p.messageRows(metrics))
	}
	return sideBySide(ofPoints)
}

// sideBySide joins the corresponding rows of several points, as excerpt describes.
func sideBySide(ofPoints [][]row) (joined []row) {
	for i, first := range ofPoints[0] {
		x := row{time: first.time, id: first.id}
		for metric := range first.values {
			for _, rows := range ofPoints {
				x.values = append(x.values, rows[i].values[metric])
			}
		}
		joined = append(joined, x)
	}
	return joined
}

// everyNthMessage returns the first row, the last row, and the rows of the messages whose numbers are multiples of n.
func everyNthMessage(rows []row, n int) (kept []row) {
	for i, x := range rows {
		if i == 0 || i == len(rows)-1 || x.id%n == 0 {
			kept = append(kept, x)
		}
	}
	return kept
}

// withoutRepeats leaves out the rows whose means read like those of both their neighbors.
func withoutRepeats(rows []row) (kept []row) {
	readsAlike := func(a, b *Stat) bool {
		if a == nil || b == nil {
			return a == b
		}
		return withDigits(a.Mean, preciseDigits) == withDigits(b.Mean, preciseDigits)
	}
	equalsNext := func(i int) bool {
		return i >= 0 && i+1 < len(rows) && slices.EqualFunc(rows[i].values, rows[i+1].values, readsAlike)
	}

	for i, x := range rows {
		if !equalsNext(i-1) || !equalsNext(i) {
			kept = append(kept, x)
		}
	}
	return kept
}

// tableOfMeans returns the table for one excerpt of all points, or for an excerpt of each point.
func (r *Report) tableOfMeans(excerpts []excerpt, metrics []measure.Metric, hasIntervals bool) *rowTable {
	t := &rowTable{keys: []heading{{name: "message"}}, shortening: r.shorteningOf(excerpts, metrics)}
	clock := r.scaleOfTimes(excerpts)
	if r.rowKind() == measure.PerTime {
		t.keys = []heading{{name: "time", unit: cmp.Or(clock.name, r.unitOf("time"))}}
	}
	if !hasIntervals && r.design.Runs > 1 {
		t.meaning = "Values are means over the runs."
	}

	scales := r.scalesOfExcerpts(excerpts, metrics)
	for i, m := range metrics {
		t.columns = append(t.columns, r.rowHeading(m, scales[i]))
	}
	if excerpts[0].point == nil {
		t.columns = r.columnsOfPoints(t.columns, r.finishedPoints())
	}

	columnsOfMetric := len(t.columns) / len(metrics)
	for _, e := range excerpts {
		for _, x := range e.rows {
			cells := []string{strconv.Itoa(x.id)}
			if r.rowKind() == measure.PerTime {
				cells[0] = withDigits(x.time/clock.factor, timeDigits)
			}
			for i, value := range x.values {
				cells = append(cells, meanCell(value, scales[i/columnsOfMetric], hasIntervals))
			}
			t.lines = append(t.lines, tableLine{point: e.point, cells: cells})
		}
	}
	return t
}

// scaleOfTimes returns the scale for the times of the rows.
func (r *Report) scaleOfTimes(excerpts []excerpt) scale {
	var times []float64
	for _, e := range excerpts {
		for _, x := range e.rows {
			times = append(times, x.time)
		}
	}
	return symbolScale(r.unitOf("time"), times)
}

// scalesOfExcerpts returns the scale of each metric.
func (r *Report) scalesOfExcerpts(excerpts []excerpt, metrics []measure.Metric) (scales []scale) {
	means := make([][]float64, len(metrics))
	for _, e := range excerpts {
		for _, x := range e.rows {
			columnsOfMetric := len(x.values) / len(metrics)
			for i, value := range x.values {
				if value != nil {
					means[i/columnsOfMetric] = append(means[i/columnsOfMetric], value.Mean)
				}
			}
		}
	}

	for i, m := range metrics {
		scales = append(scales, r.scaleFor(m, means[i]))
	}
	return scales
}

// meanCell writes a mean, which may be nil.
func meanCell(mean *Stat, in scale, hasInterval bool) string {
	if mean != nil && !hasInterval {
		mean = mean.withoutInterval()
	}
	return in.statText(mean)
}

// shorteningOf returns the value of rowTable.shortening.
func (r *Report) shorteningOf(excerpts []excerpt, metrics []measure.Metric) string {
	isThinned := slices.ContainsFunc(excerpts, func(e excerpt) bool { return e.isThinned })
	omitsRepeats := slices.ContainsFunc(excerpts, func(e excerpt) bool { return e.omitsRepeats })
	hasRates := r.rowKind() == measure.PerTime && slices.ContainsFunc(metrics, measure.Metric.IsRate)

	switch {
	case isThinned && hasRates:
		return "Each rate is the mean since the row above"
	case isThinned && omitsRepeats:
		return fmt.Sprintf("Only some %ss are shown, and no repeated rows", r.rowKind())
	case isThinned:
		return fmt.Sprintf("Only some %ss are shown", r.rowKind())
	case omitsRepeats:
		return "Repeated rows are not shown"
	}
	return ""
}
