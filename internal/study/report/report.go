package report

import (
	"context"
	"fmt"
	"slices"

	"gossip/internal/base/text"
	"gossip/internal/model/measure"
	"gossip/internal/model/trace"
	"gossip/internal/study/experiment"
	"gossip/internal/study/scenario"
)

// Report is the result of an experiment, ready to be shown.
type Report struct {
	design      *experiment.Design
	Points      []Summary
	Made        int  // the number of finished runs
	Interrupted bool // some runs were not finished

	fitted     []measure.Metric // the cached result of columns
	reach      string           // the cached result of reachMetric
	fittedRows *rowTable        // the cached result of rowTable
}

// Run makes the runs of a design. If ctx ends or a run fails, it returns that error together with the report of the
// finished runs.
func Run(ctx context.Context, d *experiment.Design, progress experiment.Progress) (*Report, error) {
	made, err := d.MakeRuns(ctx, progress)
	return New(d, made), err
}

// New summarizes the runs, which are ordered by point. A nil run was not finished.
func New(d *experiment.Design, made []*experiment.Run) *Report {
	r := &Report{design: d}
	for i := range d.Points {
		var runs []experiment.Run
		for _, run := range made[i*d.Runs : (i+1)*d.Runs] {
			if run != nil {
				runs = append(runs, *run)
			}
		}
		r.Points = append(r.Points, summarize(&d.Points[i], runs))
		r.Made += len(runs)
	}

	r.Interrupted = r.Made < len(made)
	if d.Baseline != nil {
		r.assignBaselines()
	}
	return r
}

// Design returns the design that the runs belong to.
func (r *Report) Design() *experiment.Design { return r.design }

// traceHash combines the hashes of all runs into one. It returns "" without --trace-hash.
func (r *Report) traceHash() string {
	if !r.design.Scenario.IsOn("trace-hash") {
		return ""
	}
	var hashes []string
	for _, p := range r.Points {
		for _, run := range p.Runs {
			hashes = append(hashes, run.Hash)
		}
	}
	return trace.CombineHashes(hashes)
}

func (r *Report) interruptedText() string {
	planned := r.design.Runs * len(r.design.Points)
	return fmt.Sprintf("interrupted: %s of %s", text.Thousands(r.Made), text.Count(planned, "run"))
}

func (r *Report) hasMetric(metric string) bool {
	return slices.ContainsFunc(r.Points, func(p Summary) bool { return p.Metrics[metric] != nil })
}

// metrics lists the chosenMetrics, or else all metrics for which some run has a value, and those that flags name.
func (r *Report) metrics() []measure.Metric {
	if chosen := r.chosenMetrics(); chosen != nil {
		return chosen
	}

	// Programs rely on the columns of these metrics whenever there is a coverage, even if no message left its origin.
	var kept []string
	if r.hasMetric("coverage") {
		kept = []string{"t_last", "ldh", "mean_hop"}
	}
	missing := func(m measure.Metric) bool { return !r.hasMetric(m.Name) && !slices.Contains(kept, m.Name) }
	return r.withAxisMetrics(slices.DeleteFunc(slices.Clone(measure.Metrics()), missing))
}

// chosenMetrics lists the metrics to which the flags limit the results. It returns nil if they set no limit.
func (r *Report) chosenMetrics() []measure.Metric {
	s := r.design.Scenario
	choosesColumn := s.Per == measure.PerRun && s.Metric != "" && !s.ShowsAll
	if s.Metrics == nil && !choosesColumn {
		return nil
	}
	return r.withAxisMetrics(s.Metrics)
}

// withAxisMetrics adds the metrics of --metric and --against to a list, if these flags ask for columns.
func (r *Report) withAxisMetrics(metrics []measure.Metric) []measure.Metric {
	s := r.design.Scenario
	if !s.MetricIsColumn() {
		return metrics
	}

	for _, m := range []measure.Metric{scenario.MetricNamed(s.Metric), r.design.Against.Metric} {
		if m.Name != "" && !slices.Contains(metrics, m) {
			metrics = append(slices.Clip(metrics), m)
		}
	}
	return metrics
}

// nameOf returns the name under which the user has given a setting.
func (r *Report) nameOf(setting string) string { return r.design.Scenario.ShownName(setting) }
