// Package search looks for a run that a judged program fails.
//
//	result, err := search.Run(ctx, search.Options{Base: cfg, Runs: 100, Judge: run})
//	result.Failure.Command // if Failure is not nil
//
// It draws many short runs from a seed (draw.go), and makes several at once (explore.go). It shrinks the first that
// fails, and repeats the result to see how often that fails (shrink.go).
//
// A correct program must never fail. So every fault ends, and a run counts as failed only if its reads have not come
// closer to being complete for a long recovery. To save that time, shrinking uses a short recovery, and begins as soon
// as a run has been stalled for that long. Only runs with the long recovery are reported.
package search
