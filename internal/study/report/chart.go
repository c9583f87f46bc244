package report

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// Figure says what a chart shows.
type Figure struct {
	OmitsBands bool // the confidence intervals are not drawn
	IsCSV      bool // the points are written instead of drawn

	Warn func(warning string) // Report.Chart calls it for what was asked for but is not shown; it may be nil

	kind    figureKind
	metric  measure.Metric // the metric that is plotted; if it is zero, Report.plottedMetric chooses one
	against measure.Metric // the metric on the x axis; zero if that axis shows something else

	// x is the swept setting whose values share a curve; "" if each point of the sweep has its own. It is on the x axis
	// unless against is.
	x string

	clock clock              // what the x axis of a series counts
	plots [][]measure.Metric // the metrics in each plot, from top to bottom; nil unless it is a series or has several

	// listsMetrics says that the CSV of a sweep has rows for each metric, like that of a series, instead of columns.
	listsMetrics bool

	below []Figure // the figures for those of --metrics that need another x axis

	names map[string]string // maps the default name of each curve to the name that the user gave it

	omitsLegend bool // all curves have empty names
}

// A figureKind says what a point of a figure stands for.
type figureKind int

const (
	sweepFigure        figureKind = iota // a point of the sweep, against a setting or a metric
	seriesFigure                         // a time or a message, in their order
	timelineFigure                       // a time, with the members that are suspected and declared dead
	pathFigure                           // a time, against a metric
	distributionFigure                   // a value of nodes or runs, with the fraction that do not exceed it
	scatterFigure                        // a node, a message or a run, against a setting or a metric
)

// metrics returns the metric on the y axis, and then the metric on the x axis if there is one.
func (f Figure) metrics() []measure.Metric {
	if f.against.Name == "" {
		return []measure.Metric{f.metric}
	}
	return []measure.Metric{f.metric, f.against}
}

// isPossibleAt reports whether runs of a point can have the metrics of the figure. The legend names no other points.
func (f Figure) isPossibleAt(p scenario.Point) bool {
	isImpossible := func(m measure.Metric) bool { return m.Name != "" && !p.CanHave(m) }
	return !slices.ContainsFunc(f.metrics(), isImpossible)
}

// NameCurves replaces the names in the legend, in their order. A single string may list all names, separated by commas.
// A single empty string removes the legend.
func (f *Figure) NameCurves(d *experiment.Design, names []string) error {
	defaults := f.curveNames(d)
	if f.namesSplitCurves(names) {
		defaults = []string{affectedCurve, healthyCurve}
	}

	switch {
	case len(names) == 0:
		return nil
	case len(names) == 1 && names[0] == "":
		f.omitsLegend = true
		return nil
	case len(names) == 1 && len(defaults) > 1:
		names = strings.Split(names[0], ",")
	}

	if len(names) != len(defaults) {
		hint := "give one name"
		if len(defaults) > 1 {
			hint = "name them in this order, and repeat the flag if a name has a comma:\n" +
				strings.Join(defaults, "\n")
		}
		return problem.Usagef("--legend has %s, but the plot has %s", text.Count(len(names), "name"),
			text.Count(len(defaults), "curve")).WithHint(hint)
	}

	f.names = make(map[string]string)
	for i, name := range names {
		f.names[defaults[i]] = strings.TrimSpace(name)
	}
	return nil
}

// curveNames returns the default names of the curves that the design can have.
func (f Figure) curveNames(d *experiment.Design) (names []string) {
	switch f.kind {
	case timelineFigure:
		return levelNames()
	case seriesFigure:
		return f.seriesNames(d)
	}

	for _, p := range d.Points {
		name := f.curveName(d, p.Values, f.x)
		if f.isPossibleAt(p) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// legendName takes the default name of a curve, and returns the name that the legend shows.
func (f Figure) legendName(defaultName string) string {
	if f.omitsLegend {
		return ""
	}
	if name, isGiven := f.names[defaultName]; isGiven {
		return name
	}
	return defaultName
}

// Chart returns the figure that ChooseFigure chose. It is an error if no run has a value to show.
func (r *Report) Chart(f Figure) (render.Chart, error) {
	s := r.design.Scenario
	if s.ShowsAll && s.Metric == "" && s.Chart == "" {
		f.warn("--metrics all does not apply to the plot; list the metrics to plot instead")
	}

	f = r.withDefaultMetrics(f)
	if f.IsCSV && f.below != nil {
		f.warn(belowIsOmittedText(f.below))
		f.below = nil
	}

	charts, shown, err := r.chartsOf(f.column())
	if err != nil {
		return render.Chart{}, err
	}
	charts[len(charts)-1].Caption += r.caveatsText(shown)

	c := charts[0]
	for _, below := range charts[1:] {
		below.Subtitle = "" // the first chart has the settings
		c.Below = append(c.Below, below)
	}
	return c, nil
}

// chartsOf returns the charts of those figures that have a value to show, and these figures. It warns of the others. It
// is an error if no figure has a value.
func (r *Report) chartsOf(figures []Figure) (charts []render.Chart, shown []Figure, _ error) {
	var failures []error
	for _, f := range figures {
		c, err := r.chartOf(f)
		if err != nil {
			failures = append(failures, err)
			continue
		}
		charts = append(charts, c)
		shown = append(shown, f)
	}
	if charts == nil {
		return nil, nil, failures[0]
	}

	for _, err := range failures {
		figures[0].warnOfGap(err)
	}
	return charts, shown, nil
}

// chartOf returns the chart of a figure, without the figures below it.
func (r *Report) chartOf(f Figure) (render.Chart, error) {
	if f.kind != seriesFigure && f.hasSeveralMetrics() {
		return r.stackedChart(f)
	}

	switch f.kind {
	case seriesFigure:
		return r.seriesChart(f)
	case timelineFigure:
		return r.timelineOrSubstitute(f)
	case pathFigure:
		return r.pathChart(f)
	case distributionFigure:
		return r.distributionChart(f)
	case scatterFigure:
		return r.scatterChart(f)
	}
	return r.sweepChart(f)
}

func (f Figure) warn(warning string) {
	if f.Warn != nil {
		f.Warn(warning)
	}
}

// warnOfGap warns that the figure lacks a metric. reason is the result of noPointError.
func (f Figure) warnOfGap(reason error) { f.warn("the plot is incomplete, because " + reason.Error()) }

// noPointError says why a chart of these metrics has no point.
func (r *Report) noPointError(metrics ...measure.Metric) error {
	for _, m := range metrics {
		if reasons := r.whyNoRunHas(m.Name); reasons != nil {
			return fmt.Errorf("no run has a value for %s: %s", m.Name, strings.Join(reasons, "; "))
		}
	}

	if r.design.Scenario.IsMerging() {
		return otherShardsError()
	}
	return fmt.Errorf("no row has a value for %s", text.And(scenario.MetricNames(metrics)))
}

// whyNoRunHas lists the reasons why the runs lack a metric. It returns nil if some run has a value.
func (r *Report) whyNoRunHas(metric string) (reasons []string) {
	for _, p := range r.finishedPoints() {
		g, hasGap := r.gapOf(*p, metric)
		if !hasGap || g.part != "" {
			return nil
		}
		if !slices.Contains(reasons, g.reason) {
			reasons = append(reasons, g.reason)
		}
	}
	return reasons
}

// otherShardsError is the error for merged runs that have not recorded what a chart needs.
func otherShardsError() error {
	return problem.Usagef("the shards were not made for this chart").
		WithHint("run them again with the same --plot, and the flags that choose what it shows")
}
