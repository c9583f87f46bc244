package report

import (
	"fmt"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
	"gossip/topology"
)

// This file chooses the figure. A figure shows the metric of --metric, or it is refused. If it shows none of
// --metrics, which mainly chooses the columns of the table, it has a note.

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
			p.Setup.Request.Listings = true
			p.Setup.Request.Delays = p.Publishes()
		}
		return Figure{isTimeline: true, Note: membersOverTime.otherMetricNote(d)}, checkTimeline(d)
	}
	if s.Chart == "" && prefersLearningCurves(d) {
		// If the protocols learn, a figure without an x setting shows the error by cycle.
		return Figure{Note: errorByCycle.otherMetricNote(d)}, errorByCycle.checkMetric(d)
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
	if f.x == "" {
		f.Note = coverageOverTime.otherMetricNote(d)
		return f, prepareCoverageChart(d)
	}

	f.metric = firstAskedMetric(s)
	return f, nil
}

// prefersLearningCurves reports whether the test error by cycle is the default figure. That requires that all protocols
// learn, and that the curves are not too many. If a number is swept, --metric asks for a sweep, whichever metric it
// names, and so does --metrics if it begins with another metric.
func prefersLearningCurves(d *experiment.Design) bool {
	s := d.Scenario
	if !d.AllLearn() || len(d.Points) > maxCurves {
		return false
	}

	if !sweepsNumber(d) {
		return true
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
	subject string                // what the chart shows, for messages
	metric  string                // the metric on its y axis; "" if it has none
	reveals func(sim.Metric) bool // whether another metric can be read from the chart
}

var (
	coverageOverTime = timeChart{"coverage over time", "coverage", func(m sim.Metric) bool {
		return m.Unit == "time" && m.HasNeed(settings.Spreading)
	}}
	errorByCycle = timeChart{"the test error by cycle", "test_error", func(m sim.Metric) bool {
		return m.Name == "test_error_10"
	}}
	membersOverTime = timeChart{"suspected and dead members", "", func(m sim.Metric) bool {
		return strings.HasPrefix(m.Name, "detect_") || strings.HasPrefix(m.Name, "false_")
	}}
)

// checkMetric refuses the chart if --metric names another metric than the one on its y axis.
func (c timeChart) checkMetric(d *experiment.Design) error {
	s := d.Scenario
	if s.Metric == "" || s.Metric == c.metric {
		return nil
	}

	hint := sweepHint(d) + "; or omit --metric"
	if s.Chart != "" {
		return problem.Usagef("--chart %s shows %s, and not %s", s.Chart, c.subject, s.Metric).WithHint(hint)
	}
	return problem.Usagef("a plot of %s needs a sweep over a numeric value; without one, the plot shows %s",
		s.Metric, c.subject).WithHint(hint)
}

// otherMetricNote returns a note if the chart is the default, and shows none of --metrics. Otherwise it returns "".
func (c timeChart) otherMetricNote(d *experiment.Design) string {
	s := d.Scenario
	isShown := func(m sim.Metric) bool { return m.Name == c.metric || c.reveals(m) }
	isChosen := s.Chart != "" || s.Metric != ""
	if isChosen || s.Metrics == nil || slices.ContainsFunc(s.Metrics, isShown) {
		return ""
	}
	return fmt.Sprintf("the plot shows %s; to plot %s, %s", c.subject, s.Metrics[0].Name, sweepHint(d))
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
