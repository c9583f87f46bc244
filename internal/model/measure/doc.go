// Package measure defines the metrics, and holds what a run has measured. The simulator and real runs fill in a Result,
// and reports read it.
//
//	m, _ := measure.LookupMetric("t_95")
//	cfg.Request = measure.Request{Metrics: []measure.Metric{m}, Per: measure.PerMessage}
//	result, err := sim.Run(ctx, cfg)
//	seconds, isReached := result.Value("t_95")
//
// Each built-in metric is one row in the files table_*.go, and takes the fields that it leaves out from its Family. The
// rows of statistics, such as t_95, and those of plug-ins are derived. Other packages ask the row about a metric. They
// use its name only to set or read its value, or to choose it as a default.
//
// The larger computations that simulated and real runs share have their own packages: spread, detection and peergraph.
package measure
