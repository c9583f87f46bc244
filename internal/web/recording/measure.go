package recording

import (
	"context"
	"math"
	"net/url"

	"gossip/internal/base/problem"
	"gossip/internal/sim"
	"gossip/internal/web/form"
)

// Outcome is the result of a simulation that was not recorded. Times are in seconds, or in rounds.
type Outcome struct {
	Metrics map[string]float64 `json:"metrics"` // by name, those that have a value
	// Times and Coverage are the curve of sim.Result. They are empty if the run has no messages.
	Times    []float64 `json:"times"`
	Coverage []float64 `json:"coverage"`
}

// Measure makes the same run as Run, many times as fast, and returns only its outcome.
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
	design.Runs, design.Points[0].Setup.Curve = 1, true
	runs, err := design.MakeRuns(ctx, nil)
	if err != nil {
		return outcome, err
	}
	if runs[0] == nil {
		return outcome, ctx.Err()
	}
	for _, metric := range sim.Metrics() {
		if value, ok := runs[0].Value(metric.Name); ok && !math.IsNaN(value) && !math.IsInf(value, 0) {
			outcome.Metrics[metric.Name] = value
		}
	}
	for _, point := range runs[0].Curve {
		outcome.Times, outcome.Coverage = append(outcome.Times, point.Time), append(outcome.Coverage, point.Value)
	}
	return outcome, nil
}
