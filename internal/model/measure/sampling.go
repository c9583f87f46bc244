package measure

import (
	"math"
	"time"
)

// Sampling has the curves of a run while they are recorded, and says when samples are due.
type Sampling struct {
	Curves   []SampledCurve // empty if the run samples nothing
	Tick     Tick
	IsSparse bool // only the cycles of IsMeasuredCycle are sampled
}

// SampledCurve is the curve of a metric while it is recorded.
type SampledCurve struct {
	Metric Metric
	Curve  Curve
	total  float64 // the total of a rate at the previous sample
}

// After returns the time of the first sample that is later than a time.
func (s *Sampling) After(at time.Duration) time.Duration {
	if !s.IsSparse {
		return s.Tick.After(at)
	}

	cycleLength := time.Duration(s.Tick)
	cycle := int(at/cycleLength) + 1
	for !IsMeasuredCycle(cycle) {
		cycle++
	}
	return time.Duration(cycle) * cycleLength
}

// Finish ends the curves, and adds them to a result. The last sample must have been taken at end. isAtRest says that
// the nodes would send nothing more if the run went on. Otherwise their rates after the end are unknown.
func (s *Sampling) Finish(r *Result, end float64, isAtRest bool) {
	laterRate := math.NaN()
	if isAtRest {
		laterRate = 0
	}

	for _, c := range s.Curves {
		if c.Metric.IsRate() {
			c.Curve.Finish(end, laterRate)
		} else {
			c.Curve.Finish(end, c.Curve.At(end))
		}
		r.SetCurve(c.Metric.Name, c.Curve)
	}
}

// AddRate adds the rate of the interval that began at from: the increase of the total, divided by divisor. If divisor
// is 0, the interval has no rate.
func (c *SampledCurve) AddRate(from, total, divisor float64) {
	rate := math.NaN()
	if divisor != 0 {
		rate = (total - c.total) / divisor
	}
	c.Curve.Add(from, rate)
	c.total = total
}
