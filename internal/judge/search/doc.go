// Package search looks for a run that a judged program fails.
//
//	result, err := search.Run(ctx, search.Options{Base: cfg, Runs: 100, Judge: run})
//	result.Failure.Command // if Failure is not nil
//
// The search draws many short cases from a seed (draw.go), and runs several at once (explore.go). It shrinks the first
// case that fails (shrink.go, reduce.go), and repeats the shrunk case to see how often it fails.
//
// The search must never make a correct program fail. So every fault ends, and the program then gets a long time to
// recover. A run is stalled while its reads come no closer to being complete, and fails only when the stall reaches a
// limit (pace.go).
//
// The search does not wait idly for that limit. A run that has stalled for some seconds is a suspect (suspect.go): the
// search shrinks it, and says what is wrong with it so far. The shrinking uses quick runs, whose recovery is short, and
// so does the command that is reported. A quick run never decides the verdict.
package search
