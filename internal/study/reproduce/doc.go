// Package reproduce runs experiments from the literature in the simulator, and compares the results with
// their targets: published values, measurements of a real library, formulas, and the values of an independent
// implementation.
//
//	table, err := reproduce.Lookup("demers1", reproduce.Options{Seed: 1})
//	result, err := table.Run(ctx, progress)
//	for _, row := range result.Rows {
//		fmt.Println(row.Case, row.Quantity, row.Paper.Text, row.Mean, row.Verdict)
//	}
//
// A measured value is a mean over independent runs, with a standard error. The target has an error, too: half
// a unit of its last digit, or the standard error if it is from a simulation. A formula has none. The
// deviation is
//
//	(mean - target) / sqrt(standard error² + error of the target²)
//
// and a row agrees if it is at most MaxDeviation. If a theorem holds up to a constant, only the difference
// beyond that constant counts. The noise in published values is not known, so it is ignored. If a theorem
// gives the exact value of each run, the row is exact: it fails if one run differs. A target of a real system comes
// with its own tolerance instead, see target.go.
//
// To add an experiment, write a file with its Table, like table_averaging.go: the arguments of simulate, and
// the targets of each point, each with its Origin. Then add it to Tables.
package reproduce
