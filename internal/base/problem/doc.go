// Package problem defines the errors that users see: what went wrong, why, and what to do next. Each error
// has a kind, which the command line maps to an exit code.
//
// A command to paste is data, and never part of a sentence:
//
//	return problem.Newf(problem.Failed, "node %d is dead", id).Offer("to restart it", "restart-node", id)
package problem
