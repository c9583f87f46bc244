package recording

import (
	"context"
	"math"
	"net/url"

	"gossip/internal/base/problem"
	"gossip/internal/model/measure"
	"gossip/internal/study/report"
	"gossip/internal/web/form"
)

// Outcome is the result of a simulation that was not recorded. Times are in seconds, or in rounds.
type Outcome struct {
	Metrics map[string]float64 `json:"metrics"` // the metrics that have a finite value, by name
	Table   []finalMetric      `json:"table"`   // the rows that gossip simulate prints

	// Times and Coverage are the curve measure.DelayCurve. They are empty if the run has no messages.
	Times    []float64 `json:"times"`
	Coverage []float64 `json:"coverage"`
}

// Measure makes the same run as Run, but returns only its outcome, which is many times faster.
func (r Recorder) Measure(ctx context.Context, side url.Values) (Outcome, error) {
	outcome := Outcome{Metrics: make(map[string]float64), Times: []float64{}, Coverage: []float64{}}
	if form.UsesProcesses(side) {
		return outcome, problem.Usagef("only a simulation can be repeated with other seeds").
			WithHint("remove the setting processes")
	}

	design, err := r.design(side)
	if err != nil {
		return outcome, err
	}

	design.Runs = 1
	design.Points[0].Setup.Request.Delays = true
	runs, err := design.MakeRuns(ctx, nil)
	if err != nil {
		return outcome, err
	}

	run := *runs[0]
	outcome.Table = tableOf(report.NewFirstRun(design, run), run)
	for _, metric := range measure.Metrics() {
		value, ok := run.Value(metric.Name)
		isFinite := !math.IsNaN(value) && !math.IsInf(value, 0)
		if ok && isFinite {
			outcome.Metrics[metric.Name] = value
		}
	}
	for _, point := range run.Series[measure.DelayCurve] {
		outcome.Times = append(outcome.Times, point.Time)
		outcome.Coverage = append(outcome.Coverage, point.Value)
	}
	return outcome, nil
}
