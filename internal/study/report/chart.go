package report

import (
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
)

// Figure says what a chart shows.
type Figure struct {
	OmitsBands bool // the confidence intervals are not drawn

	Note string // says that the figure shows none of --metrics; "" if it shows one

	x      string            // the setting on the x axis; "" if that axis shows time or cycles
	metric sim.Metric        // the metric on the y axis; if it is zero, Report.plottedMetric chooses one
	names  map[string]string // maps the default name of each curve to the name that the user gave it

	isTimeline bool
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
		return render.Chart{}, r.noValueError("coverage")
	case isOverTime:
		return r.coverageChart(f), nil
	case !r.hasMetric(f.metric.Name):
		return render.Chart{}, r.noValueError(f.metric.Name)
	default:
		return r.metricChart(f), nil
	}
}

// noValueError says why no run has a value of a metric.
func (r *Report) noValueError(metric string) error {
	var reasons []string
	for _, p := range r.Points {
		if g, hasGap := r.gapOf(p, metric); hasGap && !slices.Contains(reasons, g.reason) {
			reasons = append(reasons, g.reason)
		}
	}
	return fmt.Errorf("no run has a value for %s: %s", metric, strings.Join(reasons, "; "))
}

// markIfCutShort marks the last point of a curve if it has a value, and the time limit has cut that value short.
func (r *Report) markIfCutShort(curve *render.Series, p Summary, metric string) {
	if p.Metrics[metric] != nil && r.isCutShort(p, metric) {
		curve.CutShort = append(curve.CutShort, len(curve.X)-1)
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
			names = append(names, r.design.Scenario.ColumnName(axis.Name))
		}
	}
	return names
}

// newCurve returns the curve to which a point belongs, without values.
func (r *Report) newCurve(f Figure, p Summary) render.Series {
	curve := render.Series{Name: f.legendName(curveName(r.design, p.Values, f.x))}
	for _, axis := range r.design.Swept {
		if axis.Name == f.x {
			continue
		}

		v := p.Values[axis.Name]
		key := v.Text
		if v.Numeric() { // write the number in the same unit as on an axis
			key = settings.Decimal.Format(v.Number)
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
