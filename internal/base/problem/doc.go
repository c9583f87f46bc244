// Package problem defines the errors that users see: what went wrong, why, and what to do next. Each error
// has a kind, which the command line maps to an exit code.
//
//	return problem.Usagef("network %q has no node %d", name, id).WithHint("gossip list-nodes shows them")
package problem
