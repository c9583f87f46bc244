// Package report summarizes the runs of an experiment as text, JSON, CSV or a chart, with notes where a mean is
// easy to misread.
//
//	results, err := report.Run(ctx, design, progress)
//	err = results.WriteText(page)
//
// Results are summed in the order of the runs. A confidence interval is that of the mean, at 95 %, by Student's t
// distribution: mean ± CI95. One run has neither a standard deviation nor an interval.
package report
