// Package experiment estimates the memory and the time of the runs of a sweep, and makes the runs on all cores.
// Package report summarizes the runs.
//
//	design, err := experiment.ParseDesign("random", "3", "-n", "100,1000", "--protocol", "dedup")
//	err = design.Fit(memory)
//	runs, err := design.MakeRuns(ctx, progress)
//
// To measure more than the metrics, or to use another driver, set Design.Make.
//
// # Determinism
//
// The seed of each run depends only on the seed of the experiment and the number of the run. So the runs are
// the same for any number of workers, and points that differ in one value are compared on the same graphs.
//
// # Shards
//
// RunShard makes a subset of the runs. The resulting Part holds the individual runs, not their statistics, and the
// settings of the scenario. Merge rebuilds the design from these settings and puts the runs in order, so it returns
// exactly the same runs as MakeRuns.
package experiment
