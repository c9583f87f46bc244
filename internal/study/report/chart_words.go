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

	runs := text.Count(r.design.Runs, "run")
	caveat := ""
	if partial := r.partialRuns(m); partial != "" {
		runs = "the runs in which " + m.Name + " is defined (" + partial + ")"
		if r.Interrupted {
			runs = "the finished " + strings.TrimPrefix(runs, "the ")
		}
		if slices.ContainsFunc(r.Points, func(p Summary) bool { return p.RunsWith(m.Name) == 1 }) {
			caveat = " A value from a single run has no interval."
		}
	}

	if marks == nil {
		return "Means of " + runs + "."
	}
	return fmt.Sprintf("Means of %s; %s show 95%% confidence intervals (Student's t).%s",
		runs, text.And(marks), caveat)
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

func hasInterval(s render.Series, k int) bool {
	return k >= 0 && k < len(s.Low) && !math.IsNaN(s.Low[k])
}

// partialRuns says how many runs per point have the metric, as in "9 to 10 of 10". It returns "" if all runs have it.
func (r *Report) partialRuns(m sim.Metric) string {
	low, high := r.design.Runs, 0
	for _, p := range r.Points {
		if p.Expects(m) {
			runs := p.RunsWith(m.Name)
			low, high = min(low, runs), max(high, runs)
		}
	}

	if low == r.design.Runs {
		return ""
	}
	counts := text.Thousands(low)
	if high > low {
		counts += " to " + text.Thousands(high)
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

// caption lists the settings that do not vary, except defaults.
func (r *Report) caption() string { return r.captionWith(r.design.TypedFaults()) }

// captionWith is caption with a given list of faults.
func (r *Report) captionWith(faults []string) string {
	var parts []string
	for _, s := range r.Points[0].Settings {
		if r.design.Sweeps(s.Name) {
			continue
		}
		switch {
		case s.Name == "path": // the path belongs to the topology, which is the previous part
			parts[len(parts)-1] += " " + filepath.Base(s.Value.Text)
		case s.Name == "data":
			parts = append(parts, "data "+filepath.Base(s.Value.Text))
		case r.belongsInCaption(s):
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

// belongsInCaption reports whether a caption lists a setting that does not vary. It always lists the size, the topology
// and the protocol. It lists other settings if they were given, except switches and --values.
func (r *Report) belongsInCaption(s scenario.Setting) bool {
	given := r.design.Scenario
	isBasic := s.Name == "num_nodes" || s.Name == "topology" || s.Name == "protocol" || s.Owner == "topology"
	if isBasic || given.Params.Has(s.Name) {
		return true
	}
	flag := strings.ReplaceAll(s.Name, "_", "-")
	return s.Value.Kind != settings.BoolValue && flag != "values" && given.IsGiven(flag)
}

// faultsText lists faults, or counts them if the list is too long for a subtitle.
func faultsText(faults []string) string {
	const maxLength = 100
	if joined := strings.Join(faults, ", "); utf8.RuneCountInString(joined) <= maxLength {
		return joined
	}
	return text.Amount(len(faults), "fault")
}
