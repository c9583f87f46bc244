//go:build !linux || race

package experiment

// useLargePages does nothing here: the call exists only on Linux, and the race detector would need too much
// memory.
func useLargePages(int64) {}
