package report

import (
	"slices"

	"gossip/internal/study/experiment"
	"gossip/internal/study/render"
	"gossip/internal/study/scenario"
)

// CyclePoint is a point of a learning curve.
type CyclePoint struct {
	Cycle     int  `json:"cycle"`
	TestError Stat `json:"test_error"`
}

// learningCurve returns the test error after each measured cycle. Each Stat covers the runs that have a value for
// that cycle.
func (p Summary) learningCurve() (curve []CyclePoint) {
	if !p.Learns() {
		return nil
	}

	byCycle := make(map[int][]float64)
	for _, run := range p.Runs {
		for _, point := range experiment.TestErrorByCycle(run.Series, *p.Point) {
			cycle := int(point.Time)
			byCycle[cycle] = append(byCycle[cycle], point.Value)
		}
	}

	for cycle, values := range byCycle {
		curve = append(curve, CyclePoint{cycle, StatOf(values)})
	}
	slices.SortFunc(curve, func(a, b CyclePoint) int { return a.Cycle - b.Cycle })
	return curve
}

// learningChart plots the test error against the cycles. For long runs, the x axis is logarithmic, because most of the
// progress is made in the first cycles.
func (r *Report) learningChart(f Figure) render.Chart {
	const logFrom = 20 // the x axis is logarithmic if a curve reaches this cycle
	m := scenario.MetricNamed("test_error")
	c := render.Chart{
		Title:    "Test error by cycle",
		Subtitle: r.subtitle(),
		Keys:     r.curveKeys(""),
		X:        newAxis("cycle", "cycles", false),
		Y:        newAxis(m.Name, "mean "+m.Axis, true),
	}

	for _, p := range r.Points {
		s := r.newCurve(f, p)
		for _, point := range p.learningCurve() {
			addMean(&s, float64(point.Cycle), &point.TestError, true)
			if point.Cycle >= logFrom {
				c.X.Log = true
			}
		}
		if len(s.X) > 0 {
			c.Series = append(c.Series, s)
		}
	}

	r.finishCurves(&c, f, m)
	return c
}
