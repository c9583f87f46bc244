package report

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"sort"
	"strings"
	"unicode/utf8"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

const maxCurves = 24

// Figure says what a chart shows.
type Figure struct {
	x      string     // the setting on the x axis; "" for time
	metric sim.Metric // zero: see Report.plottedMetric

	isTimeline bool
}

// ChooseFigure chooses what the figure shows: a metric against a setting or, if no number varies, the
// coverage over time. For protocols that learn it is the test error by cycle, unless a metric is named or the
// curves would be too many. For a failure detector it is the timeline. --chart overrides all that.
func ChooseFigure(d *experiment.Design) (f Figure, _ error) {
	switch chart := d.Scenario.Chart; {
	case chart == TimelineChart, chart == "" && prefersTimeline(d):
		for _, p := range d.Points {
			p.Setup.Timeline, p.Setup.Curve = true, p.Publishes() // a merge of shards may ask for either
		}
		return Figure{isTimeline: true}, checkTimeline(d)
	case chart == CoverageChart && d.Scenario.Metric != "":
		return f, problem.Usagef("--metric does not apply to --chart %s", chart).WithHint("omit one of the two flags")
	}
	namesOther := len(d.Scenario.Metrics) > 0 && !d.Scenario.Metrics[0].HasNeed(settings.Learning)
	if d.AllLearn() && d.Scenario.Metric+d.Scenario.Chart == "" && len(d.Points) <= maxCurves &&
		!(namesOther && slices.ContainsFunc(d.Swept, scenario.Axis.IsNumeric)) {
		return f, nil
	}
	curves := 1
	for _, axis := range d.Swept {
		if f.x == "" && axis.IsNumeric() && d.Scenario.Chart == "" {
			f.x = axis.Name
			continue
		}
		curves *= len(axis.Values)
	}
	switch {
	case curves > maxCurves:
		return f, problem.Usagef("the plot would have %d curves; the maximum is %d",
			curves, maxCurves).WithHint("sweep over fewer values, or omit --plot")
	case f.x == "":
		return f, checkCoverage(d)
	case d.Scenario.Metric != "":
		f.metric = scenario.MetricNamed(d.Scenario.Metric)
	case len(d.Scenario.Metrics) > 0:
		f.metric = d.Scenario.Metrics[0]
	}
	return f, nil
}

// checkCoverage prepares the figure of the coverage over time: all runs record it.
func checkCoverage(d *experiment.Design) error {
	if d.Scenario.Metric != "" {
		shown := "coverage over time"
		if d.AllLearn() {
			shown = "the test error by cycle"
		}
		return problem.Usagef("--metric needs a sweep over a numeric value; without one, the plot shows %s", shown).
			WithHint("omit --metric, or sweep over a number: -n 100,1000,10000")
	}
	if slices.ContainsFunc(d.Points, scenario.Point.Aggregates) {
		return problem.Usagef("cannot plot coverage over time: aggregation protocols spread no messages").
			WithHint("sweep over a number: -n 100,1000,10000")
	}
	if d.AnyPoint(scenario.Point.Learns) {
		return problem.Usagef("cannot plot coverage and test errors together").
			WithHint("run the protocols that learn in a simulation of their own")
	}
	if !d.AnyPoint(scenario.Point.Publishes) {
		return problem.Usagef("cannot plot coverage over time: the runs have no messages").
			WithHint("sweep over a number to plot another metric against it: -n 100,1000; or add --messages 1")
	}
	for _, p := range d.Points {
		p.Setup.Curve = true
	}
	return nil
}

// Chart returns the figure that ChooseFigure chose. It is an error if no run has a value to show.
func (r *Report) Chart(f Figure) (render.Chart, error) {
	switch f.metric = r.plottedMetric(f); {
	case f.isTimeline && r.hasTimelines():
		return r.timelineChart(), nil
	case f.isTimeline && (r.design.Scenario.Chart != "" || !r.hasMetric("coverage")), f.x == "" && r.lacksCurves():
		return render.Chart{}, problem.Usagef("the shards were not made for this chart").
			WithHint("run them again with the same --plot and --chart")
	case f.x == "" && r.design.AllLearn() && r.Made > 0:
		return r.learningChart(), nil
	case f.x == "" && !r.hasMetric("coverage"):
		return render.Chart{}, errors.New("no run accepted a message")
	case f.x == "":
		return r.coverageChart(), nil
	case !r.hasMetric(f.metric.Name):
		return render.Chart{}, fmt.Errorf("no run has a value for %s", f.metric.Name)
	default:
		return r.metricChart(f.x, f.metric), nil
	}
}

// lacksCurves reports whether a run has a coverage, but has not recorded it over time.
func (r *Report) lacksCurves() bool {
	return slices.ContainsFunc(r.Points, func(p Summary) bool {
		return p.Metrics["coverage"] != nil &&
			!slices.ContainsFunc(p.Runs, func(run experiment.Run) bool { return run.Curve != nil })
	})
}

func (r *Report) coverageChart() render.Chart {
	m := scenario.MetricNamed("coverage")
	c := render.Chart{
		Title: "Coverage over time", Subtitle: r.caption(), Shares: true,
		X: newAxis("time", false, " ("+r.unitOf("time")+")"), Y: newAxis(m.Axis, true, ""),
	}
	end := 0.0 // of the last run
	for _, p := range r.Points {
		if p.Metrics[m.Name] == nil {
			continue // nobody accepted the message
		}
		var curves [][]sim.Point
		for _, run := range p.Runs {
			curves = append(curves, run.Curve)
		}
		s := render.Series{Name: r.curveName(p, "")}
		times, means := meanCurve(curves, r.design.Scenario.IsSynchronous())
		for i, t := range times {
			addMean(&s, t, &means[i], true)
		}
		c.Series, end = append(c.Series, s), max(end, times[len(times)-1])
	}
	for i := range c.Series {
		s := &c.Series[i] // when its runs end, the coverage stays as it is
		if last := len(s.X) - 1; s.X[last] < end {
			s.X, s.Y = append(s.X, end), append(s.Y, s.Y[last])
			s.Low, s.High = append(s.Low, s.Low[last]), append(s.High, s.High[last])
		}
	}
	c.Caption = r.explainCurves(m, c.Series)
	return c
}

// curveSteps is the number of steps of a mean curve over continuous time.
const curveSteps = 200

// meanCurve returns the mean of step curves: each value holds until the next one. It skips runs without a
// curve. In rounds, it has a point for each round.
func meanCurve(curves [][]sim.Point, rounds bool) (times []float64, means []Stat) {
	curves = slices.DeleteFunc(slices.Clone(curves), func(c []sim.Point) bool { return len(c) == 0 })
	end := 0.0
	for _, c := range curves {
		end = max(end, c[len(c)-1].Time)
	}
	width, steps := end/curveSteps, curveSteps
	if rounds || end == 0 {
		width, steps = 1, int(math.Ceil(end))
	}
	for i := range steps + 1 {
		t := float64(i) * width
		if i == steps {
			t = max(t, end) // rounding may have made it a little less
		}
		values := make([]float64, len(curves))
		for k, c := range curves {
			if next := sort.Search(len(c), func(i int) bool { return c[i].Time > t }); next > 0 {
				values[k] = c[next-1].Value
			}
		}
		times, means = append(times, t), append(means, StatOf(values))
	}
	return times, means
}

// partialRuns says how many runs of a point have the metric, as in "9 to 10 of 10", if some lack it.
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

// newAxis returns an axis. It shows fractions in percent.
func newAxis(label string, fractions bool, unit string) render.Axis {
	if fractions {
		label += " (%)"
	}
	return render.Axis{Label: label + unit, Percent: fractions}
}

// metricChart shows a metric against the setting x.
func (r *Report) metricChart(x string, m sim.Metric) render.Chart {
	what, yUnit := r.metricLabel(m)
	by := r.design.Scenario.Label(x)
	unit := r.Points[0].Values[x].Kind
	xUnit, xScale := map[settings.Kind]string{settings.DurationValue: " (s)", settings.Size: " (bytes)"}[unit], 1.0
	if unit == settings.Rate {
		suffix, bytes := text.RateUnit(r.Points[0].Values[x].Text)
		xUnit, xScale = " ("+cmp.Or(suffix, "bytes")+"/s)", float64(bytes)
	}
	c := render.Chart{
		Title: strings.ToUpper(what[:1]) + what[1:] + ", by " + by, Subtitle: r.caption(), Points: true,
		X: newAxis(by, unit == settings.Share, xUnit),
		Y: newAxis(what, m.Unit == "fraction", yUnit),
	}
	points := slices.SortedStableFunc(slices.Values(r.Points), func(a, b Summary) int {
		return cmp.Compare(a.Values[x].Number, b.Values[x].Number)
	})
	for _, p := range points {
		if !p.CanHave(m) {
			continue // else the legend would name an empty curve
		}
		name := r.curveName(p, x)
		k := slices.IndexFunc(c.Series, func(s render.Series) bool { return s.Name == name })
		if k < 0 {
			k = len(c.Series)
			c.Series = append(c.Series, render.Series{Name: name})
		}
		addMean(&c.Series[k], p.Values[x].Number/xScale, p.Metrics[m.Name], m.Unit == "fraction")
	}
	axis := r.design.Swept[slices.IndexFunc(r.design.Swept, func(a scenario.Axis) bool { return a.Name == x })]
	var xs, ys []float64
	for _, s := range c.Series {
		xs, ys = append(xs, s.X...), append(ys, s.Y...)
	}
	c.X.Log, c.Y.Log = !evenlySpaced(axis) && wideRange(xs), m.Name != "coverage" && wideRange(ys)
	c.Caption = r.explainCurves(m, c.Series)
	for _, note := range r.missedNodesNotes(m.Name) {
		c.Caption += " Note: " + note + "."
	}
	return c
}

// addMean adds a mean and its interval to a curve. The interval ends where values must end: at 0 or 1. s is
// nil if no run has a value.
func addMean(curve *render.Series, x float64, s *Stat, fraction bool) {
	mean, low, high := math.NaN(), math.NaN(), math.NaN()
	if s != nil {
		mean, low, high = s.Mean, s.Mean, s.Mean
	}
	if s != nil && s.CI95 != nil {
		low, high = mean-*s.CI95, mean+*s.CI95
		if s.Min >= 0 {
			low = max(low, 0)
		}
		if fraction {
			high = min(high, 1)
		}
	}
	curve.X, curve.Y = append(curve.X, x), append(curve.Y, mean)
	curve.Low, curve.High = append(curve.Low, low), append(curve.High, high)
}

// curveName lists the values that vary, except x.
func (r *Report) curveName(p Summary, x string) string {
	var parts []string
	for _, axis := range r.design.Swept {
		if axis.Name == x {
			continue
		}
		parts = append(parts, r.design.Scenario.SettingText(axis.Name, p.Values[axis.Name]))
	}
	return strings.Join(parts, ", ")
}

// caption lists the settings that do not vary, except defaults.
func (r *Report) caption() string { return r.captionWith(r.design.TypedFaults()) }

func (r *Report) captionWith(faults []string) string {
	given := r.design.Scenario
	var parts []string
	for _, s := range r.Points[0].Settings {
		flag := strings.ReplaceAll(s.Name, "_", "-")
		givenValue := s.Value.Kind != settings.BoolValue && flag != "values" && given.IsGiven(flag)
		switch {
		case slices.ContainsFunc(r.design.Swept, func(a scenario.Axis) bool { return a.Name == s.Name }):
		case s.Name == "path": // it follows the topology
			parts[len(parts)-1] += " " + filepath.Base(s.Value.Text)
		case s.Name == "data":
			parts = append(parts, "data "+filepath.Base(s.Value.Text))
		case s.Name == "num_nodes", s.Name == "topology", s.Name == "protocol",
			given.Params.Has(s.Name), s.Owner == "topology", givenValue:
			parts = append(parts, given.SettingText(s.Name, s.Value))
		}
	}
	if len(faults) > 0 {
		parts = append(parts, faultsText(faults))
	}
	if given.IsSynchronous() {
		parts = append(parts, "synchronous")
	}
	if r.Interrupted {
		return strings.Join(append(parts, r.interruptedText()), ", ")
	}
	return strings.Join(append(parts, text.Amount(r.design.Runs, "run")), ", ")
}

// faultsText lists faults, or counts them if the list would fill a page.
func faultsText(faults []string) string {
	const maxLength = 2000
	if joined := strings.Join(faults, ", "); utf8.RuneCountInString(joined) <= maxLength {
		return joined
	}
	return text.Amount(len(faults), "fault")
}

// wideRange reports whether the numbers need a logarithmic axis, which has a place for 0.
func wideRange(numbers []float64) bool {
	const factor = 50
	uncounted := func(x float64) bool { return x == 0 || math.IsNaN(x) }
	numbers = slices.DeleteFunc(slices.Clone(numbers), uncounted)
	return len(numbers) > 0 && slices.Min(numbers) > 0 && slices.Max(numbers) >= factor*slices.Min(numbers)
}

// evenlySpaced reports whether the values are the same step apart, as in a range. A logarithmic axis would
// crowd them.
func evenlySpaced(axis scenario.Axis) bool {
	const rounding = 1e-9 // of a step
	if len(axis.Values) < 3 {
		return false
	}
	step := axis.Values[1].Number - axis.Values[0].Number
	for i := 2; i < len(axis.Values); i++ {
		if math.Abs(axis.Values[i].Number-axis.Values[i-1].Number-step) > rounding*math.Abs(step) {
			return false
		}
	}
	return true
}
