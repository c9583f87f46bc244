// Package search looks for a run that a judged program fails.
//
//	result, err := search.Run(ctx, search.Options{Base: cfg, Runs: 100, Judge: run})
//	result.Failure.Command // if Failure is not nil
//
// The search draws many short cases from a seed (draw.go), and runs several at once (explore.go). It shrinks the first
// case that fails, and repeats the shrunk case to see how often it fails (shrink.go).
//
// A correct program must never fail. So every fault ends, and a run fails only if it stalls for the long recovery
// time. A run is stalled while its reads come no closer to being complete. To save time, shrinking uses a short
// recovery time, and begins as soon as a run has stalled for that short time. Only runs with the long recovery are
// reported.
package search
