//go:build portable

package proc

import (
	"math"

	"golang.org/x/sys/unix"
)

// installedMemory returns the size of the machine's memory in bytes, so that this build behaves like the macOS build.
func installedMemory() int64 {
	var info unix.Sysinfo_t
	if unix.Sysinfo(&info) != nil {
		return math.MaxInt64
	}
	return int64(info.Totalram) * int64(info.Unit)
}

// FilesPerProcess returns math.MaxInt, because only the hard resource limit applies on this system.
func FilesPerProcess() int { return math.MaxInt }
