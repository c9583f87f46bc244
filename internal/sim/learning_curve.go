package sim

import "gossip/internal/core/dataset"

// TestErrors summarizes the test errors of the measured nodes.
type TestErrors struct {
	nodes        int
	sum, largest float64
}

// Add adds the test error of a node.
func (t *TestErrors) Add(testError float64) {
	t.nodes++
	t.sum += testError
	t.largest = max(t.largest, testError)
}

func (t TestErrors) mean() float64 { return t.sum / float64(t.nodes) }

// LearningCurve is the mean test error by cycle, in a simulated or a real run.
type LearningCurve []Point

// NewLearningCurve returns the curve of nodes that have learned nothing yet.
func NewLearningCurve(data *dataset.Set) LearningCurve {
	return LearningCurve{{Value: data.BaselineError()}}
}

// IsMeasuredCycle reports whether a curve gets a point for a cycle. Testing all models takes longer than training
// them, so the points are spaced for a logarithmic axis. The step is 1 up to cycle 20, 2 up to cycle 50, 5 up to cycle
// 100, 10 up to cycle 200, and so on.
func IsMeasuredCycle(cycle int) bool {
	scale := 1
	for cycle > 100*scale {
		scale *= 10
	}

	switch {
	case cycle > 50*scale:
		return cycle%(5*scale) == 0
	case cycle > 20*scale:
		return cycle%(2*scale) == 0
	}
	return cycle%scale == 0
}

// Add adds the point for a cycle, unless errs has no nodes.
func (c *LearningCurve) Add(cycle int, errs TestErrors) {
	if errs.nodes > 0 {
		*c = append(*c, Point{float64(cycle), errs.mean()})
	}
}

// Finish sets the curve and the metrics of a run. cycles is the number of completed cycles, and errs has the errors at
// the end of the run.
func (c LearningCurve) Finish(r *Result, cycles int, errs TestErrors) {
	if lastMeasured := int(c[len(c)-1].Time); lastMeasured < cycles {
		c.Add(cycles, errs)
	}

	if errs.nodes > 0 {
		r.Set("test_error", errs.mean())
		r.Set("test_error_max", errs.largest)
	}

	const earlyCycle = 10 // the cycle of test_error_10
	for _, p := range c {
		if p.Time == earlyCycle {
			r.Set("test_error_10", p.Value)
		}
	}
	r.Curve = c
}
