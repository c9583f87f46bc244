package report

import (
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// This file has the legend, the labels, the title and the caption of a series.

// seriesNames returns the default names in the legend of a series.
func (f Figure) seriesNames(d *experiment.Design) (names []string) {
	for _, m := range slices.Concat(f.plots...) {
		for _, p := range d.Points {
			if name := f.seriesName(d, p, m); p.CanHave(m) && !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// seriesName returns the default name of the curve of a metric at a point; see arrangeMetrics.
func (f Figure) seriesName(d *experiment.Design, p scenario.Point, m measure.Metric) string {
	sharesPlots := len(slices.Concat(f.plots...)) > len(f.plots)
	if sharesPlots && (len(d.Points) == 1 || isReference(m)) {
		return text.Words(m.Name)
	}
	return f.curveName(d, p.Values, "")
}

// seriesAxis returns the y axis that some metrics share.
func (r *Report) seriesAxis(f Figure, metrics []measure.Metric) render.Axis {
	results := slices.DeleteFunc(slices.Clone(metrics), isReference)
	switch len(results) {
	case 0:
		return r.axisOnClock(f.clock, metrics[0])
	case 1:
		return r.axisOnClock(f.clock, results[0])
	}

	base := scenario.MetricNamed(results[0].Base())
	axis := r.axisOnClock(f.clock, base)
	if slices.ContainsFunc(results, func(m measure.Metric) bool { return m.Base() != base.Name }) {
		axis.Label = r.unitLabel(f.clock, base)
	}
	return axis
}

// axisOnClock is metricAxis for a series. Over time, a total becomes a rate.
func (r *Report) axisOnClock(c clock, m measure.Metric) render.Axis {
	axis := r.metricAxis(m)
	if c == runClock && m.IsTotal() {
		axis.Name += "_per_" + r.timeUnitName()
		axis.Label = r.rateLabel(axis.Label)
	}
	return axis
}

// unitLabel returns the label of an axis for several metrics that have the unit of m.
func (r *Report) unitLabel(c clock, m measure.Metric) string {
	switch {
	case m.Unit == "fraction":
		return "fraction (%)"
	case m.Unit == "time":
		return r.timeAxis("time").Label
	case c == runClock && m.IsTotal():
		return r.rateLabel(m.Unit)
	}
	return m.Unit
}

// rateLabel turns the label of a total into the label of its rate.
func (r *Report) rateLabel(total string) string {
	if strings.Contains(total, " per ") {
		return total + " and " + r.timeUnitName()
	}
	return total + " per " + r.timeUnitName()
}

func (r *Report) timeUnitName() string {
	if r.design.Scenario.IsSynchronous() {
		return "round"
	}
	return "second"
}

// seriesSubject names the metrics of a series for its title.
func (r *Report) seriesSubject(f Figure) string {
	metrics := slices.Concat(f.plots...)
	if f.hasSeveralMetrics() {
		for i, m := range metrics {
			metrics[i] = scenario.MetricNamed(m.Base())
		}
	}
	return r.subjectOf(metrics)
}

// subjectOf names metrics for a title, or counts them if they are many.
func (r *Report) subjectOf(metrics []measure.Metric) string {
	const mostNamed = 3
	var subjects []string
	for _, m := range metrics {
		if label, _ := r.metricLabel(m); !slices.Contains(subjects, label) {
			subjects = append(subjects, label)
		}
	}

	if len(subjects) > mostNamed {
		return text.Count(len(subjects), "metric")
	}
	return text.And(subjects)
}

// explainSeries returns the text below the curves of some metrics.
func (r *Report) explainSeries(c clock, curves []render.Series, metrics []measure.Metric) string {
	if c == delayClock && r.reachMetric() != "coverage" {
		return r.explainCurves(curves, metrics...) + " A node counts from its first delivery, even if it crashes later."
	}
	if c == delayClock || c == cycleClock {
		return r.explainCurves(curves, metrics...)
	}

	sentences := []string{r.explainMeans(r.runsText(), curves)}
	if c == runClock && slices.ContainsFunc(metrics, measure.Metric.IsRate) {
		sentences = append(sentences, "A rate is the mean since the previous point.")
	}
	hasStream := r.design.AnyPoint(func(p scenario.Point) bool { return p.Setup.Load.Count > 1 })
	if c == runClock && hasStream && slices.ContainsFunc(metrics, inFamilies(measure.Coverage)) {
		sentences = append(sentences, "All messages that were published so far count.")
	}
	if c == runClock && slices.ContainsFunc(r.Points, func(p Summary) bool { return p.keepsLastValue(metrics) }) {
		sentences = append(sentences, "A run that has ended keeps its last value.")
	}

	isPartial := false
	for _, m := range metrics {
		hasValue, lacksValue := r.surveySeries(c, m)
		isPartial = isPartial || lacksValue
		if !hasValue {
			sentences = append(sentences, "No run has a value for "+m.Name+".")
		}
	}
	if isPartial {
		sentences = append(sentences, "A mean leaves out the runs that have no value there.")
	}
	return strings.Join(sentences, " ")
}

// keepsLastValue reports whether a mean over time includes runs that have ended before the last step.
func (p Summary) keepsLastValue(metrics []measure.Metric) bool {
	lastStep := p.inUnits(p.recordedLength() - p.step())
	for _, m := range metrics {
		endsEarly := func(run experiment.Run) bool {
			curve := run.Series[m.Name]
			return curve != nil && curve.End() <= lastStep
		}
		if !m.IsRate() && slices.ContainsFunc(p.Runs, endsEarly) {
			return true
		}
	}
	return false
}

// surveySeries reports whether the curves of a metric have any mean, and whether some mean lacks a run.
func (r *Report) surveySeries(c clock, m measure.Metric) (hasValue, lacksRun bool) {
	for _, p := range r.Points {
		_, values := p.series(c, m)
		for _, s := range values {
			hasValue = hasValue || s != nil
			lacksRun = lacksRun || (s != nil && s.Runs > 0)
		}
	}
	return hasValue, lacksRun
}
