// Package wait waits on the real clock in a way that a context can interrupt: for a time, or for a condition that
// no event announces, such as a free file lock or the end of a process that is not a child.
//
//	err := wait.Until(ctx, process.HasEnded)
package wait
