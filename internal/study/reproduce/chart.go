package reproduce

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/study/render"
)

// Chart divides our figures by their targets. Where a bar reaches the line at 1, the two agree.
func (r Result) Chart() render.Chart {
	ours := render.Series{Name: fmt.Sprintf("ours, ±%d combined standard errors", MaxDeviation), Apart: true}
	var names []string
	for _, row := range slices.Backward(r.Rows) { // the first row is at the top
		theirs := row.firstTarget()
		ratio, margin := row.Mean/theirs.Value, 0.0
		if row.Mean == theirs.Value || theirs.Value == 0 && !row.Failed {
			ratio = 1 // also if both are 0
		}
		if row.hasOwnTolerance && theirs.Value != 0 {
			margin = (row.Bounds[1] - row.Bounds[0]) / 2 / theirs.Value
		} else if row.Verdict != Unjudged && !row.Exact && row.StdErr != nil && theirs.Value != 0 {
			margin = (MaxDeviation*math.Hypot(*row.StdErr, theirs.StdErr) + row.tolerance) / theirs.Value
		}
		low, high := max(0, ratio-margin), ratio+margin
		if row.isUpperLimit() {
			ratio = row.Mean / row.Bounds[1]
			low, high = ratio, max(ratio, 1)
		}
		names = append(names,
			fmt.Sprintf("%s, %s: %s, ours %s", row.Case, row.name(), theirs.Text, measuredText(row)))
		ours.X, ours.Y = append(ours.X, ratio), append(ours.Y, float64(len(names)))
		ours.Low, ours.High = append(ours.Low, low), append(ours.High, high)
	}
	label := "our result divided by the target"
	if !slices.ContainsFunc(r.Rows, func(row Row) bool { return row.Paper != nil && row.Origin != Measured }) {
		label += " (not from a published table)"
	}
	bars := fmt.Sprintf("±%d combined standard errors, plus the tolerance of an asymptotic formula", MaxDeviation)
	if hasOwnTolerances(r.Rows) {
		ours.Name, bars = "ours, ± the tolerance", "the tolerances of the targets"
	}
	if slices.ContainsFunc(r.Rows, Row.isUpperLimit) {
		bars += ", or the distance to an upper limit"
	}
	runs := text.Amount(r.Runs, "run")
	if slices.ContainsFunc(r.series, func(s series) bool { return s.runs < r.Runs }) {
		runs = "up to " + runs
	}
	return render.Chart{
		Title:    text.Capitalized(r.Title),
		Subtitle: runs + ", " + r.Source,
		Caption:  "Dots show our means divided by their targets. Bars show " + bars + "; exact results have none.",
		Series:   append([]render.Series{ours}, r.targetLines()...),
		X:        render.Axis{Name: "ratio", Label: label}, Y: render.Axis{Name: "row", Names: names},
	}
}

// isUpperLimit reports whether the target is a range from 0.
func (r Row) isUpperLimit() bool { return r.hasOwnTolerance && r.Bounds[0] == 0 && r.Bounds[1] > 0 }

// targetLines returns the line at 1 of Chart, as one series for each origin of targets.
func (r Result) targetLines() (lines []render.Series) {
	for i, row := range r.Rows {
		name := "target: " + cmp.Or(row.Origin.words(), "from "+IndependentSource)
		k := slices.IndexFunc(lines, func(s render.Series) bool { return s.Name == name })
		if k < 0 {
			k, lines = len(lines), append(lines, render.Series{Name: name})
		}
		y := float64(len(r.Rows) - i)
		lines[k].X = append(lines[k].X, 1, 1, math.NaN()) // NaN leaves a gap
		lines[k].Y = append(lines[k].Y, y+0.5, y-0.5, math.NaN())
	}
	return lines
}
