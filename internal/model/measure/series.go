package measure

import (
	"encoding/json"
	"math"
	"sort"
)

// Series has the curves of a run. The key of a curve is the name of its metric, DelayCurve, or one of ListingCurves.
//
// The curve of a metric has the values that the run would have reported if it had ended at each time. The exception is
// a metric of traffic, whose curve is a rate; see Metric.IsRate.
type Series map[string]Curve

// Curve is a value over time. Its points are ascending by time, and each value holds until the next point. The last
// point is at the end of what was recorded, and its value holds from then on.
type Curve []Point

// Point is a point of a curve.
type Point struct {
	Time  float64
	Value float64 // NaN if the curve has no value from this time on
}

// SetCurve adds a curve to the series of the result.
func (r *Result) SetCurve(name string, c Curve) {
	if r.Series == nil {
		r.Series = make(Series)
	}
	r.Series[name] = c
}

// Add lets the curve have a value from a time on. To save memory, it adds no point if the value stays the same.
func (c *Curve) Add(time, value float64) {
	if len(*c) > 0 {
		last := (*c)[len(*c)-1].Value
		if last == value || (math.IsNaN(last) && math.IsNaN(value)) {
			return
		}
	}
	*c = append(*c, Point{time, value})
}

// Finish adds the last point, which replaces a point of the same time.
func (c *Curve) Finish(end, value float64) {
	if len(*c) > 0 && c.End() == end {
		*c = (*c)[:len(*c)-1]
	}
	*c = append(*c, Point{end, value})
}

// End returns the time of the last point, or 0 if the curve is empty.
func (c Curve) End() float64 {
	if len(c) == 0 {
		return 0
	}
	return c[len(c)-1].Time
}

// At returns the value at a time. It is NaN before the first point.
func (c Curve) At(time float64) float64 {
	next := c.firstAfter(time)
	if next == 0 {
		return math.NaN()
	}
	return c[next-1].Value
}

// Mean returns the mean value between two times, of which from must be the earlier. It is NaN if the curve lacks a
// value at any time between them.
func (c Curve) Mean(from, to float64) float64 {
	mean := 0.0
	since, value := from, c.At(from)
	addPart := func(until float64) {
		weight := (until - since) / (to - from)
		mean += float64(value * weight) // the conversion prevents a fused multiply-add
	}

	for _, p := range c[c.firstAfter(from):] {
		if p.Time >= to {
			break
		}
		addPart(p.Time)
		since, value = p.Time, p.Value
	}
	addPart(to)
	return mean
}

// Peak returns the highest value between two times, including both.
func (c Curve) Peak(from, to float64) float64 {
	peak := c.At(from)
	for _, p := range c[c.firstAfter(from):c.firstAfter(to)] {
		peak = max(peak, p.Value)
	}
	return peak
}

// firstAfter returns the index of the first point that is later than a time.
func (c Curve) firstAfter(time float64) int {
	return sort.Search(len(c), func(i int) bool { return c[i].Time > time })
}

// storedPoint is a Point in JSON, which has null in place of NaN.
type storedPoint struct {
	Time  float64
	Value *float64
}

func (p Point) MarshalJSON() ([]byte, error) {
	stored := storedPoint{Time: p.Time}
	if !math.IsNaN(p.Value) {
		stored.Value = &p.Value
	}
	return json.Marshal(stored)
}

func (p *Point) UnmarshalJSON(text []byte) error {
	var stored storedPoint
	if err := json.Unmarshal(text, &stored); err != nil {
		return err
	}

	*p = Point{Time: stored.Time, Value: math.NaN()}
	if stored.Value != nil {
		p.Value = *stored.Value
	}
	return nil
}
