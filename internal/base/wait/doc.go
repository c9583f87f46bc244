// Package wait waits on the real clock, either for a time or for a condition. A context can interrupt the wait. The
// conditions are those that no event announces, such as a free file lock or the end of a process that is not a child.
//
//	err := wait.Until(ctx, process.HasEnded)
package wait
