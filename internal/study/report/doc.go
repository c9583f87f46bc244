// Package report summarizes the runs of an experiment as text, JSON, CSV, a table for a paper, or a chart. Notes
// say why a value is missing, and where a mean is easy to misread; notes.go ranks them for all formats.
//
//	results, err := report.Run(ctx, design, progress)
//	err = results.WriteText(page)
//
// With --per, the results have a row for each time, message, node or run. rows.go defines these rows for all formats,
// and row_table.go shortens them for a reader.
//
// Results are summed in the order of the runs. All confidence intervals are 95 % intervals of the mean, mean ± CI95,
// from Student's t distribution. A single run has neither a standard deviation nor an interval.
package report
