package report

import (
	"fmt"
	"slices"

	"gossip/internal/base/problem"
	"gossip/internal/model/measure"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// This file chooses the figure. A figure shows the metric of --metric, or it is refused. Without --metric and
// --chart, it shows all of --metrics.

// The values of --chart.
const (
	SweepChart    = "sweep"
	CoverageChart = "cdf"
	TimelineChart = "timeline"
)

const maxCurves = 24

// ChooseFigure chooses what the figure shows, and makes the runs record what the figure needs.
func ChooseFigure(d *experiment.Design) (Figure, error) {
	choose := chooseByDefault
	if d.Scenario.Per != "" || d.Against != (scenario.Against{}) {
		choose = chooseByFlags
	}

	f, err := choose(d)
	if err != nil {
		return f, err
	}
	if err := f.checkSize(d); err != nil {
		return f, err
	}
	return f, f.extendRequests(d)
}

// chooseByDefault chooses the figure without --per and --against. Unless --chart says otherwise, it takes the first of
// these that applies:
//
//   - the timeline of a failure detector, see prefersTimeline
//   - the test error by cycle, see prefersLearningCurves
//   - a metric against the first swept setting that is a number
//   - a metric over time, see chooseOverTime
func chooseByDefault(d *experiment.Design) (Figure, error) {
	s := d.Scenario
	switch {
	case s.Chart == TimelineChart, s.Chart == "" && prefersTimeline(d):
		return Figure{kind: timelineFigure, below: figuresBelow(d, measure.Listings)}, checkTimeline(d)
	case s.Chart == CoverageChart:
		return chooseDelays(d)
	case s.Chart == "" && prefersLearningCurves(d):
		f := Figure{below: figuresBelow(d, "test_error")}
		return f.asSeries(cycleClock, plotOf("test_error")), nil
	case sweepsNumber(d):
		return Figure{x: firstSweptNumber(d)}.showing(askedMetrics(d)), nil
	case s.Chart == SweepChart:
		return Figure{}, problem.Usagef("--chart %s plots a metric against a number, but no number is swept", s.Chart).
			WithHint(sweepHint(d))
	}
	return chooseOverTime(d)
}

// prefersLearningCurves reports whether the test error by cycle is the default figure. That requires that all protocols
// learn, and that --metric names no other metric. If a number is swept, the curves must not be too many. --metric then
// asks for a sweep, whichever metric it names, and so does --metrics if it begins with another metric.
func prefersLearningCurves(d *experiment.Design) bool {
	s := d.Scenario
	if !sweepsNumber(d) {
		return d.AllLearn() && (s.Metric == "" || s.Metric == "test_error")
	}

	asksForSweep := s.Metric != "" || (s.Metrics != nil && s.Metrics[0].Name != "test_error")
	return d.AllLearn() && len(d.Points) <= maxCurves && !asksForSweep
}

// chooseOverTime chooses the figure if no number is swept. That is the metric of --metric over time. Its default is the
// coverage, or the error of an aggregation.
func chooseOverTime(d *experiment.Design) (f Figure, _ error) {
	name := d.Scenario.Metric
	switch {
	case name == "coverage":
		return chooseDelays(d)
	case name != "":
	case allPoints(d, scenario.Point.Aggregates):
		name = "relative_error"
		f.below = figuresBelow(d, name)
	case d.AnyPoint(scenario.Point.Aggregates), d.AnyPoint(scenario.Point.Learns):
		return f, problem.Usagef("the protocols do different kinds of work, so they have no common default plot").
			WithHint("choose what to plot, like --per time --metric messages")
	case !d.AnyPoint(scenario.Point.Publishes):
		return f, problem.Usagef("the default plot is the coverage, but the runs have no messages").
			WithHint("add --per time, or choose what to plot with --metric").Lacking("--per", "time")
	default:
		return chooseDelays(d)
	}

	if !scenario.MetricNamed(name).HasRows(measure.PerTime) {
		return f, problem.Usagef("%s describes a whole run, so it cannot be plotted over time", name).
			WithHint(wholeRunHint(d))
	}
	return f.asSeries(runClock, plotOf(name)), nil
}

// chooseDelays returns the figure of the coverage by the time since the publication.
func chooseDelays(d *experiment.Design) (Figure, error) {
	s := d.Scenario
	f := Figure{below: figuresBelow(d, "coverage")}
	if !d.AnyPoint(scenario.Point.Publishes) {
		hint := "replace --chart by --per time"
		if prefersLearningCurves(d) {
			hint = "omit --chart to plot the test error"
		}
		return f, problem.Usagef("--chart %s shows delivery times, but the runs have no messages", s.Chart).
			WithHint(hint)
	}
	if s.Metric != "" && s.Metric != "coverage" {
		hint := "replace --chart by --per run for the distribution of " + s.Metric
		if sweepsNumber(d) {
			hint = "omit --chart to plot a metric against the swept number"
		}
		return f, problem.Usagef("--chart %s shows coverage over time, and not %s", s.Chart, s.Metric).
			WithHint(hint + "; or omit --metric")
	}
	return f.asSeries(delayClock, plotOf("coverage")), nil
}

// extendRequests makes the runs record what the figure needs. The table stays as it is, because only the flags choose
// its rows and columns.
func (f Figure) extendRequests(d *experiment.Design) error {
	for _, each := range f.column() {
		if each.kind != seriesFigure || each.clock != runClock {
			continue
		}
		if err := d.RequestCurves(slices.Concat(each.plots...)); err != nil {
			return err
		}
	}

	isTimeline := f.kind == timelineFigure
	showsDelays := f.kind == seriesFigure && f.clock == delayClock
	if isTimeline || showsDelays {
		for _, p := range d.Points {
			p.Setup.Request.Listings = isTimeline
			p.Setup.Request.Delays = p.Publishes() // with a timeline too, because a merge may ask for either chart
		}
	}
	return nil
}

// checkSize refuses a figure with too many curves or names.
func (f Figure) checkSize(d *experiment.Design) error {
	const hint = "sweep over fewer values, or omit --plot"
	curves, names := len(d.Points), 0
	if f.x != "" {
		swept := sweptAxis(d, f.x)
		curves /= len(swept.Values)
		if !swept.IsNumeric() {
			names = len(swept.Values)
		}
	}
	if f.kind == seriesFigure && curves <= maxCurves {
		curves = len(f.seriesNames(d))
	}

	switch {
	case curves > maxCurves:
		return problem.Usagef("the plot would have %d curves; the maximum is %d", curves, maxCurves).WithHint(hint)
	case names > maxCurves:
		return problem.Usagef("the x axis would have %d names; the maximum is %d", names, maxCurves).WithHint(hint)
	}
	return nil
}

// askedMetrics returns the metric of --metric, or else those of --metrics that are not on the x axis.
func askedMetrics(d *experiment.Design) []measure.Metric {
	if name := d.Scenario.Metric; name != "" {
		return []measure.Metric{scenario.MetricNamed(name)}
	}
	return withoutMetric(d.Scenario.Metrics, d.Against.Metric)
}

// firstOf returns the first metric, or the zero value if there is none.
func firstOf(metrics []measure.Metric) measure.Metric {
	if len(metrics) == 0 {
		return measure.Metric{}
	}
	return metrics[0]
}

func withoutMetric(metrics []measure.Metric, unwanted measure.Metric) []measure.Metric {
	return slices.DeleteFunc(slices.Clone(metrics), func(m measure.Metric) bool { return m.Name == unwanted.Name })
}

// firstSweptNumber returns the name of the first swept setting that is a number, or "" if there is none.
func firstSweptNumber(d *experiment.Design) string {
	if i := slices.IndexFunc(d.Swept, scenario.Axis.IsNumeric); i >= 0 {
		return d.Swept[i].Name
	}
	return ""
}

func sweepsNumber(d *experiment.Design) bool { return firstSweptNumber(d) != "" }

// wholeRunHint says how to plot a metric that has one value for each run, if no number is swept.
func wholeRunHint(d *experiment.Design) string {
	const distribution = "add --per run for its distribution, or "
	if len(d.Swept) > 0 {
		return distribution + "--against " + d.Scenario.AsTyped(d.Swept[0].Name) + " for its means"
	}
	return distribution + sweepHint(d)
}

// sweepHint says how to sweep over a number.
func sweepHint(d *experiment.Design) string {
	setup := d.Points[0].Setup
	example := fmt.Sprintf("-n %d,%d", setup.Topology.N, 2*setup.Topology.N)
	hasFixedSize := setup.Topology.Kind == topology.File || len(d.Scenario.InputFiles()) > 0 ||
		d.Scenario.IsGiven("zone-sizes")
	if hasFixedSize {
		example = "--loss 0,1%,10%"
	}
	return "sweep over a number, like " + example
}
