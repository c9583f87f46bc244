package report

import (
	"slices"

	"gossip/internal/study/experiment"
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

// byCycle returns the learning curve as a series.
func (p Summary) byCycle() (cycles []float64, errors []*Stat) {
	for _, point := range p.learningCurve() {
		cycles = append(cycles, float64(point.Cycle))
		errors = append(errors, &point.TestError)
	}
	return cycles, errors
}
