//go:build !linux || race

package experiment

// useLargePages does nothing in this build. The system call exists only on Linux, and with the race detector the
// allocation would need too much memory.
func useLargePages(int64) {}
