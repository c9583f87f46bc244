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
	axis := r.design.Swept[slices.IndexFunc(r.design.Swept, func(a scenario.Axis) bool { return a.Name == x })]
	what, yUnit := r.metricLabel(m)
	c := render.Chart{
		Title: text.Capitalized(what) + ", by " + r.design.Scenario.Label(x), Subtitle: r.caption(), Points: true,
		Keys: r.curveKeys(x), X: r.settingAxis(axis), Y: newAxis(m.Name, what+yUnit, m.Unit == "fraction"),
	}
	if c.Y.Bytes = m.Unit == "bytes"; x == m.Name { // messages is both
		c.X.Name = "param_" + x
	}
	points := slices.SortedStableFunc(slices.Values(r.Points), func(a, b Summary) int {
		return cmp.Compare(a.Values[x].Number, b.Values[x].Number)
	})
	for _, p := range points {
		if !p.CanHave(m) {
			continue // else the legend would name an empty curve
		}
		curve := r.newCurve(f, p)
		k := slices.IndexFunc(c.Series, func(s render.Series) bool { return slices.Equal(s.Keys, curve.Keys) })
		if k < 0 {
			k, c.Series = len(c.Series), append(c.Series, curve)
		}
		addMean(&c.Series[k], p.Values[x].Number, p.Metrics[m.Name], m.Unit == "fraction")
	}
	var xs, ys []float64
	for _, s := range c.Series {
		xs, ys = append(xs, s.X...), append(ys, s.Y...)
	}
	c.X.Log, c.Y.Log = !evenlySpaced(axis) && wideRange(xs), m.Name != "coverage" && wideRange(ys)
	r.finishCurves(&c, f, m)
	for _, note := range r.missedNodesNotes(m.Name) {
		c.Caption += " Note: " + note + "."
	}
	return c
}

// settingAxis returns the x axis for a setting. Sizes, durations and rates have their ticks at the swept values.
func (r *Report) settingAxis(swept scenario.Axis) render.Axis {
	given, first := r.design.Scenario, swept.Values[0]
	axis := newAxis(swept.Name, given.Label(swept.Name), first.Kind == settings.Share)
	label := func(v settings.Value) string { return given.ValueText(swept.Name, v) }
	switch first.Kind {
	case settings.Rate: // the unit is too long for each tick
		suffix, bytes := text.RateUnit(first.Text)
		axis.Label += " (" + cmp.Or(suffix, "bytes") + "/s)"
		label = func(v settings.Value) string { return text.FourDigits(v.Number / float64(bytes)) }
	case settings.Size, settings.DurationValue:
	default:
		return axis
	}
	for _, v := range swept.Values {
		axis.Marks = append(axis.Marks, render.Mark{At: v.Number, Label: label(v)})
	}
	slices.SortFunc(axis.Marks, func(a, b render.Mark) int { return cmp.Compare(a.At, b.At) })
	return axis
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
