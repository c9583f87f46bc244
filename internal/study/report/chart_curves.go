package report

import (
	"math"
	"slices"

	"gossip/internal/model/measure"
	"gossip/internal/model/settings"
	"gossip/internal/study/render"
)

// This file has the axes and curves that all charts are made of.

// newAxis returns an axis. name is the name of its column in CSV. An axis of fractions shows them in percent.
func newAxis(name, label string, fractions bool) render.Axis {
	if fractions {
		label += " (%)"
	}
	return render.Axis{Name: name, Label: label, Percent: fractions}
}

// metricAxis returns the axis for the values of a metric.
func (r *Report) metricAxis(m measure.Metric) render.Axis {
	label, unit := r.metricLabel(m)
	if m.Unit == "fraction" || m.Unit == "bytes" { // the axis adds a percent sign, or its ticks have units
		unit = ""
	}
	axis := newAxis(m.Name, label+unit, m.Unit == "fraction")
	axis.Bytes = m.Unit == "bytes"
	return axis
}

func (r *Report) timeAxis(label string) render.Axis {
	return newAxis("time", label+" ("+r.unitOf("time")+")", false)
}

// curveKeys names the swept settings that tell the curves apart: all except x, the value of Figure.x.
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
	curve := render.Series{Name: f.legendName(f.curveName(r.design, p.Values, f.x))}
	for _, axis := range r.design.Swept {
		if axis.Name != f.x {
			curve.Keys = append(curve.Keys, p.keyOf(axis.Name))
		}
	}
	return curve
}

// keyOf returns the value of a swept setting for the CSV of a chart. A number has the same unit as on an axis.
func (p Summary) keyOf(setting string) string {
	value := p.Values[setting]
	if value.Numeric() {
		return settings.Decimal.Format(value.Number)
	}
	return value.Text
}

// curveOf returns the curve to which a point belongs, after it has added that curve to the chart if necessary.
func (r *Report) curveOf(c *render.Chart, f Figure, p Summary) *render.Series {
	curve := r.newCurve(f, p)
	k := slices.IndexFunc(c.Series, func(s render.Series) bool { return slices.Equal(s.Keys, curve.Keys) })
	if k < 0 {
		k = len(c.Series)
		c.Series = append(c.Series, curve)
	}
	return &c.Series[k]
}

// addMean adds a mean of a metric and its confidence interval to a curve. s is nil if no run has a value.
func addMean(curve *render.Series, x float64, s *Stat, m measure.Metric) {
	mean, low, high := intervalOf(s, m)
	curve.X = append(curve.X, x)
	curve.Y = append(curve.Y, mean)
	curve.Low = append(curve.Low, low)
	curve.High = append(curve.High, high)
}

// addMeans adds a point to a curve at the means of the figure's two metrics, with both confidence intervals.
func (f Figure) addMeans(curve *render.Series, x, y *Stat) {
	mean, low, high := intervalOf(x, f.against)
	addMean(curve, mean, y, f.metric)
	curve.XLow = append(curve.XLow, low)
	curve.XHigh = append(curve.XHigh, high)
}

// intervalOf returns a mean of a metric and the ends of its confidence interval, with NaN for what is unknown. The
// interval is clipped at 0 if no value is negative, and at 1 for a fraction.
func intervalOf(s *Stat, m measure.Metric) (mean, low, high float64) {
	switch {
	case s == nil:
		return math.NaN(), math.NaN(), math.NaN()
	case s.CI95 == nil:
		return s.Mean, math.NaN(), math.NaN()
	}

	low, high = s.Mean-*s.CI95, s.Mean+*s.CI95
	if s.Min >= 0 {
		low = max(low, 0)
	}
	if m.Unit == "fraction" {
		high = min(high, 1)
	}
	return s.Mean, low, high
}

// markIfCutShort marks the last point of a curve if the time limit has cut the value of one of the metrics short.
func (r *Report) markIfCutShort(curve *render.Series, p Summary, metrics ...string) {
	isCutShort := func(metric string) bool { return p.Metrics[metric] != nil && r.isCutShort(p, metric) }
	if slices.ContainsFunc(metrics, isCutShort) {
		curve.CutShort = append(curve.CutShort, len(curve.X)-1)
	}
}

// dropIntervals removes the confidence intervals of curves if the figure should not show them.
func (r *Report) dropIntervals(f Figure, curves []render.Series) {
	for i := range curves {
		c := &curves[i]
		if f.OmitsBands || r.design.Runs == 1 {
			c.Low, c.High = nil, nil
		}
		if f.OmitsBands {
			c.XLow, c.XHigh = nil, nil
		}
	}
}

// hasPoint reports whether a curve has something to draw.
func hasPoint(s render.Series) bool {
	for k := range s.X {
		if !math.IsNaN(s.X[k]) && !math.IsNaN(s.Y[k]) {
			return true
		}
	}
	return false
}

// coordinates returns the x values and the y values of all curves.
func coordinates(curves []render.Series) (xs, ys []float64) {
	for _, s := range curves {
		xs = append(xs, s.X...)
		ys = append(ys, s.Y...)
	}
	return xs, ys
}
