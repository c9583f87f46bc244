package report

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// This file chooses the figure. A figure shows a metric that the user has asked for, or it is refused.

// The values of --chart.
const (
	SweepChart    = "sweep"
	CoverageChart = "cdf"
	TimelineChart = "timeline"
)

const maxCurves = 24

// ChooseFigure chooses what the figure shows, and makes the runs record what the figure needs. Unless --chart says
// otherwise, it takes the first of these that applies:
//
//   - the timeline of a failure detector, see prefersTimeline
//   - the test error by cycle, see prefersLearningCurves
//   - a metric against the first swept setting that is a number
//   - the coverage over time
func ChooseFigure(d *experiment.Design) (f Figure, _ error) {
	s := d.Scenario
	if s.Chart == SweepChart && !sweepsNumber(d) {
		return f, problem.Usagef("--chart %s plots a metric against a number, but no number is swept", s.Chart).
			WithHint(sweepHint(d))
	}

	if s.Chart == TimelineChart || (s.Chart == "" && prefersTimeline(d)) {
		// Record the coverage curve beside the timeline, because a merge of shards may ask for either chart.
		for _, p := range d.Points {
			p.Setup.Timeline = true
			p.Setup.Curve = p.Publishes()
		}
		if s.Chart == TimelineChart || membersOverTime.showsAskedMetric(s) {
			return Figure{isTimeline: true}, checkTimeline(d)
		}
		if !coverageOverTime.showsAskedMetric(s) {
			return f, membersOverTime.otherMetricError(d)
		}
	}
	if s.Chart == "" && prefersLearningCurves(d) {
		learningCurves := Figure{} // if the protocols learn, a figure without an x setting shows the error by cycle
		return learningCurves, nil
	}
	return chooseCurves(d)
}

// chooseCurves puts the first numeric setting on the x axis, unless --chart asks for the coverage over time. Each
// combination of the other settings gets a curve.
func chooseCurves(d *experiment.Design) (f Figure, _ error) {
	s := d.Scenario
	curves := 1
	for _, axis := range d.Swept {
		if f.x == "" && axis.IsNumeric() && s.Chart != CoverageChart {
			f.x = axis.Name
			continue
		}
		curves *= len(axis.Values)
	}

	if curves > maxCurves {
		return f, problem.Usagef("the plot would have %d curves; the maximum is %d",
			curves, maxCurves).WithHint("sweep over fewer values, or omit --plot")
	}
	if f.x == "" && s.Chart == "" && d.AllLearn() {
		return f, errorByCycle.otherMetricError(d)
	}
	if f.x == "" {
		return f, prepareCoverageChart(d)
	}

	f.metric = firstAskedMetric(s)
	return f, nil
}

// prefersLearningCurves reports whether the test error by cycle is the default figure. That requires that all protocols
// learn, that the curves are not too many, and that the user has asked for no other metric. If a number is swept,
// --metric asks for a sweep, whichever metric it names.
func prefersLearningCurves(d *experiment.Design) bool {
	s := d.Scenario
	if !d.AllLearn() || len(d.Points) > maxCurves {
		return false
	}

	if !sweepsNumber(d) {
		return errorByCycle.showsAskedMetric(s)
	}
	return s.Metric == "" && (s.Metrics == nil || s.Metrics[0].Name == errorByCycle.metric)
}

// firstAskedMetric returns the metric of --metric, or else the first of --metrics, or else the zero value.
func firstAskedMetric(s *scenario.Scenario) sim.Metric {
	switch {
	case s.Metric != "":
		return scenario.MetricNamed(s.Metric)
	case s.Metrics != nil:
		return s.Metrics[0]
	}
	return sim.Metric{}
}

// A timeChart is a chart that has the time or the cycles on its x axis, and so needs no numeric sweep.
type timeChart struct {
	subject string                // what the chart shows, for errors
	flag    string                // how the user asks for the chart
	metric  string                // the metric on its y axis; "" if it has none
	reveals func(sim.Metric) bool // whether another metric can be read from the chart
}

var (
	coverageOverTime = timeChart{"coverage over time", "--metric coverage", "coverage", func(m sim.Metric) bool {
		return isDeliveryTime(m.Name)
	}}
	errorByCycle = timeChart{"the test error by cycle", "--metric test_error", "test_error", func(m sim.Metric) bool {
		return m.Name == "test_error_10"
	}}
	membersOverTime = timeChart{"suspected and dead members", "--chart timeline", "", func(m sim.Metric) bool {
		return strings.HasPrefix(m.Name, "detect_") || strings.HasPrefix(m.Name, "false_")
	}}
)

// showsAskedMetric reports whether the chart has the metric of --metric on its y axis, or else shows one of --metrics.
// It is true if neither flag is given.
func (c timeChart) showsAskedMetric(s *scenario.Scenario) bool {
	if s.Metric != "" {
		return s.Metric == c.metric
	}
	isShown := func(m sim.Metric) bool { return m.Name == c.metric || c.reveals(m) }
	return s.Metrics == nil || slices.ContainsFunc(s.Metrics, isShown)
}

// otherMetricError refuses the chart, because it does not show the metric that the user has asked for.
func (c timeChart) otherMetricError(d *experiment.Design) error {
	s := d.Scenario
	metric := firstAskedMetric(s).Name
	hint := sweepHint(d) + "; or plot " + c.subject + " with " + c.flag
	if s.Chart != "" {
		return problem.Usagef("--chart %s shows %s, and not %s", s.Chart, c.subject, metric).WithHint(hint)
	}
	return problem.Usagef("a plot of %s needs a sweep over a numeric value; without one, the plot shows %s",
		metric, c.subject).WithHint(hint)
}

// sweepsNumber reports whether some swept setting is a number.
func sweepsNumber(d *experiment.Design) bool {
	return slices.ContainsFunc(d.Swept, scenario.Axis.IsNumeric)
}

// sweepHint says what a command lacks to plot a metric against a number.
func sweepHint(d *experiment.Design) string {
	if sweepsNumber(d) {
		return "omit --chart to plot a metric against the swept number"
	}

	setup := d.Points[0].Setup
	example := fmt.Sprintf("-n %d,%d", setup.Topology.N, 2*setup.Topology.N)
	hasFixedSize := setup.Topology.Kind == topology.File || len(d.Scenario.InputFiles()) > 0 ||
		d.Scenario.IsGiven("zone-sizes")
	if hasFixedSize {
		example = "--loss 0,1%,10%"
	}

	hint := "sweep over a number, like " + example
	if chart := d.Scenario.Chart; chart != "" && chart != SweepChart {
		return "omit --chart, and " + hint
	}
	return hint
}
