package report

import (
	"cmp"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// metricLabel returns the name of a metric on an axis, and its unit in parentheses. Only times have a unit here: the
// names of the other metrics imply theirs, and newAxis adds the percent sign of fractions.
func (r *Report) metricLabel(m sim.Metric) (name, unit string) {
	if m.Unit != "time" {
		return m.Axis, ""
	}

	shortNames := map[string]string{
		"t_avg":        "mean delivery time",
		"t_last":       "time to last delivery",
		"end_time":     "run duration",
		"detect_first": "time to first detection",
		"detect_dead":  "time until declared dead",
		"detect_last":  "time until all nodes know",
		"t_agree":      "convergence time",
	}
	short := shortNames[m.Name]
	if m.Owner() != "" { // a protocol or a membership has declared the metric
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

	runs := text.Count(r.design.Runs, "run")
	partial := r.partialRuns(m)
	switch {
	case partial != "" && r.Interrupted:
		runs = "the finished runs in which " + m.Name + " is defined (" + partial + ")"
	case partial != "":
		runs = "the runs in which " + m.Name + " is defined (" + partial + ")"
	}

	var marks []string
	if slices.ContainsFunc(curves, hasBand) {
		marks = append(marks, "bands")
	}
	if slices.ContainsFunc(curves, hasBar) {
		marks = append(marks, "bars")
	}
	if marks == nil {
		return "Means of " + runs + "."
	}

	explanation := fmt.Sprintf("Means of %s; %s show 95%% confidence intervals (Student's t).", runs, text.And(marks))
	hasSingleRun := func(p Summary) bool { return p.RunsWith(m.Name) == 1 }
	if partial != "" && slices.ContainsFunc(r.Points, hasSingleRun) {
		explanation += " A value from a single run has no interval."
	}
	return explanation
}

// hasBand reports whether two consecutive points of a curve have an interval.
func hasBand(s render.Series) bool {
	for k := range s.Y {
		if hasInterval(s, k) && hasInterval(s, k+1) {
			return true
		}
	}
	return false
}

// hasBar reports whether some point of a curve has an interval while its neighbors have none. Such an interval is drawn
// as a bar.
func hasBar(s render.Series) bool {
	for k := range s.Y {
		if hasInterval(s, k) && !hasInterval(s, k-1) && !hasInterval(s, k+1) {
			return true
		}
	}
	return false
}

// hasInterval reports whether point k of a curve is drawn with a confidence interval. k may be out of range.
func hasInterval(s render.Series, k int) bool {
	return k >= 0 && k < len(s.Low) && !math.IsNaN(s.Low[k]) && !s.IsCutShort(k)
}

// partialRuns says how many runs per point have the metric, as in "9 to 10 of 10". It returns "" if all runs have it.
func (r *Report) partialRuns(m sim.Metric) string {
	fewest, most := r.design.Runs, 0
	for _, p := range r.Points {
		if p.Expects(m) {
			runs := p.RunsWith(m.Name)
			fewest, most = min(fewest, runs), max(most, runs)
		}
	}

	if fewest == r.design.Runs {
		return ""
	}
	counts := text.Thousands(fewest)
	if most > fewest {
		counts += " to " + text.Thousands(most)
	}
	return counts + " of " + text.Thousands(r.design.Runs)
}

// curveName lists the values of the swept settings, except the setting x.
func curveName(d *experiment.Design, values scenario.Combination, x string) string {
	var parts []string
	for _, axis := range d.Swept {
		if axis.Name == x {
			continue
		}
		parts = append(parts, d.Scenario.SettingText(axis.Name, values[axis.Name]))
	}
	return strings.Join(parts, ", ")
}

// subtitle lists the settings that do not vary (see belongsInSubtitle), the faults, and the number of runs.
func (r *Report) subtitle() string { return r.subtitleWith(r.design.TypedFaults()) }

// subtitleWith is subtitle with a given list of faults.
func (r *Report) subtitleWith(faults []string) string {
	var parts []string
	for _, s := range r.Points[0].Settings {
		isGivenFlag := s.IsTopologyFlag() && r.design.Scenario.IsGiven(strings.ReplaceAll(s.Name, "_", "-"))
		isOfSweptTopology := s.Owner == "topology" && r.design.Sweeps("topology") && !isGivenFlag
		if r.design.Sweeps(s.Name) || isOfSweptTopology {
			continue
		}
		switch {
		case s.Name == "path": // the path belongs to the topology, which is the previous part
			parts[len(parts)-1] += " " + filepath.Base(s.Value.Text)
		case s.Name == "data":
			parts = append(parts, "data "+filepath.Base(s.Value.Text))
		case r.belongsInSubtitle(s):
			parts = append(parts, r.design.Scenario.SettingText(s.Name, s.Value))
		}
	}

	if len(faults) > 0 {
		parts = append(parts, faultsText(faults))
	}
	if r.design.Scenario.IsSynchronous() {
		parts = append(parts, "synchronous")
	}
	if r.Interrupted {
		parts = append(parts, r.interruptedText())
	} else {
		parts = append(parts, text.Amount(r.design.Runs, "run"))
	}
	return strings.Join(parts, ", ")
}

// belongsInSubtitle reports whether the subtitle lists a setting that does not vary. The subtitle always lists the
// number of nodes, the topology with its parameters, and the protocol. It lists other settings if they were given,
// except switches and --values.
func (r *Report) belongsInSubtitle(s scenario.Setting) bool {
	isBasic := s.Name == "num_nodes" || s.Name == "topology" || s.Name == "protocol" || s.Owner == "topology"
	if isBasic || r.design.Scenario.IsGivenParam(s.Name) {
		return true
	}
	flag := strings.ReplaceAll(s.Name, "_", "-")
	return s.Value.Kind != settings.BoolValue && flag != "values" && r.design.Scenario.IsGiven(flag)
}

// faultsText lists faults, or counts them if the list is too long for a subtitle.
func faultsText(faults []string) string {
	const maxLength = 100
	if joined := strings.Join(faults, ", "); utf8.RuneCountInString(joined) <= maxLength {
		return joined
	}
	return text.Amount(len(faults), "fault")
}
