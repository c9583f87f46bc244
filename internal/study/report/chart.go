package report

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"gossip/internal/base/problem"
	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/sim"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// The values of --chart.
const (
	SweepChart    = "sweep"
	CoverageChart = "cdf"
	TimelineChart = "timeline"
)

const maxCurves = 24

// Figure says what a chart shows.
type Figure struct {
	OmitsBands bool // the confidence intervals are not drawn

	x      string            // the setting on the x axis; "" if that axis shows time or cycles
	metric sim.Metric        // the metric on the y axis; if it is zero, Report.plottedMetric chooses one
	names  map[string]string // maps the default name of each curve to the name that the user gave it

	isTimeline bool
}

// ChooseFigure chooses what the figure shows, and makes the runs record what the figure needs. Unless --chart says
// otherwise, it takes the first of these that applies:
//
//   - the timeline of a failure detector, see prefersTimeline
//   - the test error by cycle, see prefersLearningCurves
//   - a metric against the first swept setting that is a number
//   - the coverage over time
func ChooseFigure(d *experiment.Design) (f Figure, _ error) {
	chart := d.Scenario.Chart
	if err := checkChartFlag(d); err != nil {
		return f, err
	}

	if chart == TimelineChart || (chart == "" && prefersTimeline(d)) {
		// Record the coverage curve beside the timeline, because a merge of shards may ask for either chart.
		for _, p := range d.Points {
			p.Setup.Timeline = true
			p.Setup.Curve = p.Publishes()
		}
		return Figure{isTimeline: true}, checkTimeline(d)
	}
	if chart == "" && prefersLearningCurves(d) {
		learningCurves := Figure{} // if the protocols learn, a figure without an x setting shows the error by cycle
		return learningCurves, nil
	}

	// The first numeric setting goes on the x axis, unless --chart asks for the coverage over time. Each combination of
	// the other settings gets a curve.
	curves := 1
	for _, axis := range d.Swept {
		if f.x == "" && axis.IsNumeric() && chart != CoverageChart {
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
		return f, prepareCoverageChart(d)
	}

	switch {
	case d.Scenario.Metric != "":
		f.metric = scenario.MetricNamed(d.Scenario.Metric)
	case len(d.Scenario.Metrics) > 0:
		f.metric = d.Scenario.Metrics[0]
	}
	return f, nil
}

// checkChartFlag refuses a --chart that does not fit --metric or the sweep.
func checkChartFlag(d *experiment.Design) error {
	switch chart := d.Scenario.Chart; {
	case chart == CoverageChart && d.Scenario.Metric != "":
		return problem.Usagef("--metric does not apply to --chart %s", chart).
			WithHint("omit --metric, or plot it with --chart " + SweepChart)
	case chart == SweepChart && !sweepsNumber(d):
		return problem.Usagef("--chart %s plots a metric against a number, but no number is swept", chart).
			WithHint("sweep over one, like -n 100,1000,10000, or omit --chart")
	}
	return nil
}

// sweepsNumber reports whether some swept setting is a number.
func sweepsNumber(d *experiment.Design) bool {
	return slices.ContainsFunc(d.Swept, scenario.Axis.IsNumeric)
}

// prefersLearningCurves reports whether the test error by cycle is the default figure. That requires that all protocols
// learn, that --metric is not given, and that the curves are not too many. If --metrics begins with a metric that is
// not about learning, and a number is swept, that metric is plotted instead.
func prefersLearningCurves(d *experiment.Design) bool {
	s := d.Scenario
	if !d.AllLearn() || s.Metric != "" || len(d.Points) > maxCurves {
		return false
	}
	namesOtherMetric := len(s.Metrics) > 0 && !s.Metrics[0].HasNeed(settings.Learning)
	plotsOtherMetric := namesOtherMetric && sweepsNumber(d)
	return !plotsOtherMetric
}

// NameCurves replaces the names in the legend, in their order. A single string may list all names, separated by commas.
// A single empty string removes the legend.
func (f *Figure) NameCurves(d *experiment.Design, names []string) error {
	defaults := f.curveNames(d)
	switch {
	case len(names) == 0:
		return nil
	case len(names) == 1 && names[0] == "":
		names = make([]string, len(defaults))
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
	if f.isTimeline {
		return []string{affectedCurve, healthyCurve}
	}
	for _, p := range d.Points {
		name := curveName(d, p.Values, f.x)
		hasValues := f.metric.Name == "" || p.CanHave(f.metric)
		if hasValues && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// legendName takes the default name of a curve, and returns the name that the legend shows.
func (f Figure) legendName(defaultName string) string {
	if name, isGiven := f.names[defaultName]; isGiven {
		return name
	}
	return defaultName
}

// Chart returns the figure that ChooseFigure chose. It is an error if no run has a value to show.
func (r *Report) Chart(f Figure) (render.Chart, error) {
	f.metric = r.plottedMetric(f)
	if f.isTimeline && r.hasTimelines() {
		return r.timelineChart(f), nil
	}

	// Merged shards may lack a timeline. The coverage over time then takes its place, unless --chart asks for the
	// timeline, or there is no coverage.
	hasSubstitute := r.design.Scenario.Chart == "" && r.hasMetric("coverage")
	isOverTime := f.x == ""
	lacksData := (f.isTimeline && !hasSubstitute) || (isOverTime && r.lacksCurves())
	switch {
	case lacksData:
		return render.Chart{}, problem.Usagef("the shards were not made for this chart").
			WithHint("run them again with the same --plot and --chart")
	case isOverTime && r.design.AllLearn() && r.Made > 0:
		return r.learningChart(f), nil
	case isOverTime && !r.hasMetric("coverage"):
		return render.Chart{}, errors.New("no run accepted a message")
	case isOverTime:
		return r.coverageChart(f), nil
	case !r.hasMetric(f.metric.Name):
		return render.Chart{}, fmt.Errorf("no run has a value for %s", f.metric.Name)
	default:
		return r.metricChart(f), nil
	}
}

// newAxis returns an axis. name is the name of its column in CSV. An axis of fractions shows them in percent.
func newAxis(name, label string, fractions bool) render.Axis {
	if fractions {
		label += " (%)"
	}
	return render.Axis{Name: name, Label: label, Percent: fractions}
}

func (r *Report) timeAxis(label string) render.Axis {
	return newAxis("time", label+" ("+r.unitOf("time")+")", false)
}

// curveKeys names the swept settings that tell the curves apart: all except x, the setting on the x axis. x may be "".
func (r *Report) curveKeys(x string) (names []string) {
	for _, axis := range r.design.Swept {
		if axis.Name != x {
			names = append(names, axis.Name)
		}
	}
	return names
}

// newCurve returns the curve to which a point belongs, without values.
func (r *Report) newCurve(f Figure, p Summary) render.Series {
	curve := render.Series{Name: f.legendName(curveName(r.design, p.Values, f.x))}
	for _, name := range r.curveKeys(f.x) {
		key := p.Values[name].Text
		if p.Values[name].Numeric() { // write the number in the same unit as on an axis
			key = settings.Decimal.Format(p.Values[name].Number)
		}
		curve.Keys = append(curve.Keys, key)
	}
	return curve
}

// finishCurves removes the confidence intervals if the figure should not show them, and writes the caption that
// explains the curves.
func (r *Report) finishCurves(c *render.Chart, f Figure, m sim.Metric) {
	if f.OmitsBands || r.design.Runs == 1 {
		for i := range c.Series {
			c.Series[i].Low = nil
			c.Series[i].High = nil
		}
	}
	c.Caption = r.explainCurves(m, c.Series)
}

// addMean adds a mean and its confidence interval to a curve. The interval is clipped at 0 if no value is negative,
// and at 1 for a fraction. s is nil if no run has a value.
func addMean(curve *render.Series, x float64, s *Stat, fraction bool) {
	mean, low, high := math.NaN(), math.NaN(), math.NaN()
	if s != nil {
		mean = s.Mean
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

	curve.X = append(curve.X, x)
	curve.Y = append(curve.Y, mean)
	curve.Low = append(curve.Low, low)
	curve.High = append(curve.High, high)
}
