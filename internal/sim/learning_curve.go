package sim

import "gossip/internal/core/dataset"

// TestErrors sums up the test errors of the nodes that count.
type TestErrors struct {
	nodes        int
	sum, largest float64
}

// Add adds the test error of a node.
func (t *TestErrors) Add(testError float64) {
	t.nodes, t.sum, t.largest = t.nodes+1, t.sum+testError, max(t.largest, testError)
}

func (t TestErrors) mean() float64 { return t.sum / float64(t.nodes) }

// LearningCurve is the mean test error by cycle, in a simulated or a real run.
type LearningCurve []Point

// NewLearningCurve returns the curve of nodes that have learned nothing yet.
func NewLearningCurve(data *dataset.Set) LearningCurve {
	return LearningCurve{{Value: data.BaselineError()}}
}

// IsMeasuredCycle spaces the points of a curve for a logarithmic axis, because testing all models takes longer
// than training them: each cycle up to 20, every second up to 50, every fifth up to 100, every tenth up to 200,
// and so on.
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

// Add adds a cycle, unless no node counts.
func (c *LearningCurve) Add(cycle int, errs TestErrors) {
	if errs.nodes > 0 {
		*c = append(*c, Point{float64(cycle), errs.mean()})
	}
}

// Finish sets the curve and the metrics of a run that ends after so many whole cycles, with these errors.
func (c LearningCurve) Finish(r *Result, cycles int, errs TestErrors) {
	const earlyCycle = 10
	if int(c[len(c)-1].Time) < cycles {
		c.Add(cycles, errs)
	}
	if errs.nodes > 0 {
		r.Set("test_error", errs.mean())
		r.Set("test_error_max", errs.largest)
	}
	for _, p := range c {
		if p.Time == earlyCycle {
			r.Set("test_error_10", p.Value)
		}
	}
	r.Curve = c
}
