// Package poll waits for a condition that no event announces, such as a free file lock or the end of a process
// that is not a child.
//
//	err := poll.Until(ctx, process.HasEnded)
package poll
