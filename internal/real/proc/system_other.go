//go:build !linux && !darwin

package proc

import "math"

// installedMemory returns math.MaxInt64 for "unknown", because each of these systems has its own way to report it.
func installedMemory() int64 { return math.MaxInt64 }

// FilesPerProcess returns math.MaxInt, because only the hard resource limit applies on this system.
func FilesPerProcess() int { return math.MaxInt }
