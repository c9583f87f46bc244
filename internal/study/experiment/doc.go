// Package experiment makes many simulations and sums them up: sweeps over the values of parameters,
// independent runs on all cores, and means with confidence intervals.
//
// # From words to curves
//
// A Scenario is what a user types: flags, or the keys of a file. Published experiments and advice use the
// same words. Design checks it and makes its points before any run. Run makes the runs, and the Report is
// text, JSON, CSV or a Chart.
//
//	design, err := experiment.ParseDesign("random", "3", "-n", "100,1000", "--protocol", "dedup")
//	err = design.Fit(memory)
//	report, err := design.Run(ctx, progress)
//	err = report.WriteText(page)
//
// A flag that takes several values is a row of quantities. The Setup of a point says how its runs are made.
// To measure more than the metrics, set Design.Make.
//
// # Determinism
//
// The seed of each run depends only on the seed of the experiment and the number of the run. So the runs are
// the same for any number of workers, and points that differ in one value are compared on the same graphs.
// Results are summed in the order of the runs.
//
// # Shards
//
// RunShard makes a share of the runs. Its Part has each of these runs, not their sums, and the words of the
// scenario. Merge makes the design again from these words and puts the runs in order. So its Report is that
// of Run, to the last bit.
//
// # Confidence
//
// An interval is that of the mean, at 95 %, by Student's t distribution: mean ± CI95. One run has neither a
// standard deviation nor an interval.
package experiment
