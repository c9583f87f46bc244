// Package incident sums up what the runs of an incident have done to a pool, in the words of its operators: whom the
// pool declared dead, which nodes held an opinion of their own, and whether the pool recovered.
//
//	summary := incident.Summarize(runs, incident.Context{Unit: "s"})
//	fmt.Println(strings.Join(summary.Sentences(), " "))
//
// A summary uses only what the nodes believed. It never asks which nodes a fault names, because that depends on how
// the fault is written.
package incident
