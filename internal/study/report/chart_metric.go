package report

import (
	"cmp"
	"math"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// metricChart shows a metric against the setting on the x axis.
func (r *Report) metricChart(f Figure) render.Chart {
	x, m := f.x, f.metric
	i := slices.IndexFunc(r.design.Swept, func(a scenario.Axis) bool { return a.Name == x })
	axis := r.design.Swept[i]
	label, unit := r.metricLabel(m)
	c := render.Chart{
		Title:    text.Capitalized(label) + ", by " + r.design.Scenario.Label(x),
		Subtitle: r.subtitle(),
		Points:   true,
		Keys:     r.curveKeys(x),
		X:        r.settingAxis(axis),
		Y:        newAxis(m.Name, label+unit, m.Unit == "fraction"),
		Series:   r.metricCurves(f),
	}
	c.Y.Bytes = m.Unit == "bytes"

	var xs, ys []float64
	for _, s := range c.Series {
		xs = append(xs, s.X...)
		ys = append(ys, s.Y...)
	}
	c.X.Log = !evenlySpaced(axis) && wideRange(xs)
	c.Y.Log = m.Name != "coverage" && wideRange(ys)

	r.finishCurves(&c, f, m)
	for _, note := range r.missedNodesNotes(m.Name) {
		c.Caption += " Note: " + note + "."
	}
	return c
}

// metricCurves returns a curve of the figure's metric for each combination of the swept settings other than f.x.
func (r *Report) metricCurves(f Figure) (curves []render.Series) {
	x, m := f.x, f.metric
	points := slices.SortedStableFunc(slices.Values(r.Points), func(a, b Summary) int {
		return cmp.Compare(a.Values[x].Number, b.Values[x].Number)
	})

	for _, p := range points {
		if !p.CanHave(m) {
			continue // otherwise the legend would name an empty curve
		}
		curve := r.newCurve(f, p)
		k := slices.IndexFunc(curves, func(s render.Series) bool { return slices.Equal(s.Keys, curve.Keys) })
		if k < 0 {
			k = len(curves)
			curves = append(curves, curve)
		}
		addMean(&curves[k], p.Values[x].Number, p.Metrics[m.Name], m.Unit == "fraction")
		r.markIfCutShort(&curves[k], p, m.Name)
	}
	return curves
}

// settingAxis returns the x axis for a setting. Sizes, durations and rates have their ticks at the swept values.
func (r *Report) settingAxis(swept scenario.Axis) render.Axis {
	s := r.design.Scenario
	first := swept.Values[0]
	axis := newAxis(s.ColumnName(swept.Name), s.Label(swept.Name), first.Kind == settings.Share)

	var label func(settings.Value) string
	switch first.Kind {
	case settings.Size, settings.DurationValue:
		label = func(v settings.Value) string { return s.ValueText(swept.Name, v) }
	case settings.Rate: // the unit is too long to repeat at each tick
		suffix, bytesPerUnit := text.RateUnit(first.Text)
		axis.Label += " (" + cmp.Or(suffix, "bytes") + "/s)"
		label = func(v settings.Value) string { return text.FourDigits(v.Number / float64(bytesPerUnit)) }
	default:
		return axis
	}

	for _, v := range swept.Values {
		axis.Marks = append(axis.Marks, render.Mark{At: v.Number, Label: label(v)})
	}
	slices.SortFunc(axis.Marks, func(a, b render.Mark) int { return cmp.Compare(a.At, b.At) })
	return axis
}

// wideRange reports whether the numbers span a range that needs a logarithmic axis. It ignores zeros, because such an
// axis has a separate place for them. A negative number rules the axis out.
func wideRange(numbers []float64) bool {
	const factor = 50
	uncounted := func(x float64) bool { return x == 0 || math.IsNaN(x) }
	numbers = slices.DeleteFunc(slices.Clone(numbers), uncounted)
	return len(numbers) > 0 && slices.Min(numbers) > 0 && slices.Max(numbers) >= factor*slices.Min(numbers)
}

// evenlySpaced reports whether the values are the same step apart, as in a range. A logarithmic axis would
// crowd them.
func evenlySpaced(axis scenario.Axis) bool {
	const rounding = 1e-9 // as a fraction of a step
	if len(axis.Values) < 3 {
		return false
	}

	step := axis.Values[1].Number - axis.Values[0].Number
	for i := 2; i < len(axis.Values); i++ {
		gap := axis.Values[i].Number - axis.Values[i-1].Number
		if math.Abs(gap-step) > rounding*math.Abs(step) {
			return false
		}
	}
	return true
}
