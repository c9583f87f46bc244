package report

import (
	"cmp"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/settings"
	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// sweepChart has a point for each point of the sweep. It shows a metric against a setting, or against another metric.
func (r *Report) sweepChart(f Figure) (render.Chart, error) {
	c := r.chartAgainst(f)
	for _, p := range r.pointsAlong(f) {
		curve := r.curveOf(&c, f, p)
		if f.against.Name == "" {
			r.addAtSetting(curve, f, p)
		} else {
			r.addTradeOff(curve, f, p)
		}
	}
	if !slices.ContainsFunc(c.Series, hasPoint) {
		return c, r.noPointError(f.metrics()...)
	}

	isSettingOnAxis := f.against.Name == "" && c.X.Names == nil
	if f.x != "" && !isSettingOnAxis {
		c.PointKeys = []string{r.design.Scenario.ColumnName(f.x)}
	}
	r.chooseLogAxes(&c, f)
	r.dropIntervals(f, c.Series)
	c.Caption = r.explainCurves(c.Series, f.metrics()...)
	return c, nil
}

// byText returns the end of a title, which names the x axis and says what a point stands for.
func (r *Report) byText(f Figure) string {
	ending := ""
	switch f.kind {
	case pathFigure:
		ending = ", over time"
	case scatterFigure:
		ending = ", for each " + string(r.design.Scenario.Per)
	}

	if f.against.Name == "" {
		return ", by " + r.design.Scenario.Label(f.x) + ending
	}
	label, _ := r.metricLabel(f.against)
	return " against " + label + ending
}

// chartAgainst returns a chart without curves, for the figure's metric against a setting or against another metric.
func (r *Report) chartAgainst(f Figure) render.Chart {
	c := render.Chart{Subtitle: r.subtitle(), Points: true, Keys: r.curveKeys(f.x), Y: r.metricAxis(f.metric)}
	label, _ := r.metricLabel(f.metric)
	c.Title = text.Capitalized(label) + r.byText(f)
	if f.against.Name != "" {
		c.X = r.metricAxis(f.against)
	} else {
		c.X = r.settingAxis(f, sweptAxis(r.design, f.x))
	}
	return c
}

// pointsAlong returns the points that the figure shows, in the order in which they are joined.
func (r *Report) pointsAlong(f Figure) []Summary {
	points := slices.DeleteFunc(slices.Clone(r.Points), func(p Summary) bool { return !f.isPossibleAt(*p.Point) })
	if f.x != "" {
		swept := sweptAxis(r.design, f.x)
		slices.SortStableFunc(points, func(a, b Summary) int { return cmp.Compare(a.placeOn(swept), b.placeOn(swept)) })
	}
	return points
}

// placeOn returns the value of a swept setting at the point. For names, it returns the position in the list, from 1.
func (p Summary) placeOn(swept scenario.Axis) float64 {
	value := p.Values[swept.Name]
	if swept.IsNumeric() {
		return value.Number
	}
	return float64(1 + slices.IndexFunc(swept.Values, func(v settings.Value) bool { return v.Text == value.Text }))
}

// addAtSetting adds a point to a curve at its value of the setting on the x axis.
func (r *Report) addAtSetting(curve *render.Series, f Figure, p Summary) {
	swept := sweptAxis(r.design, f.x)
	addMean(curve, p.placeOn(swept), p.Metrics[f.metric.Name], f.metric)
	curve.PointKeys = append(curve.PointKeys, []string{p.keyOf(f.x)})
	curve.Apart = !swept.IsNumeric() // nothing lies between two names
	r.markIfCutShort(curve, p, f.metric.Name)
}

// addTradeOff adds a point to a curve at the means of two metrics, labeled with its value of the swept number.
func (r *Report) addTradeOff(curve *render.Series, f Figure, p Summary) {
	f.addMeans(curve, p.Metrics[f.against.Name], p.Metrics[f.metric.Name])
	r.markIfCutShort(curve, p, f.metric.Name, f.against.Name)
	if f.x != "" {
		curve.PointKeys = append(curve.PointKeys, []string{p.keyOf(f.x)})
		curve.Labels = append(curve.Labels, paperSetting(r.design.Scenario, f.x, p.Values[f.x]))
	}
}

// sweptAxis returns the axis of a setting that is known to be swept.
func sweptAxis(d *experiment.Design, name string) scenario.Axis {
	return d.Swept[slices.IndexFunc(d.Swept, func(a scenario.Axis) bool { return a.Name == name })]
}

// settingAxis returns the x axis for a setting. Sizes, durations and rates have their ticks at the swept values.
func (r *Report) settingAxis(f Figure, swept scenario.Axis) render.Axis {
	s := r.design.Scenario
	if !swept.IsNumeric() {
		axis := newAxis("position", s.Label(swept.Name), false)
		for _, v := range swept.Values {
			axis.Names = append(axis.Names, s.ValueText(swept.Name, f.spelled(swept.Name, v)))
		}
		return axis
	}

	first := swept.Values[0]
	axis := newAxis(s.ColumnName(swept.Name), s.Label(swept.Name), first.Kind == settings.Share)

	var label func(settings.Value) string
	switch first.Kind {
	case settings.Size, settings.DurationValue:
		label = func(v settings.Value) string { return paperValue(s, swept.Name, v) }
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
