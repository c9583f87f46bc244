package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/sim"
	"gossip/internal/study/render"
)

// metricLabel names a metric on an axis. The unit is "" if the name implies it, and for fractions.
func (r *Report) metricLabel(m sim.Metric) (name, unit string) {
	if m.Unit != "time" {
		return m.Axis, ""
	}
	short := map[string]string{
		"t_avg": "mean delivery time", "t_last": "time to last delivery", "end_time": "run duration",
		"detect_first": "time to first detection", "detect_dead": "time until declared dead",
		"detect_last": "time until all nodes know", "t_agree": "convergence time",
	}[m.Name]
	if m.Owner() != "" {
		short = text.Words(m.Name)
	}
	return cmp.Or(short, "time "+m.Axis), " (" + r.unitOf("time") + ")"
}

// explainCurves returns the text below a plot of the metric: what its curves and bands are, and which runs
// they leave out.
func (r *Report) explainCurves(m sim.Metric, curves []render.Series) string {
	if r.design.Runs == 1 {
		explanation := "Each value is from a single run, so there are no confidence intervals."
		if r.partialRuns(m) != "" {
			explanation += " Runs in which " + m.Name + " is undefined are left out."
		}
		return explanation
	}
	var marks []string
	if slices.ContainsFunc(curves, hasBand) {
		marks = append(marks, "bands")
	}
	if slices.ContainsFunc(curves, hasBar) {
		marks = append(marks, "bars")
	}
	runs, caveat := text.Count(r.design.Runs, "run"), ""
	if partial := r.partialRuns(m); partial != "" {
		runs = "the runs in which " + m.Name + " is defined (" + partial + ")"
		if r.Interrupted {
			runs = "the finished " + strings.TrimPrefix(runs, "the ")
		}
		if slices.ContainsFunc(r.Points, func(p Summary) bool { return p.RunsWith(m.Name) == 1 }) {
			caveat = " A value from a single run has no interval."
		}
	}
	return fmt.Sprintf("Means of %s; %s show 95%% confidence intervals (Student's t).%s",
		runs, text.And(marks), caveat)
}

// hasBand reports whether two consecutive points of a curve have a value.
func hasBand(s render.Series) bool {
	for k := range s.Y {
		if hasValue(s, k) && hasValue(s, k+1) {
			return true
		}
	}
	return false
}

// hasBar reports whether a point of a curve stands alone, so that its interval is drawn as a bar.
func hasBar(s render.Series) bool {
	for k := range s.Y {
		if hasValue(s, k) && !hasValue(s, k-1) && !hasValue(s, k+1) {
			return true
		}
	}
	return false
}

func hasValue(s render.Series, k int) bool { return k >= 0 && k < len(s.Y) && !math.IsNaN(s.Y[k]) }
