package experiment

import (
	"math"
	"time"

	"gossip/internal/model/measure"
	"gossip/internal/study/scenario"
)

// This file converts between the series of a run and the fields "curve" and "timeline" of a part. Every release writes
// these two fields for the default plots. The field "series" has only the curves of --per time.

// partTimeline has the curves of measure.ListingCurves, without their last points.
type partTimeline struct {
	Suspected partCounts `json:"suspected"`
	Dead      partCounts `json:"dead"`
	End       float64    `json:"end"` // the time at which the run ended
}

type partCounts struct {
	Affected measure.Curve `json:"affected"`
	Healthy  measure.Curve `json:"healthy"`
}

func (t *partTimeline) curves() map[string]*measure.Curve {
	return map[string]*measure.Curve{
		measure.SuspectedAffected: &t.Suspected.Affected,
		measure.SuspectedHealthy:  &t.Suspected.Healthy,
		measure.DeadAffected:      &t.Dead.Affected,
		measure.DeadHealthy:       &t.Dead.Healthy,
	}
}

// storeSeries sets the fields for the series of a run of a point.
func (r *partRun) storeSeries(series measure.Series, p scenario.Point) {
	r.Curve = series[measure.DelayCurve]
	if p.Learns() {
		r.Curve = TestErrorByCycle(series, p)
	}

	if series[measure.DeadHealthy] != nil {
		r.Timeline = &partTimeline{End: series[measure.DeadHealthy].End()}
		for key, curve := range r.Timeline.curves() {
			*curve = series[key][:len(series[key])-1]
		}
	}

	for _, m := range p.Setup.Request.RowMetrics(measure.PerTime) {
		if r.Series == nil {
			r.Series = make(measure.Series)
		}
		r.Series[m.Name] = series[m.Name]
	}
}

// restoreSeries is the inverse of storeSeries.
func (r *partRun) restoreSeries(to *measure.Result, p scenario.Point) {
	switch {
	case r.Curve == nil:
	case p.Learns():
		var curve measure.Curve
		for _, point := range r.Curve {
			curve = append(curve, measure.Point{Time: timeOfCycle(int(point.Time), p), Value: point.Value})
		}
		to.SetCurve("test_error", curve)
	default:
		to.SetCurve(measure.DelayCurve, r.Curve)
	}

	if r.Timeline != nil {
		for key, curve := range r.Timeline.curves() {
			last := measure.Point{Time: r.Timeline.End, Value: curve.At(math.Inf(1))}
			to.SetCurve(key, append(*curve, last))
		}
	}

	for name, curve := range r.Series {
		to.SetCurve(name, curve)
	}
}

// TestErrorByCycle returns the curve of test_error with cycles in place of times. It has a point for each cycle of
// measure.IsMeasuredCycle in which a node was live, and for the last cycle.
func TestErrorByCycle(series measure.Series, p scenario.Point) (byCycle measure.Curve) {
	curve := series["test_error"]
	for cycle := 0; curve != nil && timeOfCycle(cycle, p) <= curve.End(); cycle++ {
		isLast := timeOfCycle(cycle+1, p) > curve.End()
		value := math.NaN()
		switch {
		case measure.IsMeasuredCycle(cycle):
			value = curve.At(timeOfCycle(cycle, p))
		case isLast:
			value = curve.At(curve.End())
		}

		if !math.IsNaN(value) {
			byCycle = append(byCycle, measure.Point{Time: float64(cycle), Value: value})
		}
	}
	return byCycle
}

// timeOfCycle returns the time at which a cycle ends, in rounds or seconds.
func timeOfCycle(cycle int, p scenario.Point) float64 {
	if p.Setup.Rounds.Synchronous {
		return float64(cycle)
	}
	return float64(time.Duration(cycle)*p.Setup.Protocol.RoundLength()) / float64(time.Second)
}
