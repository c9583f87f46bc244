// Package experiment makes the runs of a sweep on all cores, after it has estimated their memory and time.
// Package report summarizes them.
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
// RunShard makes a share of the runs. Its Part has each of these runs, not their sums, and the words of the
// scenario. Merge makes the design again from these words and puts the runs in order. So its runs are exactly
// those of MakeRuns.
package experiment
