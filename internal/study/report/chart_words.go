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
	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// metricLabel returns the name of a metric on an axis, and its unit in parentheses unless the name implies it.
func (r *Report) metricLabel(m measure.Metric) (name, unit string) {
	switch {
	case m.Unit == "time":
		unit = " (" + r.unitOf("time") + ")"
	case hasUsersUnit(m):
		unit = " (" + m.Unit + ")"
	}
	return MetricLabel(m), unit
}

// MetricLabel returns the name of a metric in words.
func MetricLabel(m measure.Metric) string {
	switch {
	case m.Unit == "time":
		return timeLabel(m)
	case hasUsersUnit(m), measure.IsUsersMetric(m.Base()):
		return text.Words(m.Axis)
	}
	return m.Axis
}

// timeLabel returns the name of a time on an axis.
func timeLabel(m measure.Metric) string {
	if m.Owner() != "" { // a plug-in has declared the metric
		return text.Words(m.Name)
	}
	return cmp.Or(m.Label, "time "+m.Axis)
}

// explainCurves returns the text below a plot of the metrics: what its curves and bands are, and which runs they leave
// out.
func (r *Report) explainCurves(curves []render.Series, metrics ...measure.Metric) string {
	partial := slices.DeleteFunc(slices.Clone(metrics), func(m measure.Metric) bool { return r.partialRuns(m) == "" })
	runs := text.Count(r.design.Runs, "run")
	if len(partial) == 0 {
		return r.explainMeans(runs, curves)
	}
	if r.design.Runs == 1 {
		names := text.Or(scenario.MetricNames(partial))
		return r.explainMeans(runs, curves) + " Runs in which " + names + " is undefined are left out."
	}

	var conditions []string
	for _, m := range partial {
		conditions = append(conditions, "in which "+m.Name+" is defined ("+r.partialRuns(m)+")")
	}
	runs = "the runs "
	if r.Interrupted {
		runs = "the finished runs "
	}
	explanation := r.explainMeans(runs+strings.Join(conditions, ", and of those "), curves)

	hasIntervals := slices.ContainsFunc(curves, hasBand) || slices.ContainsFunc(curves, hasBar)
	hasSingleRun := func(p Summary) bool { return p.RunsWith(partial[0].Name) == 1 }
	if hasIntervals && slices.ContainsFunc(r.Points, hasSingleRun) {
		explanation += " A value from a single run has no interval."
	}
	return explanation
}

// explainMeans says that the curves are means, and what their bands and bars are. runs describes the runs of a mean.
func (r *Report) explainMeans(runs string, curves []render.Series) string {
	if r.design.Runs == 1 {
		return "Each value is from a single run, so there are no confidence intervals."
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
	return fmt.Sprintf("Means of %s; %s show 95%% confidence intervals (Student's t).", runs, text.And(marks))
}

// runsText describes the runs of a point, as in "20 runs".
func (r *Report) runsText() string {
	if r.Interrupted {
		return "the finished runs"
	}
	return text.Count(r.design.Runs, "run")
}

// caveatsText returns the end of a caption: the caveats that a table of the figures' metrics would have.
func (r *Report) caveatsText(figures []Figure) (ending string) {
	var shown []string
	for _, f := range figures {
		shown = append(shown, r.metricsBehind(f)...)
	}

	for _, caveat := range r.unmarked(r.caveats(shown), r.pointLabel) {
		ending += " " + caveat.Sentence()
	}
	return ending
}

// metricsBehind names the metrics whose caveats apply to a figure.
func (r *Report) metricsBehind(f Figure) []string {
	switch {
	case f.kind == timelineFigure:
		return []string{"false_positives"}
	case f.kind == seriesFigure && f.clock == delayClock:
		return []string{r.reachMetric()}
	}
	return scenario.MetricNames(append(slices.Concat(f.plots...), f.metrics()...))
}

// omittedRowsText returns the end of a caption if a figure leaves out live nodes, messages or runs. Otherwise it
// returns "". counted is the number of those that it represents.
func (r *Report) omittedRowsText(f Figure, counted int) string {
	per := r.design.Scenario.Per
	all := 0
	for _, p := range r.pointsAlong(f) {
		switch per {
		case measure.PerRun:
			all += len(p.Runs)
		case measure.PerMessage:
			all += p.measuredMessages()
		default:
			for _, run := range p.Runs {
				all += run.Live
			}
		}
	}

	if counted >= all {
		return ""
	}
	rows := map[measure.Per]string{
		measure.PerRun: "runs", measure.PerMessage: "messages", measure.PerNode: "live nodes of all runs",
	}
	return fmt.Sprintf(" The plot leaves out %s of the %s %s, which have no measured value.",
		text.Thousands(all-counted), text.Thousands(all), rows[per])
}

// hasBand reports whether two consecutive points of a curve have an interval.
func hasBand(s render.Series) bool {
	for k := range s.Y {
		if !s.HasBars() && hasInterval(s, k) && hasInterval(s, k+1) {
			return true
		}
	}
	return false
}

// hasBar reports whether some interval of a curve is drawn as a bar. That includes an interval whose neighbors have
// none.
func hasBar(s render.Series) bool {
	for k := range s.Y {
		isAlone := !hasInterval(s, k-1) && !hasInterval(s, k+1)
		if hasInterval(s, k) && (isAlone || s.HasBars()) {
			return true
		}
	}
	return false
}

// hasInterval reports whether point k of a curve is drawn with a confidence interval. k may be out of range.
func hasInterval(s render.Series, k int) bool {
	isSetApart := s.IsCutShort(k) && s.Labels == nil
	return k >= 0 && k < len(s.Low) && !math.IsNaN(s.Low[k]) && !isSetApart
}

// partialRuns says how many runs per point have the metric, as in "9 to 10 of 10". It returns "" if all runs have it.
func (r *Report) partialRuns(m measure.Metric) string {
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
func (f Figure) curveName(d *experiment.Design, values scenario.Combination, x string) string {
	var parts []string
	for _, axis := range d.Swept {
		if axis.Name == x {
			continue
		}
		parts = append(parts, d.Scenario.SettingText(axis.Name, f.spelled(axis.Name, values[axis.Name])))
	}
	return strings.Join(parts, ", ")
}

// subtitle lists the settings that do not vary (see belongsInSubtitle), the faults, and the number of runs.
func (r *Report) subtitle() string { return r.subtitleWith(r.design.TypedFaults()) }

// subtitleWith is subtitle with a given list of faults.
func (r *Report) subtitleWith(faults []string) string {
	labelOf := func(s scenario.Setting) string { return paperSetting(r.design.Scenario, s.Name, s.Value) }

	var parts []string
	for _, s := range r.listedSettings() {
		isGivenFlag := s.IsTopologyFlag() && r.design.Scenario.IsGiven(strings.ReplaceAll(s.Name, "_", "-"))
		isOfSweptTopology := s.Owner == "topology" && r.design.Sweeps("topology") && !isGivenFlag
		dependsOnSize := s.Owner == "topology" && r.followsSweep(s)
		if r.design.Sweeps(s.Name) || isOfSweptTopology || dependsOnSize {
			continue
		}
		switch {
		case s.Name == "path": // the path belongs to the topology, which is the previous part
			parts[len(parts)-1] += " " + filepath.Base(s.Value.Text)
		case s.Name == "data":
			parts = append(parts, "data "+filepath.Base(s.Value.Text))
		case r.belongsInSubtitle(s):
			parts = append(parts, labelOf(s))
		}
	}
	parts = append(parts, r.queueLabels(labelOf)...)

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
