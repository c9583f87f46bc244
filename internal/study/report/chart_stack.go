package report

import (
	"slices"
	"strings"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/render"
)

// This file plots several metrics against the same setting or metric, above each other.

// showing returns the figure with a plot for each metric. Without metrics, it returns the figure as it is.
func (f Figure) showing(metrics []measure.Metric) Figure {
	if len(metrics) == 0 {
		return f
	}

	f.metric = metrics[0]
	switch {
	case f.kind == distributionFigure: // each metric needs its own x axis
		f.below = distributionsOf(metrics[1:])
	case len(metrics) > 1:
		f.plots = slices.Collect(slices.Chunk(metrics, 1))
	}
	return f
}

// stackedChart combines the charts that the metrics of a figure would have on their own.
func (r *Report) stackedChart(f Figure) (render.Chart, error) {
	charts, shown, err := r.chartsOf(f.singles())
	if err != nil {
		return render.Chart{}, err
	}

	c := charts[0]
	var plots []render.Subplot
	var metrics []measure.Metric
	for i, chart := range charts {
		plot := render.Subplot{Y: &chart.Y, Series: slices.Clone(chart.Series)}
		for k, curve := range chart.Series {
			plot.Series[k].Keys = append(slices.Clip(curve.Keys), chart.Y.Name)
			chart.Series[k].Name = f.legendName(curve.Name) // for the CSV
		}
		plots = append(plots, plot)
		metrics = append(metrics, shown[i].metric)
		c.Dense = c.Dense || chart.Dense
	}

	c.Title = text.Capitalized(r.subjectOf(metrics)) + r.byText(f)
	c.Caption = r.stackedCaption(f, charts, metrics)
	if !f.listsMetrics {
		c.Joined = charts
	}
	f.stack(&c, plots, nil)
	return c, nil
}

// singles returns a figure for each metric of the figure. Their curves have the default names, which Figure.stack
// needs.
func (f Figure) singles() (singles []Figure) {
	for _, m := range slices.Concat(f.plots...) {
		single := f
		single.metric = m
		single.plots = nil
		single.names = nil
		single.omitsLegend = false
		singles = append(singles, single)
	}
	return singles
}

// stackedCaption returns the text below the charts of several metrics.
func (r *Report) stackedCaption(f Figure, charts []render.Chart, metrics []measure.Metric) string {
	var curves []render.Series
	var captions []string
	for _, c := range charts {
		curves = append(curves, c.Series...)
		captions = append(captions, "Plot of "+c.Y.Name+": "+c.Caption)
	}
	if f.against.Name != "" {
		metrics = append(slices.Clip(metrics), f.against)
	}

	differs := func(c render.Chart) bool { return c.Caption != charts[0].Caption }
	switch {
	case !slices.ContainsFunc(charts, differs):
		return charts[0].Caption
	case f.kind == sweepFigure:
		return r.explainCurves(curves) + r.partialRunsText(metrics)
	case f.kind == pathFigure:
		return r.explainSeries(runClock, curves, metrics)
	}
	return strings.Join(captions, " ")
}

// partialRunsText returns a sentence for each metric that some runs lack. Each sentence begins with a space.
func (r *Report) partialRunsText(metrics []measure.Metric) (sentences string) {
	for _, m := range metrics {
		if runs := r.partialRuns(m); runs != "" {
			sentences += " For " + m.Name + ", only the runs in which it is defined count (" + runs + ")."
		}
	}
	return sentences
}
