package experiment

import (
	"math"
	"time"

	"gossip/internal/sim"
	"gossip/internal/study/scenario"
)

// This file converts between the series of a run and the fields "curve" and "timeline" of a part. Every release writes
// these two fields for the default plots. The field "series" has only the curves of --per time.

// partTimeline has the curves of sim.ListingCurves, without their last points.
type partTimeline struct {
	Suspected partCounts `json:"suspected"`
	Dead      partCounts `json:"dead"`
	End       float64    `json:"end"` // the time at which the run ended
}

type partCounts struct {
	Affected sim.Curve `json:"affected"`
	Healthy  sim.Curve `json:"healthy"`
}

func (t *partTimeline) curves() map[string]*sim.Curve {
	return map[string]*sim.Curve{
		sim.SuspectedAffected: &t.Suspected.Affected,
		sim.SuspectedHealthy:  &t.Suspected.Healthy,
		sim.DeadAffected:      &t.Dead.Affected,
		sim.DeadHealthy:       &t.Dead.Healthy,
	}
}

// storeSeries sets the fields for the series of a run of a point.
func (r *partRun) storeSeries(series sim.Series, p scenario.Point) {
	r.Curve = series[sim.DelayCurve]
	if p.Learns() {
		r.Curve = TestErrorByCycle(series, p)
	}

	if series[sim.DeadHealthy] != nil {
		r.Timeline = &partTimeline{End: series[sim.DeadHealthy].End()}
		for key, curve := range r.Timeline.curves() {
			*curve = series[key][:len(series[key])-1]
		}
	}

	for _, m := range p.Setup.Request.RowMetrics(sim.PerTime) {
		if r.Series == nil {
			r.Series = make(sim.Series)
		}
		r.Series[m.Name] = series[m.Name]
	}
}

// restoreSeries is the inverse of storeSeries.
func (r *partRun) restoreSeries(to *sim.Result, p scenario.Point) {
	switch {
	case r.Curve == nil:
	case p.Learns():
		var curve sim.Curve
		for _, point := range r.Curve {
			curve = append(curve, sim.Point{Time: timeOfCycle(int(point.Time), p), Value: point.Value})
		}
		to.SetCurve("test_error", curve)
	default:
		to.SetCurve(sim.DelayCurve, r.Curve)
	}

	if r.Timeline != nil {
		for key, curve := range r.Timeline.curves() {
			last := sim.Point{Time: r.Timeline.End, Value: curve.At(math.Inf(1))}
			to.SetCurve(key, append(*curve, last))
		}
	}

	for name, curve := range r.Series {
		to.SetCurve(name, curve)
	}
}

// TestErrorByCycle returns the curve of test_error with cycles in place of times. It has a point for each cycle of
// sim.IsMeasuredCycle in which a node was live, and for the last cycle.
func TestErrorByCycle(series sim.Series, p scenario.Point) (byCycle sim.Curve) {
	curve := series["test_error"]
	for cycle := 0; curve != nil && timeOfCycle(cycle, p) <= curve.End(); cycle++ {
		isLast := timeOfCycle(cycle+1, p) > curve.End()
		value := math.NaN()
		switch {
		case sim.IsMeasuredCycle(cycle):
			value = curve.At(timeOfCycle(cycle, p))
		case isLast:
			value = curve.At(curve.End())
		}

		if !math.IsNaN(value) {
			byCycle = append(byCycle, sim.Point{Time: float64(cycle), Value: value})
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
