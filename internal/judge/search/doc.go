// Package search looks for a run that a judged program fails.
//
//	result, err := search.Run(ctx, search.Options{Base: cfg, Runs: 100, Judge: run})
//	result.Failure.Command // if Failure is not nil
//
// The search draws many short cases from a seed (draw.go), and runs several at once (explore.go). It shrinks the first
// case that fails, and repeats the shrunk case to see how often it fails (shrink.go).
//
// A correct program must never fail. So every fault ends, and the program gets much time to recover. A run is stalled
// while its reads come no closer to being complete, and it fails only if it stalls for the long recovery time.
//
// To save time, the runs of the shrinking use a short recovery time instead. The shrinking also begins early, as soon
// as a run has stalled for that short time; such a run is called a suspect. Only runs with the long recovery are
// reported.
package search
