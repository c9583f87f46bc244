package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
)

// Difference summarizes by how much a metric at a point exceeds the same metric at the point's baseline. It pairs the
// runs that have the same seed, and uses the pairs in which both runs have the metric. So its interval is that of the
// paired t-test.
type Difference struct {
	Stat

	// IsSignificant is true if the confidence interval excludes 0 and is based on enough runs. It is nil if there is
	// no interval.
	IsSignificant *bool `json:"significant"`
}

// assignBaselines gives each point its baseline. That is the point that has the values of --baseline, and that agrees
// with the compared point in all other settings.
func (r *Report) assignBaselines() {
	baselines := make(map[string]*Summary)
	for i, p := range r.Points {
		if r.isBaseline(p) {
			baselines[r.baselineKey(p)] = &r.Points[i]
		}
	}
	for i, p := range r.Points {
		if !r.isBaseline(p) {
			r.Points[i].baseline = baselines[r.baselineKey(p)]
		}
	}
}

// isBaseline reports whether a point has all values of --baseline.
func (r *Report) isBaseline(p Summary) bool {
	for _, axis := range r.design.Swept {
		if v, isFixed := r.design.Baseline[axis.Name]; isFixed && p.Values[axis.Name].Text != v.Text {
			return false
		}
	}
	return true
}

// baselineKey joins the values of the swept settings that --baseline does not name. A point and its baseline have the
// same key.
func (r *Report) baselineKey(p Summary) (key string) {
	for _, axis := range r.design.Swept {
		if _, isFixed := r.design.Baseline[axis.Name]; !isFixed {
			key += p.Values[axis.Name].Text + "\x00"
		}
	}
	return key
}

// difference compares a metric with the point's baseline. It returns nil if the point is a baseline itself, or if no
// pair of runs has the metric.
func (s *Summary) difference(metric string) *Difference {
	var values []float64
	for _, run := range s.Runs {
		if value, ok := s.runDifference(run, metric); ok {
			values = append(values, value)
		}
	}
	if values == nil {
		return nil
	}

	d := &Difference{Stat: StatOf(values)}
	if len(values) < len(s.Runs) {
		d.Runs = len(values)
	}
	if d.CI95 == nil {
		return d
	}

	if NearlyEqual(d.Min, d.Max) { // the differences are equal except for rounding
		d.SD, d.CI95 = new(0.0), new(0.0)
	}
	excludesZero := math.Abs(d.Mean) > *d.CI95
	d.IsSignificant = new(excludesZero && !d.hasTooFewEqualRuns(len(values)))
	return d
}

// runDifference compares a run with the run of the baseline that has the same seed.
func (s *Summary) runDifference(run experiment.Run, metric string) (difference float64, ok bool) {
	if s.baseline == nil {
		return 0, false
	}
	i, found := slices.BinarySearchFunc(s.baseline.Runs, run.Number,
		func(other experiment.Run, number int) int { return other.Number - number })
	if !found {
		return 0, false
	}

	value, has := run.Value(metric)
	base, baseHas := s.baseline.Runs[i].Value(metric)
	if NearlyEqual(value, base) {
		value = base // a rounding error is not a difference
	}
	return value - base, has && baseHas
}

const notSignificant = "n.s."

// differenceText writes a difference in the scale, with its sign and its interval: +0.12±0.31 n.s.
func (c scale) differenceText(d *Difference) string {
	if d == nil {
		return "-"
	}
	words := c.statText(&d.Stat)
	if c.convert(d.Stat).Mean > 0 {
		words = "+" + words
	}
	if d.isMarkedInsignificant() {
		words += " " + notSignificant
	}
	return words
}

// isMarkedInsignificant reports whether the text of a difference ends with "n.s.". A difference that is 0 in all runs
// needs no such mark.
func (d *Difference) isMarkedInsignificant() bool {
	isInsignificant := d.IsSignificant != nil && !*d.IsSignificant
	isZero := d.Min == 0 && d.Max == 0
	return isInsignificant && !isZero
}

// baselineText lists the values of --baseline. wordsOf returns the text for the setting with a name.
func (r *Report) baselineText(wordsOf func(name string) string) string {
	var parts []string
	for _, axis := range r.design.Swept {
		if _, isFixed := r.design.Baseline[axis.Name]; isFixed {
			parts = append(parts, wordsOf(axis.Name))
		}
	}
	return text.Printable(strings.Join(parts, ", "))
}

// explainDifferences returns what a reader needs to know about the differences in these metrics, or "".
func (r *Report) explainDifferences(metrics []measure.Metric) string {
	var hasSingleRun, hasMark, hasEqualRuns bool
	for _, p := range r.Points {
		for _, m := range metrics {
			d := p.difference(m.Name)
			if d == nil {
				continue
			}
			switch {
			case d.IsSignificant == nil:
				hasSingleRun = true
			case d.isMarkedInsignificant():
				hasMark = true
				if *d.CI95 == 0 { // the interval excludes 0, so the mark is for too few equal runs
					hasEqualRuns = true
				}
			}
		}
	}

	var sentences []string
	if hasEqualRuns {
		sentences = append(sentences, fmt.Sprintf("%s: not significant; the 95%% confidence interval includes 0, or "+
			"the differences are equal in fewer than %d runs.", notSignificant, fewestEqualRuns))
	} else if hasMark {
		sentences = append(sentences, notSignificant+": not significant; the 95% confidence interval includes 0.")
	}
	if hasSingleRun {
		sentences = append(sentences, "One run does not show whether a difference is significant.")
	}
	return strings.Join(sentences, " ")
}

// writeDifferences writes the differences from the baseline, in a table with the same layout as the table of points.
func (r *Report) writeDifferences(page text.Page) {
	withValue := func(name string) string { return r.nameOf(name) + " " + valueLabel(name, r.design.Baseline[name]) }
	heading := text.Wrap("Difference from "+r.baselineText(withValue)+", between runs with the same seed:", text.Width)
	page.Printf("\n%s\n\n", strings.Join(heading, "\n"))

	r.differenceTable(r.columns()).Write(page)

	var legend []string
	if explanation := r.explainDifferences(r.columns()); explanation != "" {
		legend = text.Wrap(explanation, text.Width)
	}
	if slices.ContainsFunc(r.columns(), isFraction) {
		legend = append(legend, percentagePoints+": percentage points.")
	}
	if legend != nil {
		page.Printf("\n%s\n", strings.Join(legend, "\n"))
	}
}

// differenceTable returns a table with a row for each point that has a baseline.
func (r *Report) differenceTable(columns []measure.Metric) *text.Table {
	scales := r.scalesOfColumns(columns)
	for k := range scales {
		if scales[k].name == percent {
			scales[k].name = percentagePoints
		}
	}

	return r.pointTable(columns, scales, func(point int, metric string, in scale) string {
		if r.Points[point].baseline == nil {
			return ""
		}
		return in.differenceText(r.Points[point].difference(metric))
	})
}
