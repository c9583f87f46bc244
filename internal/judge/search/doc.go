// Package search looks for a run that a judged program fails.
//
//	result, err := search.Run(ctx, search.Options{Base: cfg, Runs: 100, Judge: run})
//	result.Failure.Command // if Failure is not nil
//
// The search draws many short cases from a seed (draw.go), and runs several at once (explore.go). It shrinks the first
// case that fails, and repeats the shrunk case to see how often it fails (shrink.go).
//
// The search must never make a correct program fail. So every fault ends, and the program then gets a long recovery
// time. A run is stalled while its reads come no closer to being complete. A stalled run fails only when the long
// recovery time is over.
//
// To save time, the shrinking runs its cases with a short recovery time. It also begins before any run has failed, as
// soon as a run has stalled for the short recovery time; such a run is called a suspect. Only runs with the long
// recovery time are reported.
package search
