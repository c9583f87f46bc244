package report

import (
	"slices"
	"strings"

	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// This file keeps the columns and curves that earlier releases had in the CSV of a default plot.

// withAlarmRate returns the metrics for the CSV of a default plot. Where releases up to 0.4.0 have plotted
// false_alarm_rate, that metric keeps its columns, and those of false_positive_rate come last.
func (r *Report) withAlarmRate(metrics []measure.Metric) []measure.Metric {
	hadPositiveRate := func(p scenario.Point) bool {
		timeout := p.Setup.Protocol.Setting("phi_timeout")
		hasFixedTimeout := timeout != "" && timeout != "0"
		return hasFixedTimeout || (p.HasMembership() && !detectsFailures(p))
	}

	positiveRate := scenario.MetricNamed("false_positive_rate")
	i := slices.Index(metrics, positiveRate)
	if i < 0 || r.design.AnyPoint(hadPositiveRate) {
		return metrics
	}

	metrics[i] = scenario.MetricNamed("false_alarm_rate")
	return append(metrics, positiveRate)
}

// The timeline of earlier releases splits the members into those that a fault names and the others. Its curves are part
// of the CSV of every timeline. They are drawn only for the sweep parts of these releases, which have no periods, and
// for a --legend that names these two curves.
const affectedCurve, healthyCurve = "affected by a fault", "healthy"

// namesSplitCurves reports whether the values of --legend are meant for the affected and the healthy members.
func (f Figure) namesSplitCurves(names []string) bool {
	if len(names) == 1 {
		names = strings.Split(names[0], ",")
	}
	return f.kind == timelineFigure && len(names) == 2
}

// needsSplit reports whether the timeline must show the affected and the healthy members, instead of the levels.
func (r *Report) needsSplit(f Figure) bool {
	lacksPeriods := func(run experiment.Run) bool { return run.Periods == nil }
	isFromEarlierRelease := func(p Summary) bool { return slices.ContainsFunc(p.Runs, lacksPeriods) }
	_, isNamed := f.names[affectedCurve]
	return isNamed || slices.ContainsFunc(r.Points, isFromEarlierRelease)
}

// splitPlots plots the numbers of affected and healthy members of a point. keys holds the swept values of the point.
func (f Figure) splitPlots(p Summary, keys []string, end float64) []render.Subplot {
	curve := func(state, name, key string) render.Series {
		s := p.meanPeaks(func(run experiment.Run) measure.Curve { return run.Series[key] }, end)
		s.Name = f.legendName(name)
		s.Keys = slices.Concat(keys, []string{state})
		return s
	}
	plot := func(state, affected, healthy string) render.Subplot {
		return render.Subplot{Title: state, Series: []render.Series{
			curve(state, affectedCurve, affected),
			curve(state, healthyCurve, healthy),
		}}
	}

	return []render.Subplot{
		plot(suspectedPlot, measure.SuspectedAffected, measure.SuspectedHealthy),
		plot(deadPlot, measure.DeadAffected, measure.DeadHealthy),
	}
}

// drawSplit fills a timeline with the splitPlots of each point.
func (r *Report) drawSplit(c *render.Chart, f Figure, end float64) {
	c.Panels = r.countPanels(f.splitPlots, end)
	c.Series = c.Panels[0].Plots[0].Series // not drawn; a chart with panels takes its legend from Series
	c.Caption = r.timelineCaption("A member counts while at least one node lists it so.", r.peaksMeaning(end))
}
