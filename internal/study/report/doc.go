// Package report summarizes the runs of an experiment as text, JSON, CSV or a chart, with notes where a mean is
// easy to misread.
//
//	results, err := report.Run(ctx, design, progress)
//	err = results.WriteText(page)
//
// Results are summed in the order of the runs. All confidence intervals are 95 % intervals of the mean, mean ± CI95,
// from Student's t distribution. A single run has neither a standard deviation nor an interval.
package report
